import {
  isEnumType,
  isInputObjectType,
  isListType,
  isNonNullType,
  isRequiredInputField,
  type GraphQLInputType,
} from 'graphql';

/** Ids of things that there are, by the fields that name them. */
export type Named = Readonly<Record<string, string>>;

const byType: Readonly<Record<string, unknown>> = {
  Boolean: true,
  Date: '2026-01-14',
  DateTime: '2026-01-14T06:00:00Z',
  Decimal: '1',
  Int: 1,
  LocalTime: '08:00',
  String: 'something',
};

/** Where a type alone does not say what fits. */
const byField: Readonly<Record<string, unknown>> = {
  'DateTime end': '2026-01-14T08:00:00Z',
  'DateTime periodEndsAt': '2026-02-14T08:00:00Z',
  'DateTime until': '2026-02-14T08:00:00Z',
  'Decimal deliveryTolerance': '0.05',
  'Int startsAt': 2000,
  'Int year': 2025,
  'LocalTime until': '18:00',
  'String account': 'expense:rent',
  'String code': 'MILL',
  'String column': 'A',
  'String currency': 'ETB',
  'String sha256': 'a'.repeat(64),
  'String text': '18/01/27;80000.00;REOP',
  'String timeZone': 'Africa/Addis_Ababa',
  'String unit': 'kg',
  'String uri': 'file:paper.pdf',
  'String value': '1',
};

/** Fields that may be absent only if another one is there. */
const given: ReadonlySet<string> = new Set(['GrantRoleInput.personId']);

/** Something that fits a field: what its type must have, with a signed paper. */
export function sample(field: string, type: GraphQLInputType, named: Named): unknown {
  if (isNonNullType(type)) return sample(field, type.ofType, named);
  if (isListType(type)) return [sample(field.replace(/s$/, ''), type.ofType, named)];
  if (isEnumType(type)) return type.getValues()[0]!.name;
  if (!isInputObjectType(type))
    return type.name === 'ID' ? (named[field] ?? 'none') : (byField[`${type.name} ${field}`] ?? byType[type.name]);
  const needed = Object.values(type.getFields()).filter(
    (one) => isRequiredInputField(one) || one.name === 'evidence' || given.has(`${type.name}.${one.name}`),
  );
  return Object.fromEntries(needed.map((one) => [one.name, sample(one.name, one.type, named)]));
}
