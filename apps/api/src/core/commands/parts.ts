// Completes commands about a part of a joint action. For example, a command about a delivery needs a `deliveryId` and a
// `purchaseId`. The client sends only the first, and the server looks up the second, which "follows" from it.
import { Type, type TObject } from '@sinclair/typebox';
import { omit } from 'es-toolkit';
import { ifSet, orThrow, type JsonObject } from '@jointly/kernel';
import { history } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import type { UserError } from '../graphql/types/mutation-payload';
import { eventAt } from '../queries/event-at';
import { getEntityQuery } from '../entities/entity-registry';
import { defineQuery, type Ask } from '../queries/query';
import { unknownId } from './handler';
import type { Viewer } from '../rights/viewer';

/** Something within a whole that commands name by its id, such as a delivery of a purchase. */
export interface Part {
  /** The input field with the part's id, such as `deliveryId`. */
  readonly field: string;
  /**
   * The fields that the server looks up from the part's id and adds to the command, such as the `purchaseId` of a
   * delivery. The mutation's input leaves them out. The first one names the whole.
   */
  readonly follows: readonly string[];
  /**
   * The part's shape, if it is an entity. A person who may not see it gets the same answer as for an unknown id. The
   * fields are read from the entity, or else from the first event that names the part.
   */
  readonly entity?: TObject;
  /** Set if the entity does not contain the fields as commands need them. */
  readonly fieldsFromEvent?: boolean;
  /** The values to use if the part is not found. The command is then sent with them, and gives its own refusal. */
  readonly ifUnknown?: JsonObject;
}

/** A part with the fields that follow from it in one command. */
export interface NamedPart extends Part {
  /** The schema of the command without the fields that follow. This is what the client sends. */
  readonly inputSchema: TObject;
}

/**
 * Narrows `part.follows` to the fields that this command has, and derives the schema of the client's input.
 * @throws TypeError if the command does not require the part's id, or has none of these fields
 */
export function resolvePart(schema: TObject, part: Part): NamedPart {
  const follows = part.follows.filter((key) => key in schema.properties);
  if (!schema.required?.includes(part.field) || follows.length === 0)
    throw new TypeError(`A command about this part needs ${part.field} and one of ${part.follows.join(', ')}.`);
  return { ...part, follows, inputSchema: Type.Object(omit(schema.properties, follows)) };
}

/**
 * Looks up the fields that follow from a part.
 * @throws MalformedCommand if the person sees no such part
 */
export async function findFollowingFields(namedPart: NamedPart, id: string, ask: Ask): Promise<JsonObject> {
  const { inputSchema: _, ...part } = namedPart;
  const { field, ifUnknown } = part;
  const entity = part.entity?.title;
  const request = { ...part, entity, id };
  let fields = await ask(fieldsOfPart, request);
  fields ??= await ask(latestFieldsOfPart(entity), request);
  if (fields) return fields;
  if (ifUnknown) return ifUnknown;
  const partName = field.slice(0, -'Id'.length);
  throw unknownId(partName, field);
}

/** The part that each command names, by the command's type. `mutation()` fills this in. */
export const partsByCommand = new Map<string, NamedPart>();

/**
 * Looks up the ids that follow from a part's id, such as the campaign of a cost. Null if `ids` name no part that the
 * viewer sees.
 */
export async function findIdsOfWhole(command: string, ids: JsonObject, viewer: Viewer, models: ReadModels) {
  const part = partsByCommand.get(command);
  const id = part && ids[part.field];
  if (!part || typeof id !== 'string') return null;
  return fieldsOfPart.answer(viewer, { ...part, entity: part.entity?.title, id }, models);
}

/** Moves an error from a field that the server has looked up to the part's id, which the client has sent. */
export function reportedForPart({ field, follows }: NamedPart, error: UserError): UserError {
  const faultyField = error.path?.split('.')[0] ?? '';
  return follows.includes(faultyField) ? { ...error, path: field } : error;
}

interface PartRequest extends Omit<Part, 'entity'> {
  /** The name of the entity's type. */
  readonly entity: string | undefined;
  readonly id: string;
}

/**
 * Looks up the fields that follow from a part; null if the part is not found. This first attempt does not wait until
 * the read models are up to date, since most parts were created long ago.
 */
const fieldsOfPart = defineQuery({
  waitsFor: [],
  async answer(viewer, request: PartRequest, models): Promise<JsonObject | null> {
    const { follows, entity, fieldsFromEvent, id } = request;
    const [visibleEntity] = entity ? await getEntityQuery(entity).answer(viewer, [id], models) : [];
    if (entity && !visibleEntity) return null;
    const entityHasFields = visibleEntity && !fieldsFromEvent;
    const source = entityHasFields ? visibleEntity : await findFirstEventData(request, models);
    if (!source) return null;
    const followingFields = Object.entries(source).filter(([name]) => follows.includes(name));
    return Object.fromEntries(followingFields);
  },
});

/**
 * The most events that are searched for the fields. A new charge is first mentioned by events of its joint action,
 * before it is on its account.
 */
const maxEvents = 10;

/** Returns the data of the first event that names both the part and its whole. */
async function findFirstEventData({ id, field, follows }: PartRequest, models: ReadModels) {
  const { entries } = await models.history.about(id, { first: maxEvents });
  const candidates = entries.map(({ since }) => {
    const { data } = eventAt(since, models).event;
    // Events name the joint action of a funding together with its kind.
    const { action } = data as { readonly action?: { readonly id: string } };
    return { ...data, ...ifSet({ actionId: action?.id }) };
  });
  // An event counts only if it has the id in the field of the part or in the field of the whole. A client that sends
  // the whole's id is refused by the command later. An event that has the id in any other field must not count: a
  // client could send a competitor's id, and learn where the competitor takes part.
  const wholeField = orThrow(follows[0], 'the field with the id of the whole');
  const idFields = [field, wholeField];
  const hasId = (value: unknown): boolean => idFields.some((name) => (value as JsonObject | null)?.[name] === id);
  return candidates.find((data) => {
    if (!(wholeField in data)) return false;
    // The id can also be in a nested object, or in an entry of a list.
    return hasId(data) || Object.values(data).flat().some(hasId);
  });
}

/** The second attempt, for a part that was created a moment ago. It waits until the read models are up to date. */
const latestFieldsOfPart = (entity: string | undefined) =>
  defineQuery({
    ...fieldsOfPart,
    waitsFor: [history, ...(entity ? getEntityQuery(entity).waitsFor : [])],
    latest: true,
  });
