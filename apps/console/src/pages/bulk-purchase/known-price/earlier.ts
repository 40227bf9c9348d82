// Reads an earlier purchase, to correct it or to do it again.
import Decimal from 'decimal.js';
import { ifSet } from '@jointly/kernel';
import { graphql, type ResultField } from '../../../api/graphql';
import { earlierPaperFields } from '../../../parts/corrections/earlier-paper';
import { moneyFields } from '../../../parts/joint-actions/summary';
import type { MemberVisit } from '../../../visit';
import { isValidIdOf } from '../../../parts/joint-actions/folders';

const purchaseDocument = graphql(
  `
    query EarlierPurchase($id: ID!) {
      bulkPurchase(id: $id) {
        title
        currency
        salesTax
        cluster {
          id
        }
        item {
          name
          specification
          unit
          unitDecimals
        }
        terms {
          minimumQuantity {
            value
          }
          minimumMembers
          packSize
          taxRate
          freightTaxRate
          commitmentsCloseAt
          prepayment {
            share
            dueAt
            waivedForGoodRecord
          }
        }
        knownPrice {
          maximumQuantity {
            value
          }
          maximumUnitPrice {
            amount
          }
          supplierMember {
            id
          }
        }
        confirmation {
          quantity {
            value
          }
        }
        award {
          offerId
        }
        offers {
          id
          payment
          supplier {
            id
            name
            status
          }
          tiers {
            from
            unitPrice {
              amount
              currency
            }
          }
          charges {
            kind
            amount {
              ...MoneyFields
            }
          }
          evidence {
            ...EarlierPaperFields
          }
        }
        baselines {
          quotedAt
          schedule {
            unitPrice {
              amount
            }
          }
          evidence {
            ...EarlierPaperFields
          }
        }
        viewerActions {
          command
          refusal {
            code
          }
        }
      }
    }
  `,
  [earlierPaperFields, moneyFields],
);
type Purchase = ResultField<typeof purchaseDocument, 'bulkPurchase'>;

export const loadEarlierPurchase = async ({ query }: MemberVisit, id: string) =>
  (await query(purchaseDocument, { id })).bulkPurchase;

const findOffer = ({ offers, award }: Purchase) => offers.find(({ id }) => id === award?.offerId) ?? offers.at(-1);

/**
 * Reads the values that a repeated purchase begins with. Prices in a foreign currency are left out, since their
 * exchange rate is out of date.
 */
function readFigures(purchase: Purchase) {
  const { title, item, terms, knownPrice, confirmation, baselines, currency } = purchase;
  const offer = findOffer(purchase);
  const prices = offer?.tiers[0]?.unitPrice.currency === currency ? offer : undefined;
  return {
    title: title === item.name ? undefined : title,
    clusterId: purchase.cluster?.id,
    item,
    supplier: offer?.supplier,
    supplierMemberId: knownPrice?.supplierMember?.id,
    tiers: prices?.tiers,
    charges: prices?.charges,
    ...ifSet({ taxRate: terms.taxRate ?? undefined }),
    freightTaxRate: terms.freightTaxRate,
    payment: offer?.payment,
    priceAlone: baselines.findLast(({ schedule }) => schedule)?.schedule?.[0]?.unitPrice.amount,
    minimumQuantity: terms.minimumQuantity.value,
    minimumMembers: terms.minimumMembers > 1 ? terms.minimumMembers : undefined,
    maximumQuantity: (knownPrice?.maximumQuantity ?? confirmation?.quantity)?.value,
    maximumUnitPrice: knownPrice?.maximumUnitPrice?.amount,
    packSize: terms.packSize,
    prepaymentShare: terms.prepayment?.share,
    waivedForGoodRecord: terms.prepayment?.waivedForGoodRecord,
  };
}

/** A correction also keeps the dates and papers. */
export function readWholePurchase(purchase: Purchase) {
  const evidence = findOffer(purchase)?.evidence;
  // A baseline is the price of buying alone. If it was entered without a paper of its own, it cites the offer's paper.
  const baseline = purchase.baselines.at(-1);
  const baselineWithOwnPaper = baseline?.evidence.sha256 === evidence?.sha256 ? undefined : baseline;
  return {
    ...readFigures(purchase),
    taxRate: purchase.terms.taxRate,
    salesTax: purchase.salesTax,
    isRejected: !purchase.award,
    evidence,
    comparisonEvidence: baselineWithOwnPaper?.evidence,
    comparedAt: baselineWithOwnPaper?.quotedAt,
    commitmentsCloseAt: purchase.terms.commitmentsCloseAt,
    prepaymentDueAt: purchase.terms.prepayment?.dueAt,
  };
}

/** The values with which the form begins. */
export type Earlier = Partial<ReturnType<typeof readWholePurchase>>;

const recordDocument = graphql(
  `
    query EarlierRecord($id: ID!) {
      recordedAction(id: $id) {
        kind
        title
        unit
        currency
        cluster {
          id
        }
        supplier {
          id
          name
          status
        }
        partyMember {
          id
        }
        amount {
          amount
        }
        costs {
          ...MoneyFields
        }
        priceAlone {
          amount
        }
        rows {
          quantity
          amount {
            amount
          }
        }
      }
    }
  `,
  [moneyFields],
);

/**
 * Reads a past purchase that was recorded afterwards. Its unit price is its amount divided by its quantity. A record of
 * mixed goods has no quantities, and so gives no price.
 */
function readRecord(record: ResultField<typeof recordDocument, 'recordedAction'>): Earlier {
  const { title: name, unit, rows, costs, currency } = record;
  const quantity = Decimal.sum(0, ...rows.map((row) => row.quantity ?? 0));
  const value = record.amount?.amount ?? Decimal.sum(0, ...rows.map((row) => row.amount?.amount ?? 0));
  const unitPrice = { amount: Decimal.div(value, quantity).toDecimalPlaces(4).toFixed(), currency };
  const hasFractions = rows.some((row) => !Number.isInteger(Number(row.quantity)));
  return {
    clusterId: record.cluster?.id,
    item: { name, specification: null, unit: unit ?? '', unitDecimals: hasFractions ? 3 : 0 },
    supplier: record.supplier,
    supplierMemberId: record.partyMember?.id,
    priceAlone: record.priceAlone?.amount,
    charges: costs ? [{ kind: 'FREIGHT', amount: costs }] : [],
    ...(quantity.gt(0) && { tiers: [{ from: '0', unitPrice }], maximumQuantity: quantity.toFixed() }),
  };
}

/** Returns the figures of a purchase or of a recorded one, without dates and papers. */
export async function loadFiguresToRepeat(visit: MemberVisit, id: string): Promise<Earlier | undefined> {
  if (isValidIdOf(id, 'recordedAction')) {
    const { recordedAction: record } = await visit.query(recordDocument, { id });
    return record?.kind === 'PURCHASE' ? readRecord(record) : undefined;
  }
  const purchase = isValidIdOf(id, 'bulkPurchase') && (await loadEarlierPurchase(visit, id));
  return purchase ? readFigures(purchase) : undefined;
}
