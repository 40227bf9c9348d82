// Shows the goods that are left over, and gives them to a member without an order.
// A member's order is its `commitment`, and `committed` sums up all orders. A member `isBound` if its order is binding.
import Decimal from 'decimal.js';
import { Input, Notice, SignedPaperInput, Stat } from '../../../components';
import { formPage } from '../../../parts/page-content';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { isBound, loadStaffData, type OfPurchase, type StaffData, type StaffPurchase } from '../staff/data';
import { mendingPage } from './form-page';
import { mayPassOnGoods } from './move';
import { validInvoices } from '../staff/invoices';
import { beforeTax } from '../../../parts/money/registered';

/**
 * The accepted goods that are no member's share (`total`), and the part of them that nobody ordered (`unordered`).
 * If 110 kg were accepted, members ordered 100 kg and took 95 kg, then `total` is 15 kg and `unordered` is 10 kg.
 * The result is undefined if nothing is left over, or if the viewer doesn't see every share.
 */
function findLeftover(purchase: StaffPurchase) {
  const { acceptedQuantity, committed, participants } = purchase;
  const shares = participants.filter(isBound).flatMap((participant) => participant.acceptedQuantity?.value ?? []);
  if (!acceptedQuantity || !committed) return undefined;
  const seesEveryShare = shares.length === committed.members;
  if (!seesEveryShare) return undefined;
  const acceptedTotal = new Decimal(acceptedQuantity.value);
  // A return to the supplier that names no member came out of the leftover.
  const sentBack = validInvoices(purchase)
    .flatMap(({ returned }) => returned ?? [])
    .flatMap(({ enterprise, quantity }) => (enterprise ? [] : quantity.value));
  const total = acceptedTotal.minus(Decimal.sum(0, ...shares, ...sentBack));
  if (!total.gt(0)) return undefined;
  const unorderedQuantity = Decimal.min(total, acceptedTotal.minus(committed.quantity.value));
  const toQuantity = (value: Decimal) => ({ ...acceptedQuantity, value: value.toFixed() });
  return { total: toQuantity(total), unordered: unorderedQuantity.gt(0) ? toQuantity(unorderedQuantity) : undefined };
}

export function LeftOver({ purchase }: OfPurchase) {
  const { t, format, linkTo } = useMemberVisit();
  const leftover = findLeftover(purchase);
  if (!leftover) return null;
  const note = (
    <>
      {t('purchase.figures.leftOverNote')}{' '}
      {mayPassOnGoods(purchase) && (
        <a href={linkTo('purchases', purchase.id, 'leftover')}>{t('purchase.leftover.link')}</a>
      )}
    </>
  );
  return <Stat label={t('purchase.figures.leftOver')} value={format.quantity(leftover.total)} note={note} />;
}

/** The members that can get the goods: those without an order, except the viewer's own firms. */
function listReceivers({ who }: MemberVisit, { purchase, members }: StaffData) {
  const buyers = purchase.participants.filter(isBound).map(({ enterprise }) => enterprise);
  const excludedIds = new Set([...buyers, ...(who.me?.enterprises ?? [])].map((firm) => firm?.id));
  return members.filter(({ id }) => !excludedIds.has(id));
}

/**
 * Shows a link for each member that took less than it ordered. Goods that were ordered can't be given away on this
 * page. They go to another member by moving the order, and the link leads to that form.
 */
function OrderedGoods({ purchase }: OfPurchase) {
  const { t, format, linkTo } = useMemberVisit();
  const membersWhoTookLess = purchase.participants.filter(
    (participant) =>
      isBound(participant) &&
      Number(participant.acceptedQuantity?.value) < Number(participant.commitment?.quantity.value),
  );
  return membersWhoTookLess.map(({ enterprise, isHandedOut }) =>
    enterprise && isHandedOut ? (
      <p>
        <a href={linkTo('purchases', purchase.id, 'move', enterprise.id)}>
          {t('purchase.leftover.ordered', { name: format.name(enterprise) })}
        </a>
      </p>
    ) : null,
  );
}

/** The page that gives unordered goods to a member. Without such goods or a member to get them, it says so. */
export async function giveLeftover(visit: MemberVisit, id: string) {
  const { t, linkTo } = visit;
  const data = await loadStaffData(visit, id);
  if (!data || !mayPassOnGoods(data.purchase)) return undefined;
  const { purchase } = data;
  const { currency, item, termsVersion } = purchase;
  const title = t('purchase.leftover.title');
  const receivers = listReceivers(visit, data);
  const unorderedQuantity = findLeftover(purchase)?.unordered;
  if (!unorderedQuantity || receivers.length === 0)
    return formPage(
      { back: [linkTo('purchases', id), purchase.title], title },
      <>
        <Notice>{t(receivers.length === 0 ? 'purchase.leftover.nobodyElse' : 'purchase.leftover.allOrdered')}</Notice>
        {receivers.length > 0 && <OrderedGoods purchase={purchase} />}
      </>,
    );
  const texts = { title, note: t('purchase.leftover.note'), submit: t('purchase.leftover.submit') };
  return mendingPage(
    visit,
    purchase,
    { ...texts, mutation: 'giveLeftoverGoods', values: { termsVersion } },
    <>
      <Input name="enterpriseId" label={t('common.member')} options={receivers} blank="–" required />
      <Input name="quantity" label={t('common.quantity')} unit={item.unit} value={unorderedQuantity} expected={null} />
      <Input
        name="maximumLandedUnitPrice"
        label={beforeTax(visit, purchase, t('purchase.fields.maximumPrice', { currency, unit: item.unit }))}
        hint={t('purchase.leftover.maximumHint')}
        currency={currency}
      />
      <SignedPaperInput />
      <OrderedGoods purchase={purchase} />
    </>,
  );
}
