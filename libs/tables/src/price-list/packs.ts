// Reads units and packs as suppliers write them: "kg", "25 kg bag", "6 x 1 l", "case of 12".
import { isMeasured, namesMeasure } from '../units';

/** How an article is sold. Figures are text as it was written. */
export interface Packing {
  readonly unit: string;
  readonly caseSize?: string;
  /** Whether a bare price could be for one unit or for the whole case. */
  readonly isMultipack?: true;
}

const figure = String.raw`\d+(?:[.,]\d+)?`;
const multipack = new RegExp(String.raw`^(?:\p{L}+ (?:(?:of|de) )?)?(\d+) ?[x×*] ?(.+)$`, 'iu');
const oneFigure = new RegExp(String.raw`^\D*?(${figure}) ?(\p{L}*)\D*$`, 'u');

/** What a spreadsheet writes for a formula that failed. */
const noFigure = /^(?:#|nan$|inf(?:inity)?$)/i;

const isSameUnit = (one: string, unit: string): boolean =>
  isMeasured(one) && isMeasured(unit) && namesMeasure(one, { unit });

/**
 * The unit and the case from the cells of both. Undefined if the pack can't be read.
 * @param pricedBy the unit that the price names, such as "kg" in "4.00/kg"
 */
export function packingOf(unit: string, pack: string, pricedBy = ''): Packing | undefined {
  const multipackMatch = multipack.exec(pack) ?? multipack.exec(unit);
  const packing = multipackMatch
    ? { unit: multipackMatch[2]!, caseSize: multipackMatch[1]!, isMultipack: true as const }
    : singlePacking(unit, pack);
  if (!packing || !isMeasured(pricedBy) || isSameUnit(pricedBy, packing.unit)) return packing;
  // A sack of 25 kg with a price for each kilogram is sold by the kilogram, in cases of 25.
  const [, size, sizeUnit = ''] = oneFigure.exec(packing.unit) ?? [];
  if (size !== undefined && isSameUnit(sizeUnit, pricedBy) && packing.caseSize === undefined)
    return { unit: pricedBy, caseSize: size };
  return unit === '' && packing.unit === 'piece' ? { ...packing, unit: pricedBy } : undefined;
}

function singlePacking(unit: string, pack: string): Packing | undefined {
  if (noFigure.test(pack)) return undefined;
  if (/^[\p{L} .]*$/u.test(pack)) return { unit: unit || pack || 'piece' };
  const [, size, sizeUnit = ''] = oneFigure.exec(pack) ?? [];
  if (size === undefined) return undefined;
  // "25 kg" beside "bag" says what one bag is. Beside "kg", it is the case.
  if (isMeasured(sizeUnit) && !isSameUnit(sizeUnit, unit)) return { unit: `${unit} ${pack}`.trim() };
  return { unit: unit || 'piece', caseSize: size, ...(unit === '' && /\p{L}/u.test(pack) && { isMultipack: true }) };
}

/** The weight in a text such as "25 kg bag" or "500 g": its figure, and whether that is in grams. */
export function weightIn(text: string): { readonly size: string; readonly inGrams: boolean } | undefined {
  if (isSameUnit(text, 'kg')) return { size: '1', inGrams: false };
  const [, size, sizeUnit = ''] = oneFigure.exec(text) ?? [];
  const unit = ['kg', 'g'].find((each) => isSameUnit(sizeUnit, each));
  return size === undefined || unit === undefined ? undefined : { size, inGrams: unit === 'g' };
}
