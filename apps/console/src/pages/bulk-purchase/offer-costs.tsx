import Decimal from 'decimal.js';
import type { Money } from '../../texts/formatter';
import type { MemberVisit } from '../../visit';
import type { StaffPurchase } from './staff.query';

/**
 * The valid offers with their suppliers, the cheapest in total first. `atHalf` and `atDouble` are the unit prices for
 * half of the quantity and for double the quantity.
 */
export const offersByCost = ({ offerComparison, offers }: StaffPurchase) =>
  (offerComparison?.offers ?? []).map((one) => {
    const { supplier, paper, evidence } = offers.find(({ id }) => id === one.offerId)!;
    // The signed offer is the `paper` if it came with a sealed bid, and the `evidence` otherwise.
    return { ...one, supplier: supplier?.name, paper: (paper ?? evidence).path };
  });

interface Parts {
  readonly visit: MemberVisit;
  readonly purchase: StaffPurchase;
}

/** Until the award is decided: what each offer costs in total and per unit, beside buying alone. */
export function OfferCosts({ visit, purchase }: Parts) {
  const { t, format } = visit;
  // Null for viewers who may not see how much all members want.
  const { offerComparison: compared, phase, currency, item } = purchase;
  const offers = offersByCost(purchase);
  if (!compared || offers.length === 0 || (phase !== 'TENDERING' && phase !== 'AWARDED')) return null;
  const alone = compared.alone && { total: compared.alone, unitPrice: compared.aloneUnitPrice, canBeOrdered: true };
  // What can't be ordered, because members want less than the smallest order, comes last.
  const rows = [
    ...offers.map(({ supplier, ...cost }) => ({ who: supplier ?? t('common.erasedName'), ...cost })),
    ...(alone ? [{ who: t('purchase.offerCosts.alone'), ...alone, atHalf: null, atDouble: null, paper: null }] : []),
  ].sort((a, b) => Number(b.canBeOrdered) - Number(a.canBeOrdered) || Number(a.total.amount) - Number(b.total.amount));
  return (
    <section>
      <h2>{t('purchase.offerCosts.title', { quantity: format.quantity(compared.quantity) })}</h2>
      {warningsOf({ visit, purchase }).map((warning) => (
        <p class="alert">{warning}</p>
      ))}
      <ul class="rows">
        {rows.map(({ who, total, unitPrice, atHalf, atDouble, canBeOrdered, paper }) => (
          <li>
            <span>
              {who}
              <small>
                {canBeOrdered
                  ? unitPrice &&
                    `${format.price(unitPrice)} ${t('common.currencyPerUnit', { currency, unit: item.unit })}`
                  : t('purchase.offerCosts.tooLittle')}
              </small>
              {atHalf && <small>{t('purchase.offerCosts.atHalf', { price: format.price(atHalf) })}</small>}
              {atDouble && <small>{t('purchase.offerCosts.atDouble', { price: format.price(atDouble) })}</small>}
              {paper && <a href={paper}>{t('approval.viewPaper')}</a>}
            </span>
            <b>{format.money(total)}</b>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Why the proposed offer may be the wrong one: another offer costs less, or buying alone does. */
function warningsOf({ visit: { t, format }, purchase }: Parts): string[] {
  const { offerComparison, award } = purchase;
  const offers = offersByCost(purchase);
  const chosenOffer = offers.find(({ offerId }) => offerId === award?.offerId);
  if (!chosenOffer) return [];
  const chosen = chosenOffer.supplier ?? t('common.erasedName');
  const [cheapest] = offers;
  const warnIfDearer = (alternative: Money | null | undefined, warning: (more: string) => string): string[] => {
    if (!alternative) return [];
    const extraCost = new Decimal(chosenOffer.total.amount).minus(alternative.amount);
    if (extraCost.lte(0)) return [];
    const { currency } = alternative;
    return [warning(`${format.whole({ amount: extraCost.toFixed(), currency }, 'ceil')} ${currency}`)];
  };
  return [
    ...warnIfDearer(cheapest!.canBeOrdered ? cheapest!.total : undefined, (more) =>
      t('purchase.offerCosts.dearerThan', { chosen, more, other: cheapest!.supplier ?? t('common.erasedName') }),
    ),
    ...warnIfDearer(offerComparison?.alone, (more) => t('purchase.offerCosts.dearerThanAlone', { chosen, more })),
  ];
}
