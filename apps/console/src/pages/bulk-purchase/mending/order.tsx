// Corrects the quantity that a member asked for or ordered.
import { maySend } from '../../../api/mutations';
import { Input, SignedPaperInput } from '../../../components';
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
import { mayOpenRequestsAgain } from './request';

/** `viewerActions` has no command about a member. It lists `absorbExcessCost` for coordinators and treasurers. */
function mayCorrectOrder({ who }: MemberVisit, purchase: StaffPurchase, member: Participant): boolean {
  const { thresholdMet, phase, viewerActions, participants } = purchase;
  const hasOrder = isBound(member) || member.isTakenOut;
  const isFixed = hasOrder && thresholdMet !== null && phase !== 'FAILED' && phase !== 'CANCELLED';
  return (
    isFixed &&
    viewerActions.some(({ command }) => command === 'absorbExcessCost') &&
    !who.me?.enterprises.some(({ id }) => id === member.enterprise?.id) &&
    !isHandOutWaiting(purchase) &&
    !participants.some(({ isHandedOut }) => isHandedOut)
  );
}

/** The path below the purchase at which the viewer corrects this member's quantity. Undefined if there is none. */
export function findQuantityForm(visit: MemberVisit, purchase: StaffPurchase, member: Participant) {
  const { enterprise, demand, acceptedQuantity } = member;
  if (enterprise && mayCorrectOrder(visit, purchase, member)) return ['order', enterprise.id];
  if (acceptedQuantity && maySend(purchase, 'recordHandOut')) return ['hand-out'];
  if (enterprise && demand && mayOpenRequestsAgain(purchase)) return ['request', enterprise.id];
  const hasAnswered = isBound(member) || demand !== null;
  return hasAnswered && membersCanAnswer(purchase) && isCoordinator(visit) ? ['answers'] : undefined;
}

export function CorrectQuantity({ purchase, member }: OfPurchase & { readonly member: Participant }) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const path = findQuantityForm(visit, purchase, member);
  if (!path) return null;
  const label = `${t('mend.correct')}: ${format.name(member.enterprise)}`;
  return (
    <a href={linkTo('purchases', purchase.id, ...path)} aria-label={label}>
      {t('mend.correct')}
    </a>
  );
}

export async function correctOrder(visit: MemberVisit, id: string, enterpriseId = '') {
  const { t, format } = visit;
  const purchase = (await loadStaffData(visit, id))?.purchase;
  const member = purchase?.participants.find(({ enterprise }) => enterprise?.id === enterpriseId);
  const ordered = member?.commitment?.quantity;
  if (!purchase || !member || !ordered || !mayCorrectOrder(visit, purchase, member)) return undefined;
  const stage = !purchase.confirmation ? 'closed' : purchase.deliveries?.length ? 'delivered' : 'ordered';
  const words = {
    title: t('purchase.correct.orderTitle', { name: format.name(member.enterprise) }),
    note: t(`purchase.correct.order.${stage}`),
  };
  const { unit } = ordered;
  const present = member.isTakenOut ? { value: '0', unit } : ordered;
  return mendingPage(
    visit,
    purchase,
    { ...words, mutation: 'correctCommitment', values: { enterpriseId } },
    <>
      <Input
        name="quantity"
        label={t('common.quantity')}
        hint={t('purchase.correct.zeroHint')}
        unit={unit}
        value={present}
        expected={null}
      />
      <RecordedFigure path="quantity.value" of={present} unit={unit} />
      <SignedPaperInput />
    </>,
  );
}
