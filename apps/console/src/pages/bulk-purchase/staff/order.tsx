import { Card } from '../../../components';
import { keepsBooks, useMemberVisit, type MemberVisit } from '../../../visit';
import { joinWithCommas } from '../../../texts/join';
import { TextToCopy } from '../../../parts/members/text-to-copy';
import { Send } from '../../../parts/members/send';
import type { OfPurchase, StaffPurchase } from './data';

/** Shows the order as a text that an officer has to send to the supplier. The card is gone after the first delivery. */
export function Order({ purchase }: OfPurchase) {
  const visit = useMemberVisit();
  const { t, format, who } = visit;
  const { phase, title, award, book } = purchase;
  if (phase !== 'ORDERED' || !award || !keepsBooks(visit)) return null;
  const supplier = format.name(award.supplier);
  const text = t('purchase.order.message', {
    supplier,
    association: book?.title ?? who.association?.name ?? '',
    goods: describeGoods(visit, purchase),
  });
  return (
    <Card title={t('purchase.order.title', { supplier })} note={t('purchase.order.help')}>
      <TextToCopy label={t('purchase.order.textLabel')} text={text} />
      <Send to={award.supplier} text={text} subject={title} />
    </Card>
  );
}

/**
 * Returns the lines of the order. The first line has the goods, the quantity, and the price of the highest tier that
 * this quantity reaches. The other lines have the agreed charges, such as freight, and the days until delivery.
 */
function describeGoods({ t, format }: MemberVisit, { item, offers, award, confirmation }: StaffPurchase): string {
  const quantity = confirmation?.quantity;
  const offer = offers.find(({ id }) => id === award?.offerId);
  const price = offer?.tiers?.findLast(({ from }) => Number(from) <= Number(quantity?.value))?.unitPrice;
  const goods = joinWithCommas(
    item.name,
    quantity && format.quantity(quantity),
    price && format.perUnit(price, item.unit),
  );
  const charges = (offer?.charges ?? []).map(({ kind, amount }) => {
    const label = kind === 'FREIGHT' ? 'purchase.fields.freight' : 'tender.bid.otherCharges';
    return `${t(label, { currency: amount.currency })}: ${format.exact(amount)}`;
  });
  const days = offer?.deliveryDays;
  const lines = [goods, ...charges];
  if (days) lines.push(`${t('tender.bid.deliveryDays')}: ${format.number(days)}`);
  return lines.join('\n');
}
