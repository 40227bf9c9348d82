// Moves a request or an order that was entered for the wrong member.
// A member's request is its `demand`, and its order is its `commitment`. A member `isBound` if its order is binding.
import { Input, MenuLink, Notice, SignedPaperInput } from '../../../components';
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
import { beforeTax } from '../../../parts/money/registered';

type OfMember = OfPurchase & { readonly member: Participant };

/**
 * Whether the viewer may move orders or give leftover goods to a member. Only coordinators and treasurers may.
 * `viewerActions` lists the commands for the viewer's role, but a move only while it is possible. So the role is
 * recognised by `absorbExcessCost`, which is listed for coordinators and treasurers.
 */
export function mayPassOnGoods(purchase: StaffPurchase): boolean {
  const { phase, viewerActions } = purchase;
  if (phase === 'FAILED' || phase === 'CANCELLED') return false;
  const isCoordinatorOrTreasurer = viewerActions.some(({ command }) => command === 'absorbExcessCost');
  return isCoordinatorOrTreasurer && !isHandOutWaiting(purchase);
}

export function mayMoveOrder(purchase: StaffPurchase, member: Participant): boolean {
  // A request can be moved only until it is decided whether the purchase has reached its minimum.
  const hasMovableRequest = member.demand !== null && purchase.thresholdMet === null;
  return (isBound(member) || hasMovableRequest) && mayPassOnGoods(purchase);
}

/** The link to the page that moves this member's request or order. */
export function MoveOrder({ purchase, member }: OfMember) {
  const { t, linkTo } = useMemberVisit();
  if (!member.enterprise || !mayMoveOrder(purchase, member)) return null;
  return (
    <MenuLink href={linkTo('purchases', purchase.id, 'move', member.enterprise.id)} label={t('purchase.move.link')} />
  );
}

/**
 * Lists the members to which the answer can be moved. An order can go to any member without a binding order. A request
 * can go only to a member that has neither an order nor a request.
 */
function listReceivers({ purchase, members }: StaffData, wrongMember: Participant) {
  const movesRequest = !isBound(wrongMember);
  const hasOwnAnswer = (member: Participant) => isBound(member) || (movesRequest && member.demand !== null);
  const excludedIds = new Set(purchase.participants.filter(hasOwnAnswer).map(({ enterprise }) => enterprise?.id));
  return members.filter(({ id }) => !excludedIds.has(id));
}

function OrderFields({ purchase: { confirmation, currency, item, salesTax }, member }: OfMember) {
  const visit = useVisit();
  const { t } = visit;
  if (!member.commitment || !isBound(member)) return null;
  const { quantity, maximumLandedUnitPrice } = member.commitment;
  const areGoodsOrdered = Boolean(confirmation);
  return (
    <>
      {areGoodsOrdered && (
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
        label={beforeTax(visit, { salesTax }, t('purchase.fields.maximumPrice', { currency, unit: item.unit }))}
        hint={t('purchase.move.maximumHint')}
        currency={currency}
        value={maximumLandedUnitPrice}
        required
      />
    </>
  );
}

/** The page on which an officer chooses the right member. */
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
  const texts = { title, note: t('purchase.move.note'), submit: t('purchase.move.submit') };
  const values = { fromEnterpriseId, termsVersion: purchase.termsVersion };
  return mendingPage(
    visit,
    purchase,
    { ...texts, mutation: 'movePurchaseOrder', values },
    <>
      <Input name="enterpriseId" label={t('purchase.move.rightMember')} options={receivers} blank="–" required />
      <OrderFields purchase={purchase} member={member} />
      <SignedPaperInput />
    </>,
  );
}
