// Corrects the quantity that a member asked for or ordered.
// A member's request is its `demand`, and its order is its `commitment`. A member `isBound` if its order is binding.
import { maySend } from '../../../api/mutations';
import { Input, MenuLink, SignedPaperInput } from '../../../components';
import { RecordedFigure } from '../../../parts/corrections/compared-figures';
import { isCoordinator, useMemberVisit, type MemberVisit } from '../../../visit';
import { membersCanAnswer } from '../stage';
import {
  isBound,
  isHandOutWaiting,
  loadStaffData,
  type OfPurchase,
  type Participant,
  type StaffPurchase,
} from '../staff/data';
import { mendingPage } from './form-page';
import { mayCorrectOpenRequest, mayOpenRequestsAgain } from './request';

/**
 * Whether the viewer may correct the member's order. That is possible once it is decided whether the purchase has
 * reached its minimum, and until goods are handed out. Nobody corrects the order of their own firm.
 */
function mayCorrectOrder({ who }: MemberVisit, purchase: StaffPurchase, member: Participant): boolean {
  const { thresholdMet, phase, viewerActions, participants } = purchase;
  // A member `isTakenOut` if its quantity was corrected to zero. That correction can be corrected too.
  const hasOrder = isBound(member) || member.isTakenOut;
  const isMinimumDecided = thresholdMet !== null;
  const hasEndedEarly = phase === 'FAILED' || phase === 'CANCELLED';
  if (!hasOrder || !isMinimumDecided || hasEndedEarly) return false;
  // `viewerActions` lists a correction only while it is possible, so the viewer's role is told by another command.
  const isCoordinatorOrTreasurer = viewerActions.some(({ command }) => command === 'absorbExcessCost');
  const isOwnFirm = who.me?.enterprises.some(({ id }) => id === member.enterprise?.id);
  if (!isCoordinatorOrTreasurer || isOwnFirm) return false;
  return !isHandOutWaiting(purchase) && !participants.some(({ isHandedOut }) => isHandedOut);
}

/** The path below the purchase at which the viewer corrects this member's quantity. Undefined if there is none. */
export function findQuantityForm(visit: MemberVisit, purchase: StaffPurchase, member: Participant) {
  const { enterprise, demand, acceptedQuantity } = member;
  if (enterprise && mayCorrectOrder(visit, purchase, member)) return ['order', enterprise.id];
  if (acceptedQuantity && maySend(purchase, 'recordHandOut')) return ['hand-out'];
  if (enterprise && demand && mayOpenRequestsAgain(purchase)) return ['request', enterprise.id];
  const hasAnswered = isBound(member) || demand !== null;
  const mayEnterNewAnswer = hasAnswered && membersCanAnswer(purchase) && isCoordinator(visit);
  if (!enterprise || !mayEnterNewAnswer) return undefined;
  return [mayCorrectOpenRequest(purchase) ? 'request' : 'answers', enterprise.id];
}

export function CorrectQuantity({ purchase, member }: OfPurchase & { readonly member: Participant }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const path = findQuantityForm(visit, purchase, member);
  if (!path) return null;
  return <MenuLink href={linkTo('purchases', purchase.id, ...path)} label={t('mend.correct')} />;
}

/** Chooses the note on what the correction changes, which depends on how far the purchase has come. */
function chooseEffect({ confirmation, deliveries }: StaffPurchase) {
  const areGoodsOrdered = Boolean(confirmation);
  if (!areGoodsOrdered) return 'closed';
  return deliveries?.length ? 'delivered' : 'ordered';
}

export async function correctOrder(visit: MemberVisit, id: string, enterpriseId = '') {
  const { t, format } = visit;
  const purchase = (await loadStaffData(visit, id))?.purchase;
  const member = purchase?.participants.find(({ enterprise }) => enterprise?.id === enterpriseId);
  const orderedQuantity = member?.commitment?.quantity;
  if (!purchase || !member || !orderedQuantity) return undefined;
  if (!mayCorrectOrder(visit, purchase, member)) return undefined;
  const effect = chooseEffect(purchase);
  const texts = {
    title: t('purchase.correct.orderTitle', { name: format.name(member.enterprise) }),
    note: t(`purchase.correct.order.${effect}`),
  };
  const { unit } = orderedQuantity;
  const currentQuantity = member.isTakenOut ? { value: '0', unit } : orderedQuantity;
  return mendingPage(
    visit,
    purchase,
    { ...texts, mutation: 'correctCommitment', values: { enterpriseId } },
    <>
      <Input
        name="quantity"
        label={t('common.quantity')}
        hint={t('purchase.correct.zeroHint')}
        unit={unit}
        value={currentQuantity}
        expected={null}
      />
      <RecordedFigure path="quantity.value" of={currentQuantity} unit={unit} />
      <SignedPaperInput />
    </>,
  );
}
