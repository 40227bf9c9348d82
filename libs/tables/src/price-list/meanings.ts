// What the columns of a price list can mean, and what is read from them.
import type { ListLine, ListTable } from '../list/table';

/**
 * What a column can contain. These meanings need an explanation:
 * - "number" is the article's code if no other column has the code.
 * - "article" is the name, or the code if another column has the name.
 * - "pack" is the number of units in a case, and "step" is the quantity in whose multiples members order.
 * - "priceUnit" says what the price is for, such as "100 g". "grossPrice" includes tax.
 * - "tierPrice" is a lower price that applies from the quantity in "from".
 * - "priceAlone" is what a member would pay alone, such as a shop's price.
 * - "limit" is the most that can be ordered in a round. A quantity below "available" is a limit too.
 */
export const meanings = [
  'code',
  'number',
  'name',
  'article',
  'variety',
  'section',
  'unit',
  'content',
  'decimals',
  'step',
  'pack',
  'caseName',
  'weight',
  'tax',
  'price',
  'unitPrice',
  'casePrice',
  'grossPrice',
  'priceUnit',
  'from',
  'tierPrice',
  'discount',
  'priceAlone',
  'deposit',
  'caseDeposit',
  'currency',
  'available',
  'unavailable',
  'limit',
] as const;

export type Meaning = (typeof meanings)[number] | 'other';
export type PriceTable = ListTable<Meaning>;
export type PriceLine = ListLine<Meaning>;

/** The meanings of the columns that can have the supplier's price, the preferred one first. */
export const listPrices = ['unitPrice', 'price', 'grossPrice', 'casePrice'] as const;

/** Returns the indexes of the columns with prices. The first of them has the list price. */
export const priceColumnsOf = ({ columns }: PriceTable): number[] =>
  listPrices.flatMap((listPrice) => columns[listPrice] ?? []);

/** Returns the meaning of the column that has the names of the articles. */
export const nameAt = ({ table }: PriceLine) => (table.columns.name ? 'name' : 'article');

/** Returns the unit in the row's own cells, and never the one that was typed for all rows. */
export const readListedUnit = (line: PriceLine): string =>
  line.table.columns.unit?.map((index) => line.text(index)).find(Boolean) ?? '';

export const findUnusedColumns = ({ columns, heading }: PriceTable): number[] =>
  [...heading.cells.keys()].filter((index) => !meanings.some((meaning) => columns[meaning]?.includes(index)));

export interface PriceListKnown {
  readonly currency: string;
  /** The rate of tax of rows that have none, such as "0.06". */
  readonly taxRate?: string | undefined;
  /** Whether a person sees the result before the import. A preview proposes only the answers that the list gives. */
  readonly isPreview?: boolean;
  /** The articles of the supplier's last list. */
  readonly earlier?: readonly KnownArticle[];
}

export type KnownArticle = Pick<ListedArticle, 'code' | 'name' | 'unit'> & {
  readonly aliases?: readonly string[] | null;
  readonly section?: string | null | undefined;
  readonly taxRate?: string;
};

/** An article as a list states it. All figures are decimal text. Prices are for one unit, and without tax. */
export interface ListedArticle {
  readonly code: string;
  readonly aliases?: string[];
  readonly name: string;
  readonly section?: string;
  readonly unit: string;
  readonly unitDecimals: number;
  readonly step: string;
  readonly caseSize: string;
  readonly limit?: string;
  readonly weight?: string;
  readonly taxRate: string;
  readonly tiers: readonly { readonly from: string; readonly price: string }[];
  readonly priceAlone?: string;
  readonly deposit?: string;
  readonly depositTaxRate?: string;
}
