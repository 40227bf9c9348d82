// Chooses what the picture shows. A line leads from a member to a joint action. Where that would be too much to read,
// the members of a group share one mark, and so do its joint actions.
import { orderBy, uniq } from 'es-toolkit';
import { groupBy } from '@jointly/kernel';
import type { Member, Network, Tie } from './query';

/** A mark stands either for members or for joint actions. */
export interface Mark {
  readonly members: readonly Member[];
  readonly ties: readonly Tie[];
  /** Null if they are of several groups. */
  readonly group: number | null;
}

export interface Sketch {
  readonly marks: readonly Mark[];
  /** Each line has the indexes of a mark of members and of a mark of joint actions. */
  readonly lines: readonly Readonly<Record<'source' | 'target', number>>[];
}

const most = { members: 50, singledOut: 8, groups: 8, actions: 20, lines: 110, linesPerMember: 3 };

/** The smallest groups share one key. */
const groupKey = ({ group }: Member | Tie): string => `group ${group && Math.min(group, most.groups + 1)}`;

function findCommonGroup(parts: readonly (Member | Tie)[]): number | null {
  const [group = null, ...furtherGroups] = uniq(parts.map((part) => part.group));
  return furtherGroups.length === 0 ? group : null;
}

function markMembers(nodes: readonly Member[]): Mark[] {
  const active = nodes.filter(({ partners }) => partners > 0);
  const notable = active.filter(({ isHub, isLinking }) => isHub || isLinking);
  const singledOut = orderBy(notable, ['partners', 'actions'], ['desc', 'desc']).slice(0, most.singledOut);
  const hasOwnMark = (member: Member) => active.length <= most.members || singledOut.includes(member);
  const sets = groupBy(active, (member) => (hasOwnMark(member) ? member.id : groupKey(member)));
  return [...sets.values()].map((members) => ({ members, ties: [], group: findCommonGroup(members) }));
}

export function sketchNetwork({ nodes, ties: allTies }: Pick<Network, 'nodes' | 'ties'>): Sketch {
  const memberMarks = markMembers(nodes);
  const markByMember = new Map(memberMarks.flatMap(({ members }, index) => members.map(({ id }) => [id, index])));
  const markByPlace = nodes.map(({ id }) => markByMember.get(id));
  const listMarksIn = ({ places }: Tie) => uniq(places.map((place) => markByPlace[place] ?? 0));

  /** Joint actions with the same key share a mark. */
  function sketchBy(keyOf: (tie: Tie) => string): Sketch {
    const sets = [...groupBy(allTies, keyOf).values()];
    return {
      marks: [...memberMarks, ...sets.map((ties) => ({ members: [], ties, group: findCommonGroup(ties) }))],
      lines: sets.flatMap((ties, index) =>
        uniq(ties.flatMap(listMarksIn)).map((source) => ({ source, target: memberMarks.length + index })),
      ),
    };
  }

  const detailed = sketchBy((tie) => listMarksIn(tie).map(String).sort().join());
  const hasFewLines = detailed.lines.length <= Math.min(most.lines, most.linesPerMember * memberMarks.length);
  const areAllSingle = memberMarks.every(({ members }) => members.length === 1);
  const mostActionMarks = areAllSingle ? most.actions : most.groups;
  if (hasFewLines && detailed.marks.length - memberMarks.length <= mostActionMarks) return detailed;
  // Members with marks of their own must not seem tied merely because their groups are small.
  return sketchBy(areAllSingle ? ({ group }) => String(group) : groupKey);
}
