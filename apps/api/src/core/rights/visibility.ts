// Hides what a viewer may not see of other members. The shape of a document marks its restricted fields:
// - `managersOnly`: the field is only for viewers who see everything.
// - `memberTotal`: the field is a total over members, and is only for viewers who may see totals.
// - `perEnterprise`: the field lists each member's part. Viewers see only the parts of their own enterprises.
// - `sumOf`: the field adds up such parts. Members see it only if it reveals no single part.
import type { TProperties, TSchema } from '@sinclair/typebox';
import { mapAsync } from 'es-toolkit';
import { getOrAdd } from '@jointly/kernel';
import type { Viewer } from './viewer';
import { isLargeGroup } from './small-groups';

/** What a viewer may see of others in a joint action. A property that is absent counts as false or empty. */
export interface Visibility {
  /** Every member's part: for people who manage the joint action or keep the accounts. */
  readonly all?: boolean;
  /** Totals over all members. */
  readonly totals?: boolean;
  /** The viewer's enterprises. */
  readonly own?: readonly string[];
}

/** One member's part in a joint action, such as its demand in a purchase. */
interface Part {
  readonly enterpriseId: string;
  readonly status?: string;
}

/**
 * A document as a viewer may see it. Fields that its shape marks as restricted are null or left out, at any depth. All
 * kinds of joint action use this one rule.
 */
export const visiblePart = <Document>(visibility: Visibility, shape: TSchema, document: Document): Document =>
  visibility.all ? document : (hideRestricted(visibility, shape, document) as Document);

/** Hides the totals that the viewer may not see. Each joint action is checked, since a role may cover only some. */
export const withVisibleTotals = <Action extends { readonly id: string }>(
  viewer: Viewer,
  shape: TSchema,
  actions: readonly Action[],
): Promise<Action[]> =>
  mapAsync(actions, async (action) => {
    const { seesTotals, seesMembers } = await viewer.within(action.id);
    return visiblePart({ totals: seesTotals, all: seesTotals && seesMembers }, shape, action);
  });

function hideRestricted(visibility: Visibility, shape: TSchema, value: unknown): unknown {
  if (Array.isArray(value)) return value.map((entry) => hideRestricted(visibility, shape.items as TSchema, entry));
  // A sealed text is an object too, but its shape has no fields.
  if (typeof value !== 'object' || value === null || !shape.properties) return value;
  const whole = value as Readonly<Record<string, unknown>>;
  const visibleCopy = { ...whole };
  for (const [field, schema] of listGuardedFields(shape)) {
    if (!(field in whole)) continue;
    const fieldValue = schema.perEnterprise ? visibleParts(whole[field] as Part[], visibility) : whole[field];
    visibleCopy[field] = isVisible(schema, visibility, whole) ? hideRestricted(visibility, schema, fieldValue) : null;
  }
  return visibleCopy;
}

/**
 * Whether the viewer may see a field of the object `whole`. For a sum, `sumOf.parts` names the field with the parts.
 * `sumOf.once` names a field that is null while the parts can still change. A member sees the sum only after that, and
 * only if there are enough parts.
 */
function isVisible(
  { memberTotal, managersOnly, sumOf }: TSchema,
  visibility: Visibility,
  whole: Readonly<Record<string, unknown>>,
): boolean {
  if (managersOnly) return false;
  if (visibility.totals) return true;
  if (memberTotal) return false;
  if (sumOf === undefined) return true;
  const arePartsFinal = whole[sumOf.once] !== null;
  return arePartsFinal && maySeeSum(whole[sumOf.parts] as Part[], visibility);
}

const guardedFieldsCache = new Map<TProperties, readonly [string, TSchema][]>();

/** The restricted fields of a shape, and fields that contain one. Other fields need no check. */
function listGuardedFields({ properties }: TSchema): readonly [string, TSchema][] {
  return getOrAdd(guardedFieldsCache, properties as TProperties, () =>
    Object.entries(properties as TProperties).filter(([, schema]) => isGuarded(schema)),
  );
}

function isGuarded(schema: TSchema): boolean {
  const isRestricted = Boolean(schema.memberTotal ?? schema.managersOnly ?? schema.perEnterprise ?? schema.sumOf);
  if (isRestricted) return true;
  if (schema.type === 'array') return isGuarded(schema.items as TSchema);
  return schema.type === 'object' && listGuardedFields(schema).length > 0;
}

/** The parts that the viewer may see: their own, or all. */
export const visibleParts = <MemberPart extends Part>(
  parts: readonly MemberPart[],
  { all: seesAll = false, own = [] }: Visibility,
): MemberPart[] => parts.filter(({ enterpriseId }) => seesAll || own.includes(enterpriseId));

/**
 * Whether the viewer may see the sum of these parts: they may see totals, or there are enough parts, and at least two
 * that are not their own.
 */
export function maySeeSum(parts: readonly Part[], { totals = false, own = [] }: Visibility): boolean {
  const validParts = parts.filter(({ status }) => status !== 'WITHDRAWN');
  const members = validParts.map(({ enterpriseId }) => enterpriseId);
  return totals || isLargeGroup(members, own);
}
