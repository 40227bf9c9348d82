// Finds out what a listed price is for, which is called its "basis". Beside "6 x 500 g", 12.00 can be for one unit, the
// case or a kilogram. If the row does not state its basis, the person is asked, and headings and figures only propose
// the answer. The result is a `Sale`: the goods, with the factor that turns the listed price into the price of one
// unit. "The person" is whoever imports the list. In a "preview", that person sees the result before the import.
// `line.ask` returns the person's answer, or else the proposed answer in its fourth argument. If there is neither, it
// throws, and the row waits.
import { wordsOf } from '../headings';
import { withUnitsInWords } from '../units';
import { isBnn } from './bnn';
import { withCasePrice } from './case-price';
import { toChosenSale } from './chosen-sale';
import { withCountedPack } from './counted-pack';
import { decimal, holdsMostly, estimateFigure, type Figures } from './figures';
import { estimateCaseSize, readGoods, type Goods } from './goods';
import { askOrGuess } from './guesses';
import { nameAt, type PriceLine, type PriceTable } from './meanings';
import { parseMeasuredAmount, measureOf } from './packs';
import { describeExample, isApproximate, matchesCasePrice, saleByMeasure, type Sale } from './sale-cost';
import { askAboutSize, findSizeInName, findUnclearSize, lacksOwnUnit } from './size-in-name';
import { findBasisInHeading, findBasisInNotes } from './stated-basis';
import { means, mentions, pricedPer } from './words';

/** Similar rows form a group, which is asked about once. These are the answers that fit each, the likeliest first. */
const answersByGroup = {
  /** The row has a case, and something shows that the price is for one unit, such as the heading "Unit price". */
  UNIT: ['UNIT', 'CASE', 'KILOGRAM', 'WHOLE'],
  /** Something shows that the price is for the case, such as the heading "Case price". */
  CASE: ['CASE', 'UNIT', 'KILOGRAM', 'WHOLE'],
  /** The row has a case, such as 12 beside "500 g", and nothing shows what the price is for. */
  COUNT: ['UNIT', 'CASE', 'KILOGRAM', 'WHOLE'],
  /** The price seems to be for a kilogram, such as 4.00 beside "500 g" and 12.00 for a case of 6. */
  KILOGRAM: ['KILOGRAM', 'UNIT'],
  /** The row has a unit, such as "jar", and no case. */
  SINGLE: ['UNIT', 'KILOGRAM'],
  /** The row has neither a unit nor a case. */
  NO_UNIT: ['UNIT', 'KILOGRAM'],
  /** The unit has 2 kg or 2 l or more, such as "25 kg bag". */
  SACK: ['UNIT', 'KILOGRAM'],
  /** The row has a case of such large units. */
  SACKS: ['UNIT', 'CASE', 'KILOGRAM'],
  /** The list's unit is "kg" or "l", and its pack is another amount, such as "500 g". */
  MEASURE: ['UNIT', 'KILOGRAM'],
  /** The row has a case of such packs. */
  MEASURES: ['UNIT', 'CASE', 'KILOGRAM'],
} as const;

/** Two groups have questions of their own: `MULTIPACK` is "6 x 1 l", and `WEIGHED` is a piece of "about 2 kg". */
type Group = keyof typeof answersByGroup | 'MULTIPACK' | 'WEIGHED';

/** Returns the size of a unit in kilograms or litres, and 0 for any other unit. */
function sizeInKilogramsOrLitres(unit: string): number {
  const amount = parseMeasuredAmount(unit, estimateFigure);
  return amount?.unit === 'kg' || amount?.unit === 'l' ? amount.size : 0;
}

/** Whether a pack such as "500 g" has taken the place of the list's unit "kg" or "l". */
function isMeasureReplaced(line: PriceLine, { unit }: Goods): boolean {
  const hasOwnMeasure = /\d ?\p{L}/u.test(`${line.text('content')};${line.text('pack')}`);
  return hasOwnMeasure && measureOf(line.text('unit'))?.size === 1 && ![0, 1].includes(sizeInKilogramsOrLitres(unit));
}

const namesCase = (line: PriceLine, text: string): boolean =>
  means(text, 'case') || text === withUnitsInWords(line.text('caseName'));

/** Reads the sale of each row. A "basis" is what a price is for: words such as "100 g", or an answer such as `CASE`. */
export class Sales {
  private readonly basisInNotes;
  /** Whether most prices are well above the shop prices in the same rows. They are then likely to be for the case. */
  private readonly isAboveShop;
  /** Whether most prices are at most as high as the shop prices. They are then likely to be for one unit. */
  private readonly isBelowShop;

  constructor(
    private readonly table: PriceTable,
    private readonly figures: Figures,
    private readonly priceColumn: number,
    notes: readonly string[],
    private readonly isPreview = false,
  ) {
    this.basisInNotes = findBasisInNotes(notes);
    const isRatioToShopMostly = (test: (ratio: number, caseSize: number) => boolean) =>
      holdsMostly(table, (line) => {
        const ratio = estimateFigure(line.cell(priceColumn)) / estimateFigure(line.cell('priceAlone'));
        const isComparable = ratio > 0 && ratio < Infinity && estimateCaseSize(line) > 1;
        return isComparable ? test(ratio, estimateCaseSize(line)) : undefined;
      });
    this.isAboveShop = isRatioToShopMostly((ratio, caseSize) => ratio > 1.2 && ratio <= caseSize);
    this.isBelowShop = isRatioToShopMostly((ratio) => ratio <= 1);
  }

  /** Reads the goods of a row, and what its price is for. `column` is the index of the column that has this price. */
  read(line: PriceLine, column: number, price: number): Sale {
    const goods = withCountedPack(line, readGoods(line, this.figures), this.isPreview);
    const casePrice = this.isCaseColumn(column) ? undefined : this.figures.moneyIn(line, 'casePrice');
    const sale = line.choice
      ? this.readChosen(line, line.choice, column, goods)
      : this.readUnchosen(line, column, goods, casePrice);
    return casePrice ? withCasePrice({ line, listedSale: sale, price, casePrice, isPreview: this.isPreview }) : sale;
  }

  /** The choice for a group says nothing about a row's case price, and may have overlooked a size in the row's name. */
  private readChosen(line: PriceLine, choice: string, column: number, goods: Goods): Sale {
    const sale = toChosenSale(choice, goods, line, this.figures);
    if (line.hasOwnChoice) return sale;
    if (measureOf(sale.unit) && lacksOwnUnit(line, goods) && findSizeInName(line))
      line.doubt('SIZE_IN_NAME', nameAt(line), { unit: sale.unit });
    const caseSize = sale.caseSize ?? goods.caseSize;
    return column === this.priceColumn || !caseSize
      ? sale
      : { ...sale, caseSize, factor: 1 / caseSize, isOfCase: true };
  }

  /** Reads a row for which the person has made no choice. A size in its name can set it apart from the other rows. */
  private readUnchosen(line: PriceLine, column: number, goods: Goods, casePrice: number | undefined): Sale {
    const readAsOthers = () => this.readByBasis(line, column, goods, casePrice);
    const size = findUnclearSize(line, goods);
    if (!size || casePrice || this.findBasisInRow(line, column, goods)) return readAsOthers();
    // Rows with a case have their questions already. Only a price by measure could overlook their size.
    const hasCase = (goods.caseSize ?? 1) !== 1 || this.isCaseColumn(column);
    if (hasCase && !measureOf(readAsOthers().unit)) return readAsOthers();

    const hasOtherBasis = hasCase || goods.unit || this.findStatedBasis(line, column, goods);
    const wasForOneUnit = this.table.report.earlier('PRICE_PER:NO_UNIT') === 'UNIT';
    const isForOneUnit = !hasOtherBasis && (wasForOneUnit || this.isStated(line, column, 'NO_UNIT'));
    const answer = askAboutSize(line, column, size.text, isForOneUnit);
    const choice = answer === 'KILOGRAM' && size.baseUnit === 'l' ? 'LITRE' : answer;
    if (choice !== 'AS_OTHERS') return toChosenSale(choice, goods, line, this.figures);
    const sale = readAsOthers();
    if (measureOf(sale.unit)) line.doubt('SIZE_IN_NAME', nameAt(line), { unit: sale.unit });
    return sale;
  }

  private readByBasis(line: PriceLine, column: number, goods: Goods, casePrice: number | undefined): Sale {
    let basis = this.findBasisInRow(line, column, goods) ?? this.askAboutStatedBasis(line, column, goods);
    if (basis === undefined) {
      const group = this.isCaseColumn(column) ? 'CASE' : this.chooseGroup(line, column, goods, casePrice);
      basis = this.askAboutGroup(line, column, goods, group);
    }
    const sale = this.toSale(basis, goods, line);
    if (sale) return sale;
    throw line.refuse('PRICE_UNIT_UNFIT', column, { per: basis.replace('KILOGRAM', 'kg'), unit: goods.unit });
  }

  private isCaseColumn(column: number): boolean {
    return this.table.columns.casePrice?.includes(column) ?? false;
  }

  /**
   * Whether a stated basis leaves no doubt. An amount such as "100 g" is always clear. If the goods come in a case, a
   * word is clear only if it names the unit or the case.
   */
  private isClearBasis(basis: string, line: PriceLine, column: number, { unit, caseSize = 1 }: Goods): boolean {
    if (/\d/.test(basis) || measureOf(basis)) return true;
    if (this.isCaseColumn(column)) return false;
    return caseSize === 1 || basis === unit || means(basis, 'piece') || namesCase(line, basis);
  }

  /** Finds the basis behind the price, as in "4.00/kg", or in the column "Price unit". */
  private findBasisInRow(line: PriceLine, column: number, goods: Goods): string | undefined {
    const priceUnit = line.text('priceUnit');
    const basis = pricedPer.exec(line.text(column))?.[1] ?? withUnitsInWords(priceUnit);
    if (!basis || !this.isClearBasis(basis, line, column, goods)) return undefined;
    // For the price of a case, a price unit counts only if it has a figure or is "kg".
    const isAmountOrKilogram = /\d|^kg$/i.test(basis);
    if (this.isCaseColumn(column) && priceUnit && !isAmountOrKilogram) return undefined;
    return basis;
  }

  /** Finds the basis that the heading or a note states. */
  private findStatedBasis(line: PriceLine, column: number, goods: Goods): string | undefined {
    // "Prices per 100 g" is for all rows. "Prices per kg" is only for those without an exact unit.
    const noteApplies = /\d/.test(this.basisInNotes ?? '') || !goods.unit || isApproximate(goods.unit);
    const applicableBasisInNotes = noteApplies ? this.basisInNotes : undefined;
    const heading = this.table.headingOf(column);
    // "Case price kg" is still the price of a case.
    const namesOnlyCase = this.isCaseColumn(column) && !pricedPer.test(heading) && !heading.includes('(');
    const basis = (!namesOnlyCase && findBasisInHeading(heading)) || applicableBasisInNotes;
    return basis && this.isClearBasis(basis, line, column, goods) ? basis : undefined;
  }

  /** Lets the person confirm the stated basis, if there is one. */
  private askAboutStatedBasis(line: PriceLine, column: number, goods: Goods): string | undefined {
    const basis = this.findStatedBasis(line, column, goods);
    if (!basis) return undefined;
    const values = { ...describeExample(line, goods), per: basis };
    const proposedAnswer = 'STATED';
    const answer = line.ask('PRICE_PER:STATED', ['STATED', 'UNIT', 'CASE', 'KILOGRAM'], column, proposedAnswer, values);
    return answer === 'STATED' ? basis : answer;
  }

  /** Chooses the group of a row whose basis is not stated. `answersByGroup` explains the groups. */
  private chooseGroup(line: PriceLine, column: number, goods: Goods, casePrice: number | undefined): Group {
    const { unit, caseSize = 1, isMultipack } = goods;
    const listedUnit = line.text('unit');
    const hasApproximateWeight = isApproximate(unit) && parseMeasuredAmount(unit, estimateFigure)?.unit === 'kg';
    if (hasApproximateWeight) return measureOf(listedUnit) ? 'KILOGRAM' : 'WEIGHED';
    const hasCase = caseSize !== 1;
    if (casePrice) {
      const explainsCasePrice = (basis: string) =>
        matchesCasePrice(estimateFigure(line.cell(column)), this.toSale(basis, goods, line), casePrice);
      if (!explainsCasePrice('UNIT') && explainsCasePrice('KILOGRAM')) return 'KILOGRAM';
      return hasCase ? 'UNIT' : 'SINGLE';
    }
    if (hasCase && means(listedUnit, 'wholeCase')) return 'CASE';
    const measureGroup = hasCase ? 'MEASURES' : 'MEASURE';
    const asksAboutMeasure = this.isPreview || this.table.report.given(`PRICE_PER:${measureGroup}`);
    if (asksAboutMeasure && isMeasureReplaced(line, goods)) return measureGroup;

    // BNN is the format of German organic wholesalers. Its prices are for one unit, unless a row says otherwise.
    const isBnnList = isBnn(this.table);
    const isUnitPriceColumn = this.table.columns.unitPrice?.includes(column);
    const mayBeForCase = hasCase && !isUnitPriceColumn && !isBnnList;
    if (mayBeForCase && this.isAboveShop) return 'CASE';
    if (mayBeForCase && isMultipack) return 'MULTIPACK';

    const isSack = !measureOf(unit) && sizeInKilogramsOrLitres(unit) >= 2 && !isBnnList;
    if (isSack) return hasCase ? 'SACKS' : 'SACK';
    if (!hasCase) return unit ? 'SINGLE' : 'NO_UNIT';
    if (!mayBeForCase || this.isBelowShop) return 'UNIT';
    // A list that sells by the "bag" has the price of a bag, unless its heading names another basis.
    const isUnitPlainWord = unit === listedUnit && /^\D+$/.test(unit) && !measureOf(unit);
    return isUnitPlainWord && !findBasisInHeading(this.table.headingOf(column)) ? 'UNIT' : 'COUNT';
  }

  /**
   * Asks what the prices of a group's rows are for, and returns the answer. It does not ask if only one answer fits.
   */
  private askAboutGroup(line: PriceLine, column: number, goods: Goods, group: Group): string {
    const example = describeExample(line, goods);
    if (group === 'WEIGHED') {
      const proposedAnswer = this.isPreview ? undefined : 'PIECE';
      return line.ask('PRICE_OF_PIECE', ['KILOGRAM', 'PIECE'], column, proposedAnswer, example);
    }
    if (group === 'MULTIPACK')
      return line.ask('PRICE_PER', ['UNIT', 'CASE', 'KILOGRAM', 'WRITTEN'], column, undefined, example);
    const options = answersByGroup[group];
    const hasCase = (goods.caseSize ?? 1) !== 1;
    // `askOrGuess` returns the answer, or else `likely`. With `isOpen`, the row is taken only once the person answers.
    const guess = { likely: options[0], isOpen: this.isPreview && !this.isStated(line, column, group) };
    // A price for "kg" or "1 l" is that of a kilogram or a litre already.
    const isUnitKilogram = sizeInKilogramsOrLitres(goods.unit) === 1 && group !== 'KILOGRAM';
    const isUnitTheOnlyAnswer = !hasCase && (isUnitKilogram || group === 'CASE');
    if (isUnitTheOnlyAnswer) return 'UNIT';
    if (isUnitKilogram) return askOrGuess(line, `PRICE_PER:${group}_OF_KG`, ['UNIT', 'CASE'], column, guess, example);
    return askOrGuess(line, `PRICE_PER:${group}`, options, column, guess, example);
  }

  /** Whether the list gives the group's likeliest answer: by a heading, by the row's unit, or by a second price. */
  private isStated(line: PriceLine, column: number, group: Group): boolean {
    if (isBnn(this.table) || group === 'KILOGRAM' || estimateFigure(line.cell('casePrice')) > 0) return true;
    if (this.basisInNotes) return false;
    if (group === 'CASE') return means(line.text('unit'), 'wholeCase');
    if (group === 'UNIT') return this.table.columns.unitPrice?.includes(column) ?? false;
    if (group === 'NO_UNIT') return mentions(this.table.headingOf(column), 'each');
    return group === 'SINGLE';
  }

  /** Makes the sale for a basis. Undefined if the basis does not fit the unit, as "kg" does not fit "1 l". */
  private toSale(basis: string, goods: Goods, line: PriceLine): Sale | undefined {
    const { unit, caseSize = 1 } = goods;
    const amountText = basis === 'KILOGRAM' ? chooseKilogramOrLitre(unit) : basis;
    const pricedAmount = parseMeasuredAmount(amountText, this.figures.inText);
    if (pricedAmount) return saleByMeasure(pricedAmount, goods, line, this.figures);
    // The price is for a number of units, such as "100" or "100 pcs".
    if (/^[1-9]\d*( ?\p{L}+\.?)?$/u.test(basis)) return { ...goods, factor: 1 / parseInt(basis) };
    if (/\d/.test(basis)) return undefined;
    // The answer `WHOLE` says that the count is part of the unit: 40 beside "tray" may be its plants, as in "tray
    // (40)".
    if (basis === 'WHOLE') return { unit: `${unit || 'piece'} (${decimal(caseSize)})`, factor: 1 };
    // The answer `WRITTEN` says that the text is no multipack and stays as written: "600 x 1200 matt" is a size.
    if (basis === 'WRITTEN') return { unit: `${decimal(caseSize)} x ${unit}`, factor: 1 };
    const isOnlyUnit = !unit && caseSize === 1 && line.text('priceUnit') !== '';
    const isWordForCase = !isOnlyUnit && namesCase(line, basis) && wordsOf(basis) !== wordsOf(unit);
    if (basis === 'CASE' || isWordForCase) return { ...goods, factor: 1 / caseSize, isOfCase: caseSize !== 1 };
    // Goods without a unit take it from a price such as "2.00/bunch".
    const unitInBasis = basis === 'UNIT' || basis === 'PIECE' ? '' : basis;
    return { ...goods, unit: unit || unitInBasis, factor: 1 };
  }
}

/** For liquids, the answer `KILOGRAM` means a litre. */
const chooseKilogramOrLitre = (unit: string): string =>
  parseMeasuredAmount(unit, estimateFigure)?.unit === 'l' ? 'l' : 'kg';
