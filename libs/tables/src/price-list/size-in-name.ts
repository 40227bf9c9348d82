// In a supplier's price list, an article's name can have a size, as in "Oil (5 l)". If its row has no unit of its own,
// the price is often for that pack, even among goods that are sold by the kilogram. So the person who imports the list
// gets a separate question about such rows.
import { withUnitsInWords } from '../units';
import { isBlank } from './figures';
import type { Goods } from './goods';
import { askOrGuess } from './guesses';
import { nameAt, readListedUnit, type PriceLine } from './meanings';
import { measureOf } from './packs';
import { describeExample } from './sale-cost';

/** Matches "3 kg", "1/2 l", "2-3 kg", "6 x 1 l" and "500g x 12", and captures the word, such as "kg". */
const figuresWithWord =
  /(?<![\d.,])[\d¼½¾][\d.,/¼½¾]*(?:(?:-| ?[x×*] ?)\d[\d.,]*)*[ -]?(\p{L}+?)(?: ?[x×*] ?\d+|(?!\p{L}))/giu;

/** Finds the last weight or volume in a row's name, such as "3 kg" in "Pumpkin, 1 pc at 3 kg". */
export function findSizeInName(line: PriceLine) {
  const matches = [...line.text(nameAt(line)).slice(0, 200).matchAll(figuresWithWord)];
  const sizes = matches.map(([text, word = '']) => ({ text, baseUnit: measureOf(word)?.unit }));
  return sizes.findLast(({ baseUnit }) => baseUnit && baseUnit !== 'm');
}

/** Whether the goods have no unit, or only the one that was typed for all rows. */
export function lacksOwnUnit(line: PriceLine, { unit }: Goods): boolean {
  const typedUnit = withUnitsInWords(line.table.constants['unit'] ?? '');
  return !unit || (unit === typedUnit && isBlank(readListedUnit(line)));
}

const code = 'PRICE_PER:SIZE_IN_NAME';

/** Returns the size in the name if the row needs the question. An import by API needs it only if it sent an answer. */
export const findUnclearSize = (line: PriceLine, goods: Goods) =>
  line.table.report.mayAsk(code) && lacksOwnUnit(line, goods) ? findSizeInName(line) : undefined;

/**
 * Asks what the prices of such rows are for: the pack (UNIT), a kilogram or litre (KILOGRAM), or the same as in the
 * other rows (AS_OTHERS). If a list with these headings was imported before, AS_OTHERS is proposed, so that its prices
 * stay. `isOpen` means that nothing is proposed, and the person has to answer.
 * @param isForOneUnit whether the heading or the last import says that a price without a unit is for one piece
 */
export function askAboutSize(line: PriceLine, column: number, size: string, isForOneUnit: boolean): string {
  const { isKnownLayout } = line.table.report;
  const guess = {
    likely: isKnownLayout && !isForOneUnit ? 'AS_OTHERS' : 'UNIT',
    isOpen: !isKnownLayout && !isForOneUnit,
  };
  const example = describeExample(line, { unit: size });
  return askOrGuess(line, code, ['UNIT', 'KILOGRAM', 'AS_OTHERS'], column, guess, example);
}
