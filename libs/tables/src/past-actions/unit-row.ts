// Some lists have a row of units below their headings. A member's name then often spans the columns "kg" and "€".
import { isFilled, textIn, type Cell, type Rows } from '../cell';
import { isUnit, isCurrencyCode } from '../units';

const searchedRows = 20;

const withoutBrackets = (cell: Cell | undefined): string => textIn(cell).replaceAll(/[()]/g, '');

function hasOnlyUnits(cells: readonly Cell[]): boolean {
  const texts = cells.filter(isFilled).map(withoutBrackets);
  const isMeasure = (text: string) => isUnit(text) || isCurrencyCode(text) || /^\p{Sc}$/u.test(text);
  return texts.length > 1 && texts.every((text) => !/\d/.test(text) && text.split('/').every(isMeasure));
}

/** Writes the units into the headings, as in "Alder (kg)", and empties their own row. */
export function joinUnitRow(rows: Rows): Rows {
  const index = rows.slice(0, searchedRows).findIndex(hasOnlyUnits);
  const headings = rows[index - 1];
  const units = rows[index];
  // A prepared row below the last action can have only units too.
  const isFigureOrDate = (cell: Cell) => /^\d/.test(`${cell}`);
  if (!headings || !units || headings.some(isFigureOrDate)) return rows;
  const joined = Array.from({ length: Math.max(headings.length, units.length) }, (_, column) => {
    const heading = textIn(headings[column]);
    const unit = withoutBrackets(units[column]);
    return unit ? `${heading || textIn(headings[column - 1])} (${unit})` : heading;
  });
  return rows.toSpliced(index - 1, 2, joined, []);
}
