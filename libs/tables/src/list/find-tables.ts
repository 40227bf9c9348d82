// Finds the tables in the sheets of a list, by their headings.
import { mapValues, mergeWith, orderBy } from 'es-toolkit';
import { headingsOf } from '@jointly/languages';
import type { Cell, Line } from '../cell';
import { chosenTable, sectionsOf, wordsOf, type Headings } from '../headings';
import type { FoundTable } from './table';

type Rows = readonly (readonly Cell[])[];

/** Gives the function that finds the tables of one sheet. There is always one, even if no heading is known. */
export function tableFinder<Meaning extends string>(kind: string) {
  const byLanguage = headingsOf(kind);
  const headings = Object.values(byLanguage).reduce<object>(
    (all, more) => mergeWith(all, more, (some: string[] = [], others: string[]) => [...some, ...others]),
    {},
  ) as Headings<Meaning>;
  const words = mapValues(byLanguage, (names) => new Set(Object.values(names).flat().map(wordsOf)));
  return (sheet: string, rows: Rows): FoundTable<Meaning>[] => {
    const titles: Cell[] = [];
    return sectionsOf(rows, headings).map(({ rows: own, start }) => {
      const { heading, columns, lines, totals } = chosenTable(own, headings);
      const inSheet = ({ row, cells }: Line): Line => ({ row: row && row + start, cells });
      titles.push(
        ...own
          .slice(0, Math.max(0, heading.row - 1))
          .flat()
          .filter(Boolean),
      );
      return {
        sheet,
        title: titles.slice(0, 200).join(' \n '),
        language: languageOf(heading, words),
        heading: inSheet(heading),
        columns,
        lines: lines.map(inSheet),
        totals: totals.map(inSheet),
      };
    });
  };
}

function languageOf({ cells }: Line, words: Readonly<Record<string, ReadonlySet<string>>>): string | undefined {
  const counts = Object.entries(words).map(([language, known]) => ({
    language,
    count: cells.filter((cell) => known.has(wordsOf(`${cell}`))).length,
  }));
  const [most, next] = orderBy(counts, ['count'], ['desc']);
  return most?.count === next?.count ? undefined : most?.language;
}
