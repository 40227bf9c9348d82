// Says whether the id in an argument names something. The argument's name says what it has to be: `clusterId` must be
// the id of a cluster. The log is asked where it can tell, since a read model may lack what was just recorded.
import { associationBook } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { streamId, type StreamId } from '@jointly/kernel';
import { typeOfId } from '../entities/entity-registry';
import { filterAsync } from '../queries/filter-async';
import { actionStream } from '../rights/permit';

export interface IdKind {
  /** What such an id names, for messages. */
  readonly name: string;
  readonly exists: (id: string, models: ReadModels) => Promise<boolean>;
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

const orAssociation = ({ name, exists }: IdKind): IdKind => ({
  name,
  exists: async (id, models) => id === associationBook || exists(id, models),
});

/** Runs of dues and opening lists stand in the place of a joint action on bills. They have no stream of their own. */
const action: IdKind = {
  name: 'joint action',
  exists: async (id, models) => typeOfId(id) === 'Batch' || hasEvents(actionStream(models.association, id), models),
};

/** The read model of histories knows every id that an event contains. */
const anything: IdKind = { name: 'thing', exists: async (id, { history }) => (await history.lastAbout(id)) !== null };

const enterprise = inStreams('enterprise', 'enterprise');
const record = inStreams('record', 'recordedAction');

/** The key is the name of an argument, or "field.argument" where that name has another meaning. */
const idKinds: Readonly<Record<string, IdKind>> = {
  actionId: action,
  agreementId: inStreams('supply agreement', 'supplyAgreement'),
  book: orAssociation(inStreams('book', 'consortium')),
  clusterId: inStreams('cluster', 'cluster'),
  corrects: record,
  enterpriseId: enterprise,
  partyId: orAssociation(inStreams('member or supplier', 'enterprise', 'supplier', 'consortium')),
  partyMemberId: enterprise,
  personId: inStreams('person', 'person'),
  roundIds: inStreams('order round', 'orderRound'),
  supplierId: inStreams('supplier', 'supplier'),
  withdraws: record,
  'history.id': anything,
  'logEntries.aboutId': anything,
  'memberInvoices.enterpriseId': inStreams('member or buyer', 'enterprise', 'supplier'),
  'proposals.about': anything,
};

export const findIdKind = (field: string, argument: string): IdKind | undefined =>
  idKinds[`${field}.${argument}`] ?? idKinds[argument];
