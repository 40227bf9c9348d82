// Reads whether an action is a purchase, a sale, a campaign or the use of a machine.
import { compact, once, uniq } from 'es-toolkit';
import { readListHeadings } from '@jointly/languages';
import type { Cell } from '../cell';
import { wordsOf } from '../headings';
import { actionKinds, type Head, type Line, type PastActionsKnown, type Table } from './meanings';
import { forSheet, toSubject } from './subjects';

type Kind = Head['kind'];

const getKindsByName = once(
  () => new Map(readListHeadings('action-kinds').map(({ text, meaning }) => [wordsOf(text), meaning as Kind])),
);

function listKindsIn(cells: readonly Cell[]): Kind[] {
  const words = ` ${wordsOf(cells.join(' '))} `;
  return uniq([...getKindsByName()].flatMap(([name, kind]) => (words.includes(` ${name} `) ? kind : [])));
}

/** Returns the one kind that a table's name and headings point to, unless an action's title points to another. */
function findLikelyKind(table: Table): Kind | undefined {
  const kinds = listKindsIn([table.sheet, ...[...table.above, table.heading].flatMap(({ cells }) => cells)]);
  return uniq([...kinds, ...listKindsIn(table.cells('title'))]).length === 1 ? kinds[0] : undefined;
}

/**
 * Returns the function that reads a row's kind. NONE means that the row is no joint action. The person who imports the
 * list is asked about an unknown word. For rows without a kind, that person gives one kind for all, or answers BY_TITLE
 * and is then asked about each title. The likely kind is proposed only in a preview, where a person can check it.
 */
export function kindReader(table: Table, { isPreview }: PastActionsKnown) {
  const getLikelyKind = once(() => findLikelyKind(table));
  const getQuestionCode = once(() => forSheet(compact(['KIND', getLikelyKind()]).join(':'), table));
  const askAbout = (line: Line, meaning: 'kind' | 'title') =>
    line.ask(`KIND_OF:${toSubject(line.text(meaning))}`, [...actionKinds, 'NONE'], meaning);
  return (line: Line): Kind | 'NONE' => {
    const name = wordsOf(line.text('kind'));
    if (name) return getKindsByName().get(name) ?? askAbout(line, 'kind');
    const answer = line.ask(
      getQuestionCode(),
      [...actionKinds, 'BY_TITLE'],
      'title',
      isPreview ? getLikelyKind() : undefined,
    );
    return answer === 'BY_TITLE' ? askAbout(line, 'title') : answer;
  };
}
