// Completes commands about a part, such as a booking, with the ids that follow from it.
import { Type, type TObject } from '@sinclair/typebox';
import { omit } from 'es-toolkit';
import { ifSet, type JsonObject } from '@jointly/kernel';
import { history } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import type { UserError } from '../graphql/types/mutation-payload';
import { eventAt } from '../queries/event-at';
import { getEntityQuery } from '../entities/entity-registry';
import { defineQuery, type Ask } from '../queries/query';
import { unknownId } from './handler';

/** Something within a whole that commands name by its id, such as a delivery of a purchase. */
export interface Part {
  /** The input field with its id. */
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
  /** The fields for a part that is not found, if the command is to refuse it. */
  readonly ifUnknown?: JsonObject;
}

/** A part with the fields that follow from it in one command. */
export interface NamedPart extends Part {
  /** The remaining input fields. */
  readonly asked: TObject;
}

/** @throws TypeError if the command does not require the part, or has no field that follows from it */
export function resolvePart(schema: TObject, part: Part): NamedPart {
  const follows = part.follows.filter((key) => key in schema.properties);
  if (!schema.required?.includes(part.field) || follows.length === 0)
    throw new TypeError(`A command about this part needs ${part.field} and one of ${part.follows.join(', ')}.`);
  return { ...part, follows, asked: Type.Object(omit(schema.properties, follows)) };
}

/** The fields that follow from a part. @throws MalformedCommand if the person sees no such part */
export async function findFollowingFields({ asked: _, ...part }: NamedPart, id: string, ask: Ask): Promise<JsonObject> {
  const { field, ifUnknown } = part;
  const entity = part.entity?.title;
  const request = { ...part, entity, id };
  const found = (await ask(fieldsOfPart, request)) ?? (await ask(latestFieldsOfPart(entity), request)) ?? ifUnknown;
  if (!found) throw unknownId(field.slice(0, -'Id'.length), field);
  return found;
}

/** An error in a field that follows from a part is reported for the part, since a client can change only that. */
export const reportedForPart = ({ field, follows }: NamedPart, error: UserError): UserError =>
  follows.includes(error.path?.split('.')[0] ?? '') ? { ...error, path: field } : error;

interface PartRequest extends Omit<Part, 'entity'> {
  /** The name of the entity's type. */
  readonly entity: string | undefined;
  readonly id: string;
}

/** Does not wait until the read models are up to date, since most parts were created long ago. */
const fieldsOfPart = defineQuery({
  waitsFor: [],
  async answer(viewer, request: PartRequest, models): Promise<JsonObject | null> {
    const { follows, entity, fieldsFromEvent, id } = request;
    const [visible] = entity ? await getEntityQuery(entity).answer(viewer, [id], models) : [];
    if (entity && !visible) return null;
    const source = visible && !fieldsFromEvent ? visible : await firstEventNaming(request, models);
    return source ? Object.fromEntries(Object.entries(source).filter(([name]) => follows.includes(name))) : null;
  },
});

/**
 * The most events that are searched for the fields. A new charge is first mentioned by events of its joint action,
 * before it is on its account.
 */
const maxEvents = 10;

async function firstEventNaming({ id, field, follows }: PartRequest, models: ReadModels) {
  // The search begins with the first event of the log (0).
  const mentions = await models.history.mentions('THING', [id], 0, maxEvents);
  const candidates = mentions.map(({ sequence }) => {
    const { data } = eventAt(sequence, models).event;
    // Events name the joint action of a funding together with its kind.
    const { action } = data as { readonly action?: { readonly id: string } };
    return { ...data, ...ifSet({ actionId: action?.id }) };
  });
  // The id must be that of the part. If it is that of the whole, the command refuses it. An event found by another id,
  // such as a competitor's, would reveal where the competitor takes part.
  const names = [field, follows[0]!];
  const isNamed = (part: unknown): boolean => names.some((name) => (part as JsonObject | null)?.[name] === id);
  return candidates.find((data) => follows[0]! in data && [data, ...Object.values(data).flat()].some(isNamed));
}

/** Waits until the read models are up to date. Needed for a part that was created a moment ago. */
const latestFieldsOfPart = (entity: string | undefined) =>
  defineQuery({
    ...fieldsOfPart,
    waitsFor: [history, ...(entity ? getEntityQuery(entity).waitsFor : [])],
    latest: true,
  });
