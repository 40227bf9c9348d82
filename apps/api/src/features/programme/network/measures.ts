// Measures where each member stands in the network.
import { once, orderBy } from 'es-toolkit';
import type { Tie } from '@jointly/read-models';
import { TieGraph } from '../tie-graph';
import { measureBetweenness } from './graph';
import { findGroupOfAction, findGroups, findLinkingMembers } from './groups';

type Reach = Readonly<Record<'partners' | 'actions', number>>;

const mostHubs = 5;
const membersPerHub = 8;

/** Hubs have the most partners, and then the most joint actions. Members that are level are all hubs, or none is. */
function findHubs(members: readonly Reach[]): Reach[] {
  const active = members.filter(({ partners }) => partners > 0);
  const ranked = orderBy(active, ['partners', 'actions'], ['desc', 'desc']);
  const count = Math.min(mostHubs, Math.ceil(active.length / membersPerHub));
  const next = ranked[count];
  return ranked
    .slice(0, count)
    .filter(({ partners, actions }) => partners !== next?.partners || actions !== next.actions);
}

const toShare = (share = 0): string => String(Number(share.toFixed(6)));

/** Returns the figures, nodes and ties of these members' network. The same ties always give the same result. */
export function measureNetwork<Id extends string>(ids: readonly Id[], tiesInPeriod: readonly Tie[]) {
  const graph = new TieGraph(ids, tiesInPeriod);
  const ties = graph.actions().filter(({ places }) => places.length > 1);
  const actions = ties.map(({ places }) => places);
  const members = ids.map((enterpriseId) => ({ enterpriseId, ...graph.measureReach(enterpriseId) }));
  const groups = findGroups(actions);
  const hubs = findHubs(members);
  const linkingMembers = findLinkingMembers(actions, groups);
  const getBetweenness = once(() => measureBetweenness(actions));
  return {
    ...graph.summarise(),
    alone: ids.length - groups.size,
    groups: new Set(groups.values()).size,
    ties: ties.map((tie) => ({ ...tie, group: findGroupOfAction(tie.places, groups) })),
    nodes: members.map((member, place) => ({
      ...member,
      group: groups.get(place) ?? null,
      isHub: hubs.includes(member),
      isLinking: linkingMembers.has(place),
      // This takes longer than all the rest, so it is computed only if a query asks for it.
      get betweenness() {
        const byPlace = getBetweenness();
        return byPlace ? toShare(byPlace[place]) : null;
      },
    })),
  };
}
