// Moves a request or an order that was entered for the wrong member.
import { Input, Notice, SignedPaperInput } from '../../../components';
import { formPage } from '../../../parts/page-content';
import { useMemberVisit, useVisit, type MemberVisit } from '../../../visit';
import {
  isBound,
  isHandOutWaiting,
  loadStaffData,
  type OfPurchase,
  type Participant,
  type StaffData,
  type StaffPurchase,
} from '../staff/data';
import { mendingPage } from './form-page';

type OfMember = OfPurchase & { readonly member: Participant };

/** `viewerActions` has no command about a member. It lists `absorbExcessCost` for coordinators and treasurers. */
export function mayPassOnGoods(purchase: StaffPurchase): boolean {
  const { phase, viewerActions } = purchase;
  return (
    phase !== 'FAILED' &&
    phase !== 'CANCELLED' &&
    viewerActions.some(({ command }) => command === 'absorbExcessCost') &&
    !isHandOutWaiting(purchase)
  );
}

export const mayMoveOrder = (purchase: StaffPurchase, member: Participant): boolean =>
  (isBound(member) || (member.demand !== null && purchase.thresholdMet === null)) && mayPassOnGoods(purchase);

export function MoveOrder({ purchase, member }: OfMember) {
  const { t, format, linkTo } = useMemberVisit();
  if (!member.enterprise || !mayMoveOrder(purchase, member)) return null;
  const label = `${t('purchase.move.link')} ${format.name(member.enterprise)}`;
  return (
    <a href={linkTo('purchases', purchase.id, 'move', member.enterprise.id)} aria-label={label}>
      {t('purchase.move.link')}
    </a>
  );
}

/** An order can go to a member that has only asked for goods, but a request can't. */
function listReceivers({ purchase, members }: StaffData, wrong: Participant) {
  const takesPart = (one: Participant) => isBound(one) || (!isBound(wrong) && one.demand !== null);
  const excluded = new Set(purchase.participants.filter(takesPart).map(({ enterprise }) => enterprise?.id));
  return members.filter(({ id }) => !excluded.has(id));
}

function OrderFields({ purchase: { confirmation, currency, item }, member }: OfMember) {
  const { t } = useVisit();
  if (!member.commitment || !isBound(member)) return null;
  const { quantity, maximumLandedUnitPrice } = member.commitment;
  return (
    <>
      {confirmation && (
        <Input
          name="quantity"
          label={t('common.quantity')}
          hint={t('purchase.move.partHint')}
          unit={item.unit}
          value={quantity}
          expected={null}
        />
      )}
      <Input
        name="maximumLandedUnitPrice"
        label={t('purchase.fields.maximumPrice', { currency, unit: item.unit })}
        hint={t('purchase.move.maximumHint')}
        currency={currency}
        value={maximumLandedUnitPrice}
        required
      />
    </>
  );
}

export async function moveOrder(visit: MemberVisit, id: string, fromEnterpriseId = '') {
  const { t, format, linkTo } = visit;
  const data = await loadStaffData(visit, id);
  const member = data?.purchase.participants.find(({ enterprise }) => enterprise?.id === fromEnterpriseId);
  if (!data || !member || !mayMoveOrder(data.purchase, member)) return undefined;
  const { purchase } = data;
  const title = t('purchase.move.title', { name: format.name(member.enterprise) });
  const receivers = listReceivers(data, member);
  if (receivers.length === 0)
    return formPage(
      { back: [linkTo('purchases', id), purchase.title], title },
      <Notice>{t('purchase.move.nobodyElse')}</Notice>,
    );
  const words = { title, note: t('purchase.move.note'), submit: t('purchase.move.submit') };
  const values = { fromEnterpriseId, termsVersion: purchase.termsVersion };
  return mendingPage(
    visit,
    purchase,
    { ...words, mutation: 'movePurchaseOrder', values },
    <>
      <Input name="enterpriseId" label={t('purchase.move.rightMember')} options={receivers} blank="–" required />
      <OrderFields purchase={purchase} member={member} />
      <SignedPaperInput />
    </>,
  );
}
