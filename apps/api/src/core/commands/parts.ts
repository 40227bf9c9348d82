// Completes commands about a part, such as a booking, with the ids that follow from it.
import { Type, type TObject } from '@sinclair/typebox';
import { MalformedCommand } from '@jointly/event-store';
import { refusal, associationBook } from '@jointly/domain';
import type { JsonObject } from '@jointly/kernel';
import { history } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { eventAt } from '../../features/audit/history';
import type { EntityType } from '../graphql/links';
import type { UserError } from '../graphql/mutation.graphql';
import { defineQuery, type Ask } from '../queries/queries';
import { entitiesByIds } from '../queries/entities';
import type { Viewer } from '../queries/viewer';

/** The fields that follow from a part, by the field that names the part. No input has to repeat them. */
const followsFrom: Readonly<Record<string, readonly string[]>> = {
  bookingId: ['assetId', 'enterpriseId'],
  costId: ['assetId', 'campaignId'],
  deliveryId: ['purchaseId'],
  disputeId: ['enterpriseId', 'action'],
  figureId: ['clusterId'],
  grantId: ['actionId'],
  guaranteeId: ['consortiumId'],
  invoiceId: ['purchaseId'],
  itemId: ['consortiumId', 'party', 'book'],
  lotId: ['saleId'],
  maintenanceId: ['assetId'],
  mandateId: ['enterpriseId'],
  meetingId: ['consortiumId'],
  offerId: ['purchaseId'],
  readingId: ['assetId'],
  runId: ['assetId'],
};

/**
 * These things contain the fields themselves. A person who may not see one gets the same answer as for an unknown id.
 */
const partsWithFields: Readonly<Record<string, EntityType>> = {
  bookingId: 'Booking',
  disputeId: 'Dispute',
  readingId: 'MeterReading',
};

/** The field by which a command's input names a part, and the fields that follow from it. */
export interface NamedPart {
  readonly field: string;
  readonly follows: readonly string[];
  /** The remaining input fields. */
  readonly asked: TObject;
}

/** The part that a command is about; undefined if there is none or it may be left out. */
export function partNamedIn(schema: TObject): NamedPart | undefined {
  const field = schema.required?.find((name) => followsFrom[name]?.some((key) => key in schema.properties));
  if (field === undefined) return undefined;
  const follows = followsFrom[field]!.filter((key) => key in schema.properties);
  const rest = Object.entries(schema.properties).filter(([name]) => !follows.includes(name));
  return { field, follows, asked: Type.Object(Object.fromEntries(rest)) };
}

/** The fields that follow from a part. @throws MalformedCommand if the person sees no such part */
export async function followingFrom({ field, follows }: NamedPart, id: string, ask: Ask): Promise<JsonObject> {
  const request = { id, field, follows };
  const found = (await ask(fieldsOfPart, request)) ?? (await ask(latestFieldsOfPart, request));
  // People can work out the ids of other members' charges, and must not learn which of them exist. So a hidden and an
  // unknown charge are both looked for on the association's own account, where the command refuses them alike.
  if (!found && follows.includes('party')) return { party: { kind: 'BOOK', id: associationBook } };
  if (!found) throw new MalformedCommand([refusal('NOT_FOUND', { thing: field.slice(0, -'Id'.length), field })]);
  return found;
}

/** An error in a field that follows from a part is reported for the part, since a client can change only that. */
export const reportedForPart = ({ field, follows }: NamedPart, error: UserError): UserError =>
  follows.includes(error.path?.split('.')[0] ?? '') ? { ...error, path: field } : error;

interface PartRequest extends Omit<NamedPart, 'asked'> {
  readonly id: string;
}

/** Does not wait until the read models are up to date, since most parts were created long ago. */
const fieldsOfPart = defineQuery({
  waitsFor: [],
  answer: async (viewer, request: PartRequest, models): Promise<JsonObject | null> => {
    const { field, follows, id } = request;
    const type = partsWithFields[field];
    const source = type
      ? (await entitiesByIds[type].answer(viewer, [id], models))[0]
      : await firstEventNaming(viewer, request, models);
    return source ? Object.fromEntries(Object.entries(source).filter(([name]) => follows.includes(name))) : null;
  },
});

/**
 * The most events that are searched for the fields. A new charge is first mentioned by events of its joint action,
 * before it is on its account.
 */
const maxEvents = 10;

async function firstEventNaming(viewer: Viewer, { id, field, follows }: PartRequest, models: ReadModels) {
  const { association } = viewer;
  if (follows.includes('party') && !(await entitiesByIds.AccountItem.answer(viewer, [id], models))[0]) return undefined;
  // The search begins with the first event of the log (0).
  const places = await models.history.mentions(association, 'THING', [id], 0, maxEvents);
  const candidates = places.map(({ sequence }) => {
    const { data } = eventAt(association, sequence, models).event;
    // Events name the joint action of a funding together with its kind.
    const { action } = data as { readonly action?: { readonly id: string } };
    return { ...data, ...(action && { actionId: action.id }) };
  });
  // The id must be that of the part. If it is that of the whole, the command refuses it. An event found by another id,
  // such as a competitor's, would reveal where the competitor takes part.
  const names = [field, follows[0]!];
  const isNamed = (part: unknown): boolean => names.some((name) => (part as JsonObject | null)?.[name] === id);
  return candidates.find((data) => follows[0]! in data && [data, ...Object.values(data).flat()].some(isNamed));
}

const { Booking, Dispute, AccountItem } = entitiesByIds;

/** Waits until the read models are up to date. Needed for a part that was created a moment ago. */
const latestFieldsOfPart = defineQuery({
  ...fieldsOfPart,
  waitsFor: [history.name, ...[Booking, Dispute, AccountItem].flatMap(({ waitsFor }) => waitsFor)],
  latest: true,
});
