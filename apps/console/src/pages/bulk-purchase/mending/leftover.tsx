// Shows the goods that are left over, and gives them to a member without an order.
import Decimal from 'decimal.js';
import { Input, Notice, SignedPaperInput, Stat } from '../../../components';
import { formPage } from '../../../parts/page-content';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { isBound, loadStaffData, type OfPurchase, type StaffData, type StaffPurchase } from '../staff/data';
import { mendingPage } from './form-page';
import { mayPassOnGoods } from './move';

/** The accepted goods that are no member's share. Undefined if there are none, or the viewer doesn't see every share. */
function findLeftover({ acceptedQuantity, committed, participants }: StaffPurchase) {
  const shares = participants.filter(isBound).flatMap((participant) => participant.acceptedQuantity?.value ?? []);
  if (!acceptedQuantity || !committed || shares.length !== committed.members) return undefined;
  const accepted = new Decimal(acceptedQuantity.value);
  const all = accepted.minus(Decimal.sum(0, ...shares));
  const unordered = Decimal.min(all, accepted.minus(committed.quantity.value));
  const inUnit = (value: Decimal) => ({ ...acceptedQuantity, value: value.toFixed() });
  return all.gt(0) ? { all: inUnit(all), unordered: unordered.gt(0) ? inUnit(unordered) : undefined } : undefined;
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
  return <Stat label={t('purchase.figures.leftOver')} value={format.quantity(leftover.all)} note={note} />;
}

/** Nobody gives goods to their own firm. */
function listReceivers({ who }: MemberVisit, { purchase, members }: StaffData) {
  const buyers = purchase.participants.filter(isBound).map(({ enterprise }) => enterprise);
  const excluded = new Set([...buyers, ...(who.me?.enterprises ?? [])].map((firm) => firm?.id));
  return members.filter(({ id }) => !excluded.has(id));
}

/** Goods that a member ordered and did not take move with that part of its order. */
function OrderedGoods({ purchase }: OfPurchase) {
  const { t, format, linkTo } = useMemberVisit();
  const tookLess = purchase.participants.filter(
    (participant) =>
      isBound(participant) &&
      Number(participant.acceptedQuantity?.value) < Number(participant.commitment?.quantity.value),
  );
  return tookLess.map(({ enterprise, isHandedOut }) =>
    enterprise && isHandedOut ? (
      <p>
        <a href={linkTo('purchases', purchase.id, 'move', enterprise.id)}>
          {t('purchase.leftover.ordered', { name: format.name(enterprise) })}
        </a>
      </p>
    ) : null,
  );
}

export async function giveLeftover(visit: MemberVisit, id: string) {
  const { t, linkTo } = visit;
  const data = await loadStaffData(visit, id);
  if (!data || !mayPassOnGoods(data.purchase)) return undefined;
  const { purchase } = data;
  const { currency, item, termsVersion } = purchase;
  const title = t('purchase.leftover.title');
  const receivers = listReceivers(visit, data);
  const unordered = findLeftover(purchase)?.unordered;
  if (!unordered || receivers.length === 0)
    return formPage(
      { back: [linkTo('purchases', id), purchase.title], title },
      <>
        <Notice>{t(receivers.length === 0 ? 'purchase.leftover.nobodyElse' : 'purchase.leftover.allOrdered')}</Notice>
        {receivers.length > 0 && <OrderedGoods purchase={purchase} />}
      </>,
    );
  const words = { title, note: t('purchase.leftover.note'), submit: t('purchase.leftover.submit') };
  return mendingPage(
    visit,
    purchase,
    { ...words, mutation: 'giveLeftoverGoods', values: { termsVersion } },
    <>
      <Input name="enterpriseId" label={t('common.member')} options={receivers} blank="–" required />
      <Input name="quantity" label={t('common.quantity')} unit={item.unit} value={unordered} expected={null} />
      <Input
        name="maximumLandedUnitPrice"
        label={t('purchase.fields.maximumPrice', { currency, unit: item.unit })}
        hint={t('purchase.leftover.maximumHint')}
        currency={currency}
      />
      <SignedPaperInput />
      <OrderedGoods purchase={purchase} />
    </>,
  );
}
