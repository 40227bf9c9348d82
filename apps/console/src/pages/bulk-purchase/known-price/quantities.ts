// Fills in the least and the largest quantity of a purchase if the coordinator has left them empty.
import Decimal from 'decimal.js';
import { graphql } from '../../../api/graphql';
import type { Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { refuse } from '../../../forms/refuse';
import { createFigureReader } from '../../../parts/records/live-form';
import type { MemberVisit } from '../../../visit';
import { toForm } from '../../../forms/requests';

const document = graphql(`
  query LimitsOfPurchase {
    association {
      rules {
        awardApprovals
        directAwardLimit {
          amount
        }
        sealedBidsAbove {
          amount
        }
        costLimit {
          amount
        }
      }
    }
  }
`);

/** Unless the rules set a lower limit, a purchase may cost this many times what one officer may spend alone. */
const usualTimesCostLimit = 10;

/** The most that a purchase may cost without a further approval or sealed bids. */
async function loadUsualCeiling({ query }: MemberVisit): Promise<Decimal> {
  const {
    awardApprovals = 1,
    directAwardLimit,
    sealedBidsAbove,
    costLimit,
  } = (await query(document)).association?.rules ?? {};
  const limits = [awardApprovals > 1 && directAwardLimit, sealedBidsAbove].flatMap((limit) =>
    limit && Number(limit.amount) > 0 ? [limit.amount] : [],
  );
  return Decimal.min(Decimal.mul(costLimit?.amount ?? 0, usualTimesCostLimit), ...limits);
}

/**
 * Returns a round quantity that costs no more than that ceiling. For example, a ceiling of 10,000.00 and a price of
 * 1.05 plus 7% tax allow 8,900 units, which is rounded down to 8,000.
 */
export async function findUsualMaximum(form: FormData, visit: MemberVisit): Promise<string | undefined> {
  const read = createFigureReader(visit);
  const price = read.money(readText(form, 'tiers.0.unitPrice.amount'), true)?.amount;
  if (!price || Number(price) <= 0) return undefined;
  const withTax = Decimal.sum(1, read.rate(readText(form, 'taxRate.percent')) ?? 0).times(price);
  const quantity = (await loadUsualCeiling(visit)).div(withTax).floor().toSignificantDigits(1, Decimal.ROUND_DOWN);
  return quantity.gt(0) ? quantity.toFixed() : undefined;
}

const isEmpty = (form: FormData, name: string): boolean => form.has(name) && readText(form, name).trim() === '';

/**
 * The least quantity is 1 by default. With freight, the coordinator has to state it: members are promised the price of
 * the smallest possible order, and a single unit would then bear all the freight.
 */
export const fillInQuantities: Check = async (form, visit) => {
  if (isEmpty(form, 'minimumQuantity.value')) {
    const hasFreight = Number(createFigureReader(visit).money(readText(form, 'charges.0.amount.amount'))?.amount) > 0;
    if (hasFreight) return refuse('FREIGHT_NEEDS_MINIMUM', 'minimumQuantity.value');
  }
  const filled = toForm([...form]);
  if (isEmpty(form, 'minimumQuantity.value')) filled.set('minimumQuantity.value', '1');
  const maximum = isEmpty(form, 'maximumQuantity.value') && (await findUsualMaximum(form, visit));
  if (maximum) filled.set('maximumQuantity.value', visit.format.typed(maximum));
  // The date of the price comparison is preset in the form, and means nothing if no shop price was typed.
  if (isEmpty(form, 'priceAlone.amount')) filled.delete('comparedAt.start');
  return filled;
};
