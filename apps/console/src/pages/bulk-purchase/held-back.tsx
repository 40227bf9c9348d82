import Decimal from 'decimal.js';
import { useVisit } from '../../visit';
import type { StaffPurchase } from './staff.query';

/** The price to which a member has to agree, so that its order counts as soon as the threshold is reached. */
export const priceToAgree = ({ orderPrices }: StaffPurchase, enterpriseId: string | undefined) =>
  orderPrices?.find(({ enterprise }) => enterprise?.id === enterpriseId);

/** The members whose maximum prices are too low for a purchase of which enough is ordered. */
const membersHoldingBack = (purchase: StaffPurchase) =>
  purchase.participants.filter(({ enterprise }) => priceToAgree(purchase, enterprise?.id)?.holdsBack);

const highest = (amounts: readonly (string | undefined)[]): string =>
  Decimal.max(0, ...amounts.map((amount) => amount ?? 0)).toFixed();

/** Says that members' maximum prices keep a purchase from going ahead, whose they are, and what to do. */
export function HeldBack({ purchase }: { readonly purchase: StaffPurchase }) {
  const { t, format } = useVisit();
  const { phase, committed, currency, item } = purchase;
  const members = membersHoldingBack(purchase);
  if (!committed || members.length === 0 || (phase !== 'COMMITTING' && phase !== 'FAILED')) return null;
  const inWords = (amount: string): string =>
    `${format.price({ amount, currency })} ${t('common.currencyPerUnit', { currency, unit: item.unit })}`;
  const most = inWords(highest(members.map(({ commitment }) => commitment?.maximumLandedUnitPrice.amount)));
  const price = inWords(
    highest(members.map(({ enterprise }) => priceToAgree(purchase, enterprise?.id)?.unitPrice.amount)),
  );
  return (
    <section>
      <p class="alert">
        {t('purchase.heldBack.explanation', {
          members: committed.members,
          quantity: format.quantity(committed.quantity),
          tooLow: members.length,
          most,
        })}
      </p>
      <p>
        {phase === 'FAILED'
          ? t('purchase.heldBack.adviceAfterFailure', { price })
          : t('purchase.heldBack.adviceWhileOpen', { price })}
      </p>
      <p class="small">{members.map(({ enterprise }) => enterprise?.name ?? t('common.erasedName')).join(', ')}</p>
    </section>
  );
}
