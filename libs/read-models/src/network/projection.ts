// Computes the read model of networks from their events.
import type { NetworkEvent } from '@jointly/domain';
import { ifSet, parseStreamId } from '@jointly/kernel';
import { defineProjection, documents, type Recorded, type Writers, type Change } from '@jointly/projections';
import { omit } from 'es-toolkit';
import { changeFolds, documentsUnchanged, applyFold, type FoldsInto } from '../documents';
import type { NetworkDocument } from './documents';

/** A network without the number of its members, which is counted when somebody asks. */
export type OwnNetwork = Omit<NetworkDocument, 'members'>;

const tables = { networks: documents<OwnNetwork>({ indexes: [['association']] }) };
type Tables = Writers<typeof tables>;

const noLeader = { leaderId: null, leadershipEndsAt: null, scopes: [] };

const updateNetwork = ({ stream }: Recorded<NetworkEvent>, { networks }: Tables, change: Change<OwnNetwork>): void =>
  networks.update(parseStreamId(stream).id, change);

const folds: FoldsInto<Tables, NetworkEvent> = {
  NetworkFormed: ({ data, sequence: since }, { networks }) => {
    const { networkId: id, name, parentId = null } = data;
    networks.put(id, { id, name, parentId, ...noLeader, enterpriseIds: [], since });
  },
  // An elected leader is shown only once a second person has confirmed the election, which is `NetworkConfirmed`.
  LeaderElected: documentsUnchanged,
  NetworkConfirmed: (event, tables) => {
    const { leadership } = event.data;
    if (!leadership) return;
    const { personId: leaderId, end: leadershipEndsAt, scopes, most, electionId } = leadership;
    replaceLeader(event, tables, () => ({ leaderId, leadershipEndsAt, scopes, electionId, ...ifSet({ most }) }));
  },
  BranchFollowed: documentsUnchanged,
  TextEdited: documentsUnchanged,
  // The event can also end an election that nobody had confirmed. The leader then stays.
  LeaderDismissed: (event, tables) =>
    replaceLeader(event, tables, (leader) => (leader.electionId === event.data.electionId ? noLeader : leader)),
  ...changeFolds(updateNetwork)({
    TitleCorrected: ({ data }) => ({ name: data.title }),
    NetworkJoined: ({ data }, { enterpriseIds }) => ({ enterpriseIds: [...enterpriseIds, data.enterpriseId] }),
    NetworkListsRejected: ({ data }, { enterpriseIds }) => ({
      enterpriseIds: enterpriseIds.filter((id) => !data.enterpriseIds.includes(id)),
    }),
    NetworkLeft: ({ data }, { enterpriseIds }) => ({
      enterpriseIds: enterpriseIds.filter((id) => id !== data.enterpriseId),
    }),
  }),
};

type Leader = Pick<OwnNetwork, 'leaderId' | 'leadershipEndsAt' | 'scopes' | 'most' | 'electionId'>;

/** Replaces the fields about the leader. The previous leader's spending limit (`most`) is not passed on to the next. */
const replaceLeader = (
  { stream }: Recorded<NetworkEvent>,
  { networks }: Tables,
  chooseLeader: (leader: Leader) => Leader,
): void => {
  const { id } = parseStreamId(stream);
  const network = networks.getOrThrow(id);
  networks.put(id, { ...omit(network, ['most', 'electionId']), ...chooseLeader(network) });
};

/** The read model of networks and their leaders. */
export const networks = defineProjection({
  name: 'networks',
  foldVersion: 3,
  categories: ['network'],
  tables,
  fold: (event: Recorded<NetworkEvent>, tables) => applyFold(folds, event, tables),
});
