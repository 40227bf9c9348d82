// The person who imports a supplier's price list can say what the price of a row or of a group of rows is for: one
// unit, a kilogram, a litre or a case. No heading, note or cell overrules that.
import { estimateFigure, type Figures } from './figures';
import type { Goods } from './goods';
import { nameAt, type PriceLine } from './meanings';
import { parseMeasuredAmount } from './packs';
import { isApproximate, saleByMeasure, type Sale } from './sale-cost';
import { findSizeInName, lacksOwnUnit } from './size-in-name';

export const saleChoices = ['UNIT', 'KILOGRAM', 'LITRE', 'CASE'];

/**
 * Turns one of `saleChoices` into a `Sale`: the row's goods, with the `factor` from the listed price to the price of
 * one unit. CASE gives 1/6 for a case of 6 bottles. KILOGRAM gives 0.5 for a jar of 500 g.
 */
export function toChosenSale(choice: string, goods: Goods, line: PriceLine, figures: Figures): Sale {
  const { caseSize = 1 } = goods;
  const lacksUnit = lacksOwnUnit(line, goods);
  if (choice === 'CASE' && caseSize !== 1) return { ...goods, factor: 1 / caseSize, isOfCase: true };
  if (choice === 'UNIT' || choice === 'CASE') {
    // A "kg" that was typed for all rows is not the unit of a piece or a pack.
    const hasTypedMeasure = lacksUnit && parseMeasuredAmount(goods.unit, estimateFigure);
    return { ...goods, unit: hasTypedMeasure ? '' : goods.unit, factor: 1 };
  }
  const measure = { size: 1, unit: choice === 'LITRE' ? 'l' : 'kg' };
  // A row without a unit takes the size in its name, as in "Honey 500 g", but not in "Gouda, about 4 kg".
  const exactSize = isApproximate(line.text(nameAt(line))) ? undefined : findSizeInName(line);
  const unit = lacksUnit ? (exactSize?.text ?? '') : goods.unit;
  // Goods whose unit says nothing about this measure, such as "piece", are sold loose.
  return saleByMeasure(measure, { ...goods, unit }, line, figures) ?? { unit: measure.unit, factor: 1 };
}
