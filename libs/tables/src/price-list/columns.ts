// Finds the columns of a supplier's price list.
import { mapValues, uniq } from 'es-toolkit';
import { wordsOf, type Headings, type Table } from '../headings';

const names = (text: string): string[] => text.split(', ');

export const headings = {
  code: names(
    'code, ref, reference, sku, art no, article no, article number, article code, item no, item number, item code, product code, code article, code produit, código, codigo articulo, cod, referencia',
  ),
  // This may only count the rows, so it is the code only if no other column is.
  number: names('no, nr, number, n'),
  name: names(
    'name, description, designation, product name, item name, article name, nom, libellé, nombre, descripción, denominación',
  ),
  // This is the name, or the code if another column has the name.
  article: names('article, item, product, produit, artículo, producto'),
  section: names('section, category, group, product group, catégorie, famille, rayon, categoría, familia, sección'),
  unit: names('unit, uom, size, sold by, unité, format, unidad, formato, medida'),
  decimals: names('decimals, unit decimals, décimales, decimales'),
  step: names('step, multiple, pas, paso, múltiplo'),
  pack: names(
    'case, case size, pack, pack size, packing, packaging, per case, units per case, carton, colisage, conditionnement, pcb, caja, unidades por caja, embalaje, presentación',
  ),
  weight: names('weight, unit weight, poids, peso'),
  tax: names('tax, tax rate, vat, gst, tva, taxe, iva, igv, impuesto'),
  price: names(
    'price, cost, net, excl vat, excl tax, ex vat, without tax, without vat, prix, tarif, ht, precio, coste, sin iva',
  ),
  unitPrice: names(
    'unit price, unit cost, price per unit, price each, prix unitaire, pu, pu ht, precio unitario, precio por unidad, precio unidad',
  ),
  casePrice: names(
    'case price, price per case, pack price, price per pack, prix du colis, prix colis, prix par carton, precio por caja, precio caja',
  ),
  grossPrice: names(
    'gross price, price incl vat, price inc vat, incl vat, incl tax, with tax, with vat, ttc, prix ttc, prix unitaire ttc, con iva, precio con iva, iva incluido',
  ),
  priceAlone: names(
    'price alone, shop price, retail price, retail, rrp, prix seul, prix public, prix magasin, precio solo, precio en tienda, pvp',
  ),
  from: names('from, from quantity, à partir de, dès, desde, a partir de'),
} satisfies Headings<string>;
export type Column = keyof typeof headings;

/** A lower price. Its quantity stands in a column of its own, or in its heading, as in "Price from 12". */
interface TierColumns {
  readonly from: number | { readonly quantity: string };
  readonly price: number;
}

export interface Layout {
  readonly at: Readonly<Partial<Record<Column, number>>>;
  readonly price: number;
  readonly priceHeading: string;
  /** What the price is for, if its heading says so. */
  readonly pricePer: 'UNIT' | 'CASE' | undefined;
  readonly tiers: readonly TierColumns[];
}

const tierInHeading = /\b(?:from|partir de|des|desde) (\d+)\b/;
const withTax = /\b(?:incl?|including|ttc|con iva|incluido|gross)\b/;

/** The columns of the table, or the reason why its prices can't be told. */
export function layoutOf({
  heading: { cells },
  columns,
}: Table<Column>): Layout | 'NO_PRICES' | 'PRICES_WITH_TAX' | 'SEVERAL_PRICES' {
  const text = (index: number): string => String(cells[index] ?? '');
  const quantityIn = (index: number) =>
    /(\d+) ?\+/.exec(text(index))?.[1] ?? tierInHeading.exec(wordsOf(text(index)))?.[1];
  const priceColumns = [...(columns.unitPrice ?? []), ...(columns.price ?? [])].sort((one, other) => one - other);
  const netPriceColumns = priceColumns.filter((index) => !withTax.test(wordsOf(text(index))));
  const fromColumns = columns.from ?? [];
  // A lower price is a "from" column with a price beside it, or a later price with a quantity in its heading.
  const tiers = uniq([...fromColumns, ...netPriceColumns.slice(1)])
    .sort((one, other) => one - other)
    .flatMap((index): TierColumns[] => {
      if (fromColumns.includes(index) && netPriceColumns.slice(1).includes(index + 1) && !quantityIn(index + 1))
        return [{ from: index, price: index + 1 }];
      const quantity = quantityIn(index);
      return quantity === undefined ? [] : [{ from: { quantity }, price: index }];
    });
  const [price = columns.casePrice?.[0], ...others] = netPriceColumns.filter(
    (index) => !tiers.some((tier) => tier.price === index),
  );
  if (price === undefined) return columns.grossPrice || priceColumns.length > 0 ? 'PRICES_WITH_TAX' : 'NO_PRICES';
  if (others.length > 0) return 'SEVERAL_PRICES';
  if (withTax.test(wordsOf(text(price)))) return 'PRICES_WITH_TAX';
  const first = mapValues(columns, (places) => places![0]) as Layout['at'];
  const at = {
    ...(first.number !== undefined && { code: first.number }),
    ...(first.article !== undefined && { [first.name === undefined ? 'name' : 'code']: first.article }),
    ...first,
  };
  const pricePer = columns.unitPrice?.includes(price)
    ? 'UNIT'
    : columns.casePrice?.includes(price)
      ? 'CASE'
      : undefined;
  return at.name === undefined ? 'NO_PRICES' : { at, price, priceHeading: text(price), pricePer, tiers };
}
