// The form of a member's answer to a purchase, with its button. Its fields are in `quantity.tsx`.
// A member answers twice. First it requests a quantity, which is its "demand". After a supplier is chosen, it places a
// binding order, which is its "commitment".
// `Parts` holds the data of the member's page. `purchase.part` is this member's share in the purchase.
import { orThrow } from '@jointly/kernel';
import type { ComponentChildren } from 'preact';
import { maySend } from '../../../api/mutations';
import { Button, MutationForm, Notice, Hidden, Unmerged, useLook, type WithChildren } from '../../../components';
import { useVisit, useMemberVisit, type MemberVisit } from '../../../visit';
import type { MyPurchase, Parts } from './member.query';
import type { Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { PlannedQuantity } from '../planned-quantity';
import { SavedAnswer } from './saved-answer';

export const formId = 'answer';

/**
 * The mutation for the member's answer now: its demand at first, and its commitment after the award. Undefined while the
 * member can't answer.
 */
export const findAnswerMutation = (purchase: MyPurchase) =>
  (['makeCommitment', 'registerDemand'] as const).find((mutation) => maySend(purchase, mutation));

/** The quantity that the member is committed to or, before that, the one that it asked for. */
export function getAnsweredQuantity({ part }: MyPurchase) {
  if (part?.commitment?.status === 'BINDING') return part.commitment.quantity;
  return part?.demand?.quantity;
}

/**
 * Whether the member is asked to order after the deadline. This happens only if members who did not pay were left out,
 * and the price rose.
 */
function isAskedAgain(visit: MemberVisit, { purchase }: Parts): boolean {
  const mayOrder = findAnswerMutation(purchase) === 'makeCommitment';
  const isPastDeadline = purchase.commitmentsCloseAt <= visit.format.now;
  return mayOrder && isPastDeadline;
}

/**
 * Returns the member's binding order, or undefined if the page offers a new order in its place. The page does so if the
 * member typed another quantity, if the price has risen above the order's maximum (the order no longer `counts`), or if
 * the member is asked again.
 */
function findStandingOrder(visit: MemberVisit, pageData: Parts) {
  const { purchase, quantity } = pageData;
  const order = purchase.part?.commitment;
  if (order?.status !== 'BINDING') return undefined;
  const mayAnswer = findAnswerMutation(purchase) !== undefined;
  if (!mayAnswer) return order;
  const isPriceAboveMaximum = !order.counts;
  const showsOtherQuantity = order.quantity.value !== quantity?.value;
  const needsNewOrder = isPriceAboveMaximum || showsOtherQuantity || isAskedAgain(visit, pageData);
  return needsNewOrder ? undefined : order;
}

/** The most that the member pays for a unit: what it agreed to or, for a new order, what it would agree to. */
export const getHighestPrice = (visit: MemberVisit, pageData: Parts) =>
  findStandingOrder(visit, pageData)?.maximumLandedUnitPrice ?? pageData.quote?.highest.unitPrice;

/** Whether the member answered that it takes no part. It can still change its mind while members answer. */
export const isDeclined = ({ part }: MyPurchase): boolean => part?.response === 'DECLINED';

/** Whether the member ordered, and then took its order back without declining. */
const isTakenBack = (purchase: MyPurchase): boolean =>
  purchase.part?.commitment?.status === 'WITHDRAWN' && !isDeclined(purchase);

/** Whether the page shows the answer that is saved, so that there is nothing to send. */
export function isAnswered(visit: MemberVisit, pageData: Parts): boolean {
  const { purchase, quantity } = pageData;
  if (findAnswerMutation(purchase) === 'makeCommitment') return findStandingOrder(visit, pageData) !== undefined;
  if (quantity === undefined || isOutdated(purchase)) return false;
  return getAnsweredQuantity(purchase)?.value === quantity.value;
}

/**
 * Whether the member's request was made under terms that have since become worse for members. Such a request does not
 * count. `answersCountFrom` is the oldest version of the terms under which requests count.
 */
function isOutdated({ part, answersCountFrom }: MyPurchase): boolean {
  const answeredVersion = part?.demand?.termsVersion;
  return typeof answeredVersion === 'number' && answeredVersion < answersCountFrom;
}

/**
 * Refuses an order if the typed quantity differs from the quantity that the button named. The hidden field
 * `said.quantity.value` holds the button's quantity.
 */
export const requireShownQuantity: Check = (form, { format }) => {
  if (!form.has('said.quantity.value')) return form;
  const read = (name: string) => format.read(readText(form, name), { unit: readText(form, 'quantity.unit') });
  const typedQuantity = read('quantity.value');
  // An object is the reason why the typed text is no quantity.
  if (typeof typedQuantity === 'object') return typedQuantity;
  const buttonQuantity = read('said.quantity.value');
  if (typedQuantity === buttonQuantity) return form;
  // The page has its own text for this code.
  return { code: 'CHANGED_SINCE', message: '' };
};

export function buildHiddenValues({ format }: MemberVisit, { purchase, quantity, quote }: Parts) {
  const { termsVersion, item, currency } = purchase;
  const commonValues = { termsVersion, 'quantity.unit': item.unit };
  if (findAnswerMutation(purchase) === 'registerDemand')
    return { ...commonValues, 'flexibleMaximum.unit': item.unit, 'maximumUnitPrice.currency': currency };
  // The member agrees to pay this price at most.
  const price = quote?.highest.unitPrice;
  return {
    ...commonValues,
    'said.quantity.value': price && quantity && format.typed(quantity.value),
    'maximumLandedUnitPrice.amount': price && format.typed(price.amount),
    'maximumLandedUnitPrice.currency': price?.currency,
  };
}

/** Shows the saved answer, or else the button that sends an answer. The children stand above the button. */
export function AnswerForm({ children, ...pageData }: Parts & WithChildren) {
  const visit = useMemberVisit();
  const { purchase, quantity } = pageData;
  const { t, format } = visit;
  const mutation = findAnswerMutation(purchase);
  if (!mutation) return null;
  const isOrder = mutation === 'makeCommitment';
  const form = { mutation, id: formId, values: { purchaseId: purchase.id, enterpriseId: pageData.firm.id } };
  const deadlineNote = describeDeadline(visit, pageData);
  const hiddenFields = (
    <>
      <Unmerged>
        <Hidden values={buildHiddenValues(visit, pageData)} />
        {/* With this, the server asks for a confirmation if the quantity is implausibly large. */}
        <PlannedQuantity label={t('common.quantity')} purchase={purchase} member={purchase.part} />
      </Unmerged>
      <SavedAnswer purchase={purchase} quantity={getAnsweredQuantity(purchase)?.value} hasWishes={!isOrder} />
    </>
  );
  if (isAnswered(visit, pageData))
    return (
      <MutationForm {...form}>
        <Notice
          tone="good"
          title={t(isOrder ? 'purchase.answer.currentOrder' : 'purchase.answer.currentDemand', {
            amount: format.quantity(orThrow(quantity, 'the quantity of the saved answer')),
          })}
        >
          {deadlineNote}
        </Notice>
        {hiddenFields}
        <PriceButton />
      </MutationForm>
    );
  return (
    <MutationForm {...form} class="checkout">
      <small>
        {isDeclined(purchase) && <b>{t('purchase.answer.declined')} </b>}
        {!isOrder && isOutdated(purchase) && <b>{t('purchase.answer.termsChanged')} </b>}
        {isOrder && isTakenBack(purchase) && <b>{t('purchase.myOrder.withdrawn')} </b>}
        {(!isOrder || isAskedAgain(visit, pageData)) && deadlineNote}
      </small>
      {children}
      {hiddenFields}
      <SendButton {...pageData} />
    </MutationForm>
  );
}

/** Says until when the member can change its answer, or why it is asked again after the deadline. */
function describeDeadline(visit: MemberVisit, pageData: Parts): ComponentChildren {
  const { t, format } = visit;
  const { purchase } = pageData;
  if (isAskedAgain(visit, pageData)) return t('purchase.prepayment.priceRose');
  const isOrder = findAnswerMutation(purchase) === 'makeCommitment';
  return t.rich(isOrder ? 'purchase.answer.changeUntilConfirmed' : 'purchase.answer.changeUntilClosed', {
    day: format.lastDay(isOrder ? purchase.commitmentsCloseAt : purchase.demandClosesAt),
    b: (content) => <b>{content}</b>,
  }) as ComponentChildren;
}

/** Names the firm and, for an order, the quantity. Nobody can order before the price is shown. */
function SendButton({ firm, purchase, quantity, quote }: Parts) {
  const { t, format } = useVisit();
  if (findAnswerMutation(purchase) === 'registerDemand')
    return <Button look="primary">{t('purchase.answer.submitDemand', { firm: firm.name })}</Button>;
  if (!quote || !quantity)
    return (
      <>
        <PriceButton />
        <WaitingButton />
      </>
    );
  const hasOrdered = purchase.part?.commitment?.status === 'BINDING';
  const text = hasOrdered ? 'purchase.answer.submitChange' : 'purchase.answer.submitOrder';
  return <Button look="primary">{t(text, { amount: format.quantity(quantity), firm: firm.name })}</Button>;
}

/** Holds the place of the order button until a quantity is typed, in browsers that run the scripts. */
const WaitingButton = () => (
  <button type="button" class={`${useLook('primary') ?? ''} with-script`} disabled>
    {useVisit().t('purchase.answer.enterQuantity')}
  </button>
);

/** Shows the price of the quantity in the field, and saves nothing. A script does so while the member types. */
const PriceButton = () => (
  <button name="ask" value="price" class="without-script">
    {useVisit().t('purchase.answer.showPrice')}
  </button>
);
