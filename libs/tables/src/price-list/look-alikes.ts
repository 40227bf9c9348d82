// Two articles with their own codes can look the same to members, if only an unused column says "organic".
import { groupBy } from 'es-toolkit';
import type { TakenLine } from '../list/kind';
import { findUnusedColumns, type ListedArticle, type Meaning } from './meanings';

type ArticleLine = TakenLine<Meaning, ListedArticle>;

const describeLook = ({ value }: ArticleLine): string =>
  [value.name, value.unit, value.section].join('\t').toLowerCase();

/** Warns of each such article, and names a column that tells it from its twin. */
export function doubtLookAlikes(lines: readonly ArticleLine[]): void {
  const takenLines = lines.filter(({ status }) => status === 'TAKEN');
  for (const [first, ...laterLines] of Object.values(groupBy(takenLines, describeLook))) {
    if (!first) continue;
    const [twin] = laterLines.filter((line) => doubtTwin(line, first));
    if (twin) doubtTwin(first, twin);
  }
}

/** Finds an unused column in which two rows differ. It prefers one with words. */
export function findDifference(line: ArticleLine, twin: ArticleLine) {
  const differing = findUnusedColumns(line.table).filter((index) => line.text(index) !== twin.text(index));
  const withWords = differing.find((index) => /\p{L}/u.test(line.text(index) + twin.text(index)));
  return { column: withWords ?? differing[0], hasWords: withWords !== undefined };
}

function doubtTwin(line: ArticleLine, twin: ArticleLine): boolean {
  const { column, hasWords } = findDifference(line, twin);
  if (!hasWords && line.value.caseSize !== twin.value.caseSize) return false;
  if (column === undefined && line.value.tiers[0]?.price === twin.value.tiers[0]?.price) return false;
  line.doubt('LOOKS_ALIKE', column, { twin: twin.place, ...(column !== undefined && { subject: 'column' }) });
  return true;
}
