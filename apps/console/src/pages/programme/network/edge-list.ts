import { countBy } from 'es-toolkit';
import { orThrow } from '@jointly/kernel';
import type { Translate } from '@jointly/languages';
import { listHeadings } from '../../../downloads/columns';
import type { Sheet } from '../../../downloads/sheet';
import type { Member, Network, Tie } from './query';

/**
 * Lists who took part in what, as a table of edges for Gephi. Gephi makes one node of
 * each name, so a name that occurs twice gets its id added.
 */
export function buildEdgeList(t: Translate, name: string, { nodes, ties }: Pick<Network, 'nodes' | 'ties'>): Sheet {
  const uses = countBy([...nodes, ...ties], (node) => node.name);
  const label = (node: Member | Tie) => (uses[node.name] === 1 ? node.name : `${node.name} (${node.id})`);
  const rows = ties.flatMap((tie) =>
    tie.places.map((place) => {
      const member = orThrow(nodes[place], 'the member of a tie');
      return [label(member), label(tie), 'Undirected', 1, member.id, tie.id];
    }),
  );
  return { name, head: listHeadings(t, 'ties'), rows, isForPrograms: true };
}

/** Gephi reads a backslash in a CSV file as an escape, and other programs don't. So Gephi gets a file of its own. */
export const escapeForGephi = (sheet: Sheet): Sheet => ({
  ...sheet,
  rows: sheet.rows.map((row) => row.map((cell) => (typeof cell === 'string' ? cell.replaceAll('\\', '\\\\') : cell))),
});
