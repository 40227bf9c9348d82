// "Start a sale like this" fills in the form for a new sale from an earlier one. This file converts a past sale that
// was only recorded into the shape of a sale that was run here. Gate prices are what a member gets when it sells alone.
import Decimal from 'decimal.js';
import { graphql } from '../../../api/graphql';
import type { MemberVisit } from '../../../visit';

const document = graphql(`
  query PastSaleToRepeat($id: ID!) {
    recordedAction(id: $id) {
      kind
      title
      unit
      supplier {
        id
        name
        status
      }
      amount {
        amount
        currency
      }
      priceAlone {
        amount
        currency
      }
      rows {
        quantity
      }
    }
  }
`);

/** A recorded sale has no terms, so it gets the defaults. */
const usualTerms = {
  advance: null,
  taxRate: null,
  taxNote: null,
  advancesFrom: 'BUYER',
  overpaid: 'OWED',
  rejectsBorneBy: 'DELIVERERS',
  countedWeight: 'FIRST',
};

export async function loadPastSale({ query, t }: MemberVisit, id: string) {
  const { recordedAction: record } = await query(document, { id });
  if (record?.kind !== 'SALE') return null;
  const { title, amount: paid, priceAlone } = record;
  const unit = record.unit ?? '';
  const grade = t('sale.open.usualGrade');
  const quantity = Decimal.sum(0, ...record.rows.map((row) => row.quantity ?? 0));
  const price =
    paid && quantity.gt(0) ? { ...paid, amount: Decimal.div(paid.amount, quantity).toDP(4).toFixed() } : null;
  const listPrices = (unitPrice: typeof priceAlone) => (unitPrice ? [{ grade, unitPrice }] : []);
  return {
    title,
    hasSeveralLots: false,
    cluster: null,
    item: { name: title, unit, unitDecimals: 3, specification: null },
    terms: { ...usualTerms, grades: [grade], priceAlone: null, target: { value: quantity.toFixed(), unit } },
    gatePrices: [{ prices: listPrices(priceAlone) }],
    contract: { buyer: record.supplier, prices: listPrices(price) },
    offers: [],
  };
}
