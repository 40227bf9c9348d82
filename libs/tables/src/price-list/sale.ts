// Finds out in which unit an article is sold, and what its listed price is for.
import { wordsOf } from '../headings';
import { isBlank, roughly, type Figures } from './figures';
import type { PriceLine } from './meanings';
import { amountIn, described, measureOf, packOf, type Amount } from './packs';
import { means, mentions } from './words';

export interface Sale {
  readonly unit: string;
  /** Absent if the list names none. */
  readonly caseSize?: number | undefined;
  readonly isMultipack?: boolean | undefined;
  /** For a piece that is billed by its weight: its usual weight, and the list's words for it. */
  readonly piece?: { readonly size: number; readonly words: string };
  /** The price of one unit as a multiple of the listed one. Absent if the list does not say what its price is for. */
  readonly factor?: number;
}

/** The unit and the case as the cells of a row name them. */
export function saleIn(line: PriceLine, figures: Figures): Sale {
  const [unit = '', content = '', pack = ''] = (['unit', 'content', 'pack'] as const).map((meaning) => {
    // One more zero shows that the number 1.125 has decimals.
    const text =
      typeof line.cell(meaning) === 'number' ? line.text(meaning).replace(/\.\d{3}$/, '$&0') : line.text(meaning);
    return isBlank(text) ? '' : text;
  });
  // With the unit "case", the price is for the case, and the pack says what is in it.
  const inCase = means(unit, 'wholeCase') ? packOf('', content, pack) : undefined;
  const isOfCase = Number(inCase?.count) > 1;
  const found = isOfCase ? inCase : packOf(unit || (pack ? '' : line.text('caseName')), content, pack);
  // In French, "7,2 ml" can be running metres.
  if (found && unit === 'ml' && !content && roughly(pack) < 20) line.ask('PACK_IN_WORDS', ['KEEP'], 'pack');
  if (!found && !measureOf(unit) && /\d\D+\d/.test(pack)) {
    line.ask('PACK_IN_WORDS', ['KEEP'], 'pack');
    return { unit: described(`${unit} ${content}`.trim(), pack), caseSize: 1 };
  }
  const caseSize = found?.count === undefined ? undefined : figures.inText(found.count);
  if (!found || Number.isNaN(caseSize)) throw line.refuse('NOT_A_PACK', pack ? 'pack' : 'unit');
  // A case of 0 stands for none.
  const sale = { unit: found.unit, caseSize: caseSize || undefined, isMultipack: found.isMultipack };
  return isOfCase && !line.cell('casePrice') ? { ...sale, factor: 1 / caseSize! } : sale;
}

/** The sale for a price "per" something, such as "kg", "100 g", "100" or "case". Undefined if that does not fit the unit. */
export function salePer(per: string, sale: Sale, line: PriceLine, figures: Figures): Sale | undefined {
  const priced = amountIn(per, figures.inText);
  if (priced) return saleByMeasure(priced, sale, line, figures);
  if (/\d/.test(per)) return /^[1-9]\d*( ?\p{L}+\.?)?$/u.test(per) ? { ...sale, factor: 1 / parseInt(per) } : undefined;
  const isCase = (means(per, 'case') || per === line.text('caseName')) && wordsOf(per) !== wordsOf(sale.unit);
  return { ...sale, unit: sale.unit || (isCase ? '' : per), factor: isCase ? 1 / (sale.caseSize ?? 1) : 1 };
}

export const isApproximate = (text: string): boolean =>
  /\d/.test(text) && (mentions(text, 'about') || /[~±]|\+\/-/.test(text));

function saleByMeasure(priced: Amount, sale: Sale, line: PriceLine, figures: Figures): Sale | undefined {
  const { unit, caseSize } = sale;
  const content = amountIn(unit, figures.inText);
  const loose = { unit: priced.unit, factor: 1 / priced.size };
  if (!content || isApproximate(unit)) {
    const piece = pieceIn(line, unit, figures);
    if (piece?.unit === priced.unit) return { ...loose, piece, caseSize: piece.size * (caseSize ?? 1) };
    return unit === '' ? { ...loose, caseSize } : undefined;
  }
  if (content.unit !== priced.unit) return undefined;
  // A sack of 25 kg with a price for each kilogram is sold by the kilogram, in cases of 25.
  const isSack = !measureOf(unit) && (caseSize ?? 1) === 1 && content.size >= 1 && priced.size === 1;
  return isSack ? { ...loose, caseSize: content.size } : { ...sale, factor: content.size / priced.size };
}

/** The usual weight of one piece, from its unit, its weight or its name. */
function pieceIn(line: PriceLine, unit: string, figures: Figures) {
  const weight = line.text('weight').replace(/^[\d.,]+$/, '$& kg');
  const text = [unit, weight, isApproximate(line.text('name')) ? line.text('name') : ''].find((one) =>
    amountIn(one, figures.inText),
  );
  const words = text === weight ? `${unit} ~${weight}`.trim() : text === unit ? unit : '';
  return text ? { ...amountIn(text, figures.inText)!, words } : undefined;
}
