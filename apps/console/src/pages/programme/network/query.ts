// Loads a cluster's network: who acted with whom in a period. Its `nodes` are members, and its `ties` are the joint
// actions that link them.
import { orderBy } from 'es-toolkit';
import { graphql, type ResultField } from '../../../api/graphql';
import type { Period } from '../../../parts/results/months';
import { lastMomentBefore } from '../../../texts/moments';
import type { MemberVisit } from '../../../visit';

const document = graphql(`
  query ClusterNetwork($id: ID!, $start: DateTime!, $end: DateTime!) {
    cluster(id: $id) {
      network(periodStartsAt: $start, periodEndsAt: $end) {
        members
        linked
        alone
        groups
        density
        withoutAgent
        withoutFirst
        nodes {
          enterprise {
            id
            name
          }
          actions
          partners
          group
          isHub
          isLinking
        }
        ties {
          action {
            id
            title
          }
          places
          group
        }
      }
    }
  }
`);

type Answer = NonNullable<ResultField<typeof document, 'cluster'>['network']>;
export type Member = Omit<Answer['nodes'][number], 'enterprise'> & Readonly<Record<'id' | 'name', string>>;
export type Tie = Omit<Answer['ties'][number], 'action'> & Readonly<Record<'id' | 'name', string>>;

export interface Network extends Omit<Answer, 'nodes' | 'ties'> {
  /** The first and the last day of the period. */
  readonly days: string;
  /** The number of members that have partners, but are outside the largest linked part. */
  readonly apart: number;
  readonly nodes: readonly Member[];
  readonly ties: readonly Tie[];
}

/** The networks of a period and of the period before it. */
export type Compared = Readonly<Record<'current' | 'previous', Network>>;

/** The number that a member has in both pictures and in the table, by its id. */
export type Numbers = ReadonlyMap<string, number>;

/** Returns undefined if the viewer may not see totals. Without the right to names, there are no nodes and ties. */
export async function loadNetwork(visit: MemberVisit, id: string, period: Period): Promise<Network | undefined> {
  const { t, format } = visit;
  const network = (await visit.query(document, { id, ...period })).cluster?.network;
  if (!network) return undefined;
  return {
    ...network,
    apart: network.members - network.linked - network.alone,
    days: [period.start, lastMomentBefore(period.end)].map((at) => format.dayAndYear(at, 'short')).join(' – '),
    nodes: network.nodes.map(({ enterprise, ...node }, place) => ({
      ...node,
      id: enterprise?.id ?? `member ${place}`,
      name: format.name(enterprise),
    })),
    ties: network.ties.map(({ action, ...tie }, index) => ({
      ...tie,
      id: action?.id ?? `action ${index}`,
      name: action?.title ?? t('programme.network.key.action'),
    })),
  };
}

/**
 * The figures that count members. `members` is `linked` + `apart` + `alone`. `withoutAgent` and `withoutFirst` are the
 * size of the largest linked part without the agent's help, and without the most active member.
 */
export const memberCounts = ['members', 'linked', 'apart', 'alone', 'withoutAgent', 'withoutFirst'] as const;

export const rankMembers = ({ nodes }: Network) => orderBy(nodes, ['partners', 'actions'], ['desc', 'desc']);

export const numberMembers = (members: readonly Member[]): Numbers =>
  new Map(members.map(({ id }, index) => [id, index + 1]));

/** The positions that the agent looks for. A member can be a hub and link groups too. */
export const roles = {
  hub: ({ isHub }: Member) => isHub,
  linking: ({ isLinking }: Member) => isLinking,
  alone: ({ partners }: Member) => partners === 0,
};
export const roleNames = ['hub', 'linking', 'alone'] as const;
