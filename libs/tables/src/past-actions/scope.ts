// In a member's row, a figure can be that member's own or that of the whole action. This file tells them apart.
import { compact, omit, uniq } from 'es-toolkit';
import { figureMeanings, type FigureMeaning, type Figures, type Part, type ReadLine } from './meanings';

export interface Stated {
  readonly whole: Figures;
  readonly parts: readonly Part[];
}

/** Whether the one figure that the members' rows have in this column is about the whole action. */
function isAboutAction(first: ReadLine, rowCount: number, parts: readonly Part[], meaning: FigureMeaning): boolean {
  const values = compact(parts.map((part) => part[meaning]));
  if (meaning === 'quantity' || uniq(values).length !== 1) return false;
  const isInFirstRowOnly = values.length === 1 && Boolean(first.value.parts[0]?.[meaning]);
  const isInEachRow = values.length === parts.length;
  if (meaning === 'price' || meaning === 'priceAlone') return isInFirstRowOnly || isInEachRow;

  const ask = (code: string) => first.ask(`${code}:${meaning}`, ['ACTION', 'MEMBER'], meaning) === 'ACTION';
  if (meaning !== 'amount' && meaning !== 'alone') return values.length === 1 || ask('REPEATED');
  if (values.length === 1) {
    const isOnlyParticipant = parts.length === 1 && (rowCount === 1 || Boolean(parts[0]?.quantity));
    return isInFirstRowOnly && !isOnlyParticipant && ask('FIRST_ROW');
  }
  // Equal amounts for equal quantities are no reason to ask. They follow the answer about other actions, if there is one.
  const haveEqualQuantities = uniq(parts.map(({ quantity }) => quantity)).length === 1;
  const isDoubtful = !haveEqualQuantities || Boolean(first.table.report.given(`REPEATED:${meaning}`));
  return isInEachRow && isDoubtful && ask('REPEATED');
}

/** Collects the figures in the lines of one action. @throws Unanswered */
export function separateFigures(first: ReadLine, lines: readonly ReadLine[]): Stated {
  const whole: Figures = Object.assign({}, ...lines.map(({ value }) => value.whole).toReversed());
  const parts = lines.flatMap(({ value }) => value.parts);
  if (!first.table.has('member')) return { whole, parts };
  const isSingleTotal = (meaning: FigureMeaning) => meaning === 'total' && lines.length === 1;
  const aboutAction = figureMeanings.filter(
    (meaning) => !isSingleTotal(meaning) && isAboutAction(first, lines.length, parts, meaning),
  );
  for (const meaning of aboutAction) whole[meaning] ??= parts.find((part) => part[meaning])?.[meaning];
  return { whole, parts: parts.map((part) => omit(part, aboutAction)) };
}
