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
      currency
      supplier {
        id
        name
        status
      }
      amount {
        amount
      }
      priceAlone {
        amount
        currency
      }
      rows {
        quantity
        amount {
          amount
        }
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
  const { title, currency, priceAlone } = record;
  const unit = record.unit ?? '';
  const grade = t('sale.open.usualGrade');
  const quantity = Decimal.sum(0, ...record.rows.map((row) => row.quantity ?? 0));
  const paid = record.amount?.amount ?? Decimal.sum(0, ...record.rows.map((row) => row.amount?.amount ?? 0));
  const price = quantity.gt(0) ? { amount: Decimal.div(paid, quantity).toDP(4).toFixed(), currency } : null;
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
