// Reads the rows of a price list as articles.
import { createHash } from 'node:crypto';
import { uniq } from 'es-toolkit';
import { textIn } from '../cell';
import { isMeasured, namesMeasure } from '../units';
import { listPrices, unusedColumns } from './columns';
import { decimal, Figures, isBlank, roughly } from './figures';
import type { ListedArticle, PriceLine, PriceListKnown, PriceTable } from './meanings';
import { amountIn, measureOf } from './packs';
import { Prices } from './prices';
import type { Sale } from './sale';
import { taxReader } from './tax';
import { means, mentions } from './words';

const longest = { code: 40, name: 120, section: 60, unit: 20 };

/** The code of an article that has none. It is the same in next month's list, and differs for each name. */
export const codeFrom = (text: string): string =>
  text.length <= longest.code
    ? text
    : `${cut(text, 33)} ${createHash('sha256').update(text).digest('hex').slice(0, 6)}`;

const cut = (text: string, length: number): string =>
  text
    .slice(0, length)
    .replace(/[\ud800-\udbff]$/, '')
    .trim();

/** The text of a row that has no figure for a price and only one text, as the heading of a section has. */
export function loneTextIn(line: PriceLine): string | undefined {
  const { columns } = line.table;
  const used = Object.entries(columns).flatMap(([meaning, indexes = []]) =>
    /^(?:other|section)$/.test(meaning) ? [] : indexes,
  );
  // Merged cells may repeat the text, and a spreadsheet's formulas may give 0.
  const textsIn = (cells: readonly (string | number | undefined)[]) =>
    uniq(cells.map(textIn)).filter((text) => /[\p{L}1-9]/u.test(text));
  const texts = textsIn(used.map((index) => line.cells[index]));
  if (texts.length > 1 || listPrices.some((one) => roughly(line.cell(one)) >= 0)) return undefined;
  return texts[0] ?? textsIn(line.cells).find((text) => /\p{L}/u.test(text) && !text.includes('://')) ?? '';
}

export class ArticleReader {
  private readonly figures;
  private readonly prices;
  private readonly taxRateIn;
  private readonly nameAt;
  private readonly codeAt;
  private readonly unused;
  private hasMarks: boolean | undefined;

  constructor(
    table: PriceTable,
    private readonly known: PriceListKnown,
    remarks: readonly string[],
  ) {
    const { columns } = table;
    this.figures = new Figures(table, known.currency);
    this.prices = new Prices(table, this.figures, known, remarks);
    this.taxRateIn = taxReader(table, this.figures, this.prices.column, known.taxRate);
    this.unused = unusedColumns(table);
    this.nameAt = columns.name ? ('name' as const) : ('article' as const);
    this.codeAt = (columns.code ?? (columns.name && columns.article) ?? columns.number)?.[0];
  }

  read(line: PriceLine, heading: string): ListedArticle {
    this.requireOffered(line);
    this.doubtNotes(line);
    const column = this.prices.columnIn(line);
    const [name, code] = [this.nameIn(line), line.text(this.codeAt)];
    if (!/[\p{L}\p{N}]/u.test(name)) throw line.refuse('NOT_FILLED', this.nameAt);
    if (code.length > longest.code) throw line.refuse('CODE_TOO_LONG', this.codeAt);
    const sale = this.prices.saleOf(line, column);
    const taxRate = this.taxRateIn(line);
    // A heading says more than the number of a group.
    const group = /\p{L}/u.test(line.text('section')) ? line.text('section') : heading || line.text('section');
    const [section, weight] = [cut(group, longest.section), this.weightOf(line, sale)];
    return {
      code: isBlank(code) ? codeFrom(`${name} ${line.text('unit') || line.text('content')}`.trim()) : code,
      ...this.namesOf(line, name, sale),
      ...(section && { section }),
      ...this.sizesOf(line, sale),
      ...(weight && weight >= 0.000_001 && { weight: decimal(weight) }),
      taxRate: decimal(taxRate),
      ...this.prices.read(line, column, sale, taxRate),
    };
  }

  /** "Apples" with the variety "Gala". */
  private nameIn(line: PriceLine): string {
    const name = line.text(this.nameAt);
    const varieties = (line.table.columns.variety ?? []).map((index) => line.text(index));
    return name && [name, ...varieties.filter((text) => /[\p{L}1-9]/u.test(text) && !name.includes(text))].join(' ');
  }

  private requireOffered(line: PriceLine): void {
    const [available, unavailable] = [line.text('available'), line.text('unavailable')];
    if (line.isTotal && !/\d/.test(line.text(this.nameAt)) && !line.cell(this.codeAt) && !line.cell('pack'))
      throw line.skip('TOTAL');
    if (!isBlank(unavailable) && !means(unavailable, 'no')) throw line.skip('NOT_AVAILABLE', 'unavailable');
    // Foodsoft marks an article that is no longer listed with an x under "Status".
    const isCrossedOut = available === 'x' && /status/i.test(line.table.headingOf(line.table.columns.available![0]!));
    if (
      isCrossedOut ||
      means(available, 'no') ||
      means(available, 'soldOut') ||
      /^n\/?a$/i.test(available) ||
      roughly(available) === 0
    )
      throw line.skip('NOT_AVAILABLE', 'available');
    if (!namesMeasure(line.text('currency'), this.known))
      throw line.refuse('NOT_OWN_CURRENCY', 'currency', { currency: this.known.currency });
    const isClear = available ? means(available, 'yes') || /^[\d.,]+$/.test(available) : !this.marksAvailable(line);
    if (!isClear) line.doubt('AVAILABILITY_UNCLEAR', 'available');
  }

  /** A column that is not used may still say "sold out" or "per 100 g". */
  private doubtNotes(line: PriceLine): void {
    const changesOffer = (text: string) => mentions(text, 'soldOut') || /^(?:per|par|por|pro|je) (?:\d|k)/i.test(text);
    const note = this.unused.find((index) => changesOffer(line.text(index)));
    if (note !== undefined) line.doubt('UNUSED_NOTE', note);
  }

  private marksAvailable({ table }: PriceLine): boolean {
    return (this.hasMarks ??=
      table.hasMostly('available', (text) => means(text, 'yes')) &&
      !/status/i.test(table.headingOf(table.columns.available![0]!)));
  }

  /** The words for a weighed piece, and a unit that is too long, become part of the name. */
  private namesOf(line: PriceLine, name: string, { unit, piece }: Sale) {
    const isLong = unit.length > longest.unit;
    const words = piece?.words || (isLong && unit);
    const end = words ? ` (${cut(words, 60)})` : '';
    if (name.length + end.length > longest.name) line.doubt('NAME_SHORTENED', this.nameAt);
    const short = isLong ? line.text('unit') : unit;
    const isOwn = short && short.length <= longest.unit && !(isLong && amountIn(short, roughly));
    return { name: cut(name, longest.name - end.length) + end, unit: isOwn ? short : 'piece' };
  }

  private sizesOf(line: PriceLine, { unit, caseSize, piece }: Sale) {
    const unitDecimals = this.figures.in(line, 'decimals') ?? (isMeasured(unit) ? 3 : 0);
    if (!Number.isInteger(unitDecimals) || unitDecimals > 6) throw line.refuse('NOT_A_FIGURE', 'decimals');
    const isWhole = (value: number) => Number.isInteger(Number(decimal(value)));
    const isLoose =
      measureOf(unit)?.size === 1 &&
      /^(?:kg|l)$/.test(measureOf(unit)!.unit) &&
      unitDecimals > 0 &&
      isWhole((caseSize ?? 1) * 10);
    const takesTenths = () =>
      isLoose && line.ask('STEP', ['TENTH', 'WHOLE'], 'unit', this.known.isPreview ? 'TENTH' : 'WHOLE') === 'TENTH';
    const step =
      this.figures.in(line, 'step', { unit }) ||
      piece?.size ||
      (takesTenths() ? 0.1 : isWhole(caseSize ?? 1) ? 1 : caseSize!);
    const sizes = { unitDecimals, step: decimal(step), caseSize: decimal(caseSize ?? step) };
    if (!isWhole(step * 10 ** unitDecimals) || !isWhole((caseSize ?? step) / step) || sizes.step === '0')
      throw line.refuse('CASE_NOT_WHOLE_STEPS', line.cell('step') ? 'step' : 'pack', {
        code: line.text(this.codeAt) || line.text(this.nameAt),
      });
    return sizes;
  }

  /** In kilograms. Without a weight of its own, an article has the one that its unit names. */
  private weightOf(line: PriceLine, { unit, piece }: Sale): number | undefined {
    const text = piece || isBlank(line.text('weight')) ? '' : line.text('weight');
    if (text && !/\p{L}/u.test(text)) {
      const measure = /\((\w+)\)|\bin (\w+)/
        .exec(line.table.headingOf(line.table.columns.weight![0]!))
        ?.slice(1)
        .join('');
      return this.figures.in(line, 'weight')! * (measureOf(measure ?? '')?.size ?? 1);
    }
    const amount = amountIn(text || unit, this.figures.inText);
    return amount?.unit === 'kg' ? amount.size : undefined;
  }
}
