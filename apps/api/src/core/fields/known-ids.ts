// Checks whether an id in a query's arguments names something that exists. The argument's name says what that has to
// be: `clusterId` must be the id of a cluster. Where possible, this asks the event log, since a read model may still
// lack what was just recorded.
import { LRUCache } from 'lru-cache';
import { associationBook } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { streamId, systemActor, type StreamId } from '@jointly/kernel';
import { getEntityQuery, typeOfId } from '../entities/entity-registry';
import type { UnknownValue } from '../graphql/context';
import { readKnown } from '../http/fault';
import { filterAsync } from '../queries/filter-async';
import { defineQuery } from '../queries/query';
import { actionStream } from '../rights/permit';
import type { FieldRequest } from './resolver';

interface IdKind {
  /** What such an id names, for messages. */
  readonly name: string;
  readonly exists: (id: string, models: ReadModels) => Promise<boolean>;
  /** Set if the viewer must also be able to see the thing. */
  readonly isPrivate?: true;
}

const hasEvents = async (stream: StreamId | undefined, { load }: ReadModels): Promise<boolean> =>
  stream !== undefined && (await load(stream)).revision >= 0;

/** Things that have a stream in one of these categories. */
const inStreams = (name: string, ...categories: readonly string[]): IdKind => ({
  name,
  async exists(id, models) {
    if (!/^[\w-]{1,80}$/.test(id)) return false;
    const streams = categories.map((category) => streamId(category, models.association, id));
    return (await filterAsync(streams, (stream) => hasEvents(stream, models))).length > 0;
  },
});

/** Also accepts one id that has no stream, such as that of the association's own book. */
const withFixedId = (fixedId: string, { name, exists }: IdKind): IdKind => ({
  name,
  exists: async (id, models) => id === fixedId || exists(id, models),
});

const action: IdKind = {
  name: 'joint action',
  exists: (id, models) => hasEvents(actionStream(models.association, id), models),
};

/** Runs of dues and opening lists stand in the place of a joint action on bills. They have no stream of their own. */
const actionOrBatch: IdKind = {
  ...action,
  exists: async (id, models) => typeOfId(id) === 'Batch' || action.exists(id, models),
};

/** The read model of histories knows every id that an event contains. */
const anything: IdKind = { name: 'thing', exists: async (id, { history }) => (await history.lastAbout(id)) !== null };

const enterprise = inStreams('enterprise', 'enterprise');
const record = inStreams('record', 'recordedAction');

/** The key is the name of an argument, or "field.argument" where that name has another meaning. */
const idKinds: Readonly<Record<string, IdKind>> = {
  actionId: actionOrBatch,
  agreementId: inStreams('supply agreement', 'supplyAgreement'),
  book: withFixedId(associationBook, inStreams('book', 'consortium')),
  clusterId: inStreams('cluster', 'cluster'),
  corrects: record,
  enterpriseId: enterprise,
  partyId: withFixedId(associationBook, inStreams('member or supplier', 'enterprise', 'supplier', 'consortium')),
  partyMemberId: enterprise,
  personId: withFixedId(systemActor, inStreams('person', 'person')),
  roundIds: inStreams('order round', 'orderRound'),
  supplierId: inStreams('supplier', 'supplier'),
  withdraws: record,
  'history.id': anything,
  'logEntries.aboutId': anything,
  'memberInvoices.enterpriseId': inStreams('member or buyer', 'enterprise', 'supplier'),
  'proposals.about': { name: 'thing', exists: async () => true, isPrivate: true },
  'results.actionId': action,
};

export const findIdKind = (field: string, argument: string): IdKind | undefined =>
  idKinds[`${field}.${argument}`] ?? idKinds[argument];

type Argument = Omit<UnknownValue, 'message'>;

const idExists = defineQuery({
  waitsFor: [],
  // The field itself has checked the viewer's rights.
  isAboutViewer: () => true,
  answer: async (_viewer, { field, argument, value }: Argument, models) =>
    (await findIdKind(field, argument)?.exists(value, models)) ?? true,
});

/**
 * Things of these types count as unknown unless the viewer may see them. The id of a shared expense (a split) can be
 * worked out from its payer's id. By trying such ids, a member could otherwise count a competitor's splits.
 */
const privateTypes = ['RecordedAction', 'Batch'];

/** Nothing leaves the log, so an id that a person has been told to exist needs no second check. */
const confirmedIds = new LRUCache<string, true>({ max: 10_000 });

export async function isKnownId(id: Argument, { ask, context }: FieldRequest): Promise<boolean> {
  const { holder, association = holder.session?.association } = context;
  const key = [holder.issuer, holder.subject, association, id.field, id.argument, id.value].join(' ');
  if (confirmedIds.has(key)) return true;
  const type = typeOfId(id.value);
  const isPrivate = privateTypes.includes(type) || findIdKind(id.field, id.argument)?.isPrivate;
  try {
    if (!(await ask(idExists, id))) return false;
    if (isPrivate) return Boolean((await ask(getEntityQuery(type), [id.value]))[0]);
    confirmedIds.set(key, true);
    return true;
  } catch (error) {
    // The field itself is answered already, so it must not fail just because a read model is behind for this check. A
    // subscription does get the error, since it tries again.
    if (!context.live && error instanceof Error && readKnown(error)) return true;
    throw error;
  }
}
