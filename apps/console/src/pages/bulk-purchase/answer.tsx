import Decimal from 'decimal.js';
import type { Unclear } from '@jointly/console-contract';
import { maySend } from '../../api/mutations';
import { MutationForm } from '../../forms';
import { useVisit, type MemberVisit } from '../../visit';
import type { MyPurchase, Parts } from './member.query';
import { TermsToNote } from './terms-to-note';

// A member's answer to a purchase: the field for the quantity, and the button that sends it. Both belong to one form,
// although they are apart on a phone.

const formId = 'answer';

/**
 * The mutation for the member's answer now: its demand at first, and its commitment after the award. Undefined while the
 * member can't answer.
 */
export const answerMutation = (purchase: MyPurchase) =>
  (['makeCommitment', 'registerDemand'] as const).find((one) => maySend(purchase, one));

/** The quantity that the member is committed to or, before that, the one that it asked for. */
export const answeredQuantity = ({ part }: MyPurchase) =>
  (part?.commitment?.status === 'BINDING' ? part.commitment : part?.demand)?.quantity;

/** Members who did not pay were left out, and the price rose. Only then can a member answer after the deadline. */
const isAskedAgain = ({ visit, purchase }: Parts): boolean =>
  answerMutation(purchase) === 'makeCommitment' && purchase.commitmentsCloseAt <= visit.format.now;

/** The member's order, unless the page offers another one in its place. */
function standingOrder(parts: Parts) {
  const { purchase, quantity } = parts;
  const order = purchase.part?.commitment;
  if (order?.status !== 'BINDING') return undefined;
  const isUnchanged = order.counts && order.quantity.value === quantity?.value && !isAskedAgain(parts);
  return isUnchanged || !answerMutation(purchase) ? order : undefined;
}

/** The most that the member pays for a unit: what it agreed to or, for a new order, what it would agree to. */
export const highestPrice = (parts: Parts) =>
  standingOrder(parts)?.maximumLandedUnitPrice ?? parts.quote?.highest.unitPrice;

/** Whether the member answered that it takes no part. It can still change its mind while members answer. */
export const isDeclined = ({ part }: MyPurchase): boolean => part?.response === 'DECLINED';

/** Whether the member ordered, and then took its order back without declining. */
const isTakenBack = (purchase: MyPurchase): boolean =>
  purchase.part?.commitment?.status === 'WITHDRAWN' && !isDeclined(purchase);

/** What was typed last. It is in the form that was sent or, after a click on + or −, in the address. */
const typedQuantity = ({ form, address }: MemberVisit): string =>
  (form?.get('quantity.value') as string | null) ?? address.searchParams.get('quantity') ?? '';

/** The quantity that was typed, as the API takes it, or why it is unclear; undefined if nothing was typed. */
export function quantityIn(visit: MemberVisit): string | Unclear | undefined {
  const unit = visit.form?.get('quantity.unit') as string | null | undefined;
  const text = typedQuantity(visit);
  return text === '' ? undefined : visit.format.read(text, unit ? { unit } : {});
}

/** The largest figure up to `most` that is 1, 2 or 5 with zeros. */
function roundFigure(most: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, most)));
  return [5, 2, 1].map((digit) => digit * power).find((step) => step <= most) ?? 1;
}

/**
 * How much − and + change: one package or, without packages, about a tenth. From an empty field, + goes to about what
 * each member has to take if the purchase just reaches its threshold.
 */
function stepOf(value: number, { item, threshold, packSize }: MyPurchase): number {
  if (packSize !== null) return Number(packSize);
  if (value === 0) return roundFigure(Number(threshold.quantity.value) / threshold.members);
  return item.unitDecimals > 0 && value < 10 ? 0.5 : roundFigure(value / 10);
}

interface StepButtonProps {
  readonly id: string;
  readonly sign: '−' | '+';
  /** The quantity after the step. */
  readonly value: number;
  readonly label: string;
}

/** A link to this page with another quantity, so that it also works without a script. */
function StepButton({ id, sign, value, label }: StepButtonProps) {
  const { format, firm } = useVisit() as MemberVisit;
  const parameters = new URLSearchParams({ quantity: format.typed(value.toFixed(6)), for: firm!.id });
  return (
    <a class="button" id={id} href={`?${parameters}`} aria-label={label}>
      {sign}
    </a>
  );
}

/** The field for the quantity, with − and +, while the member can answer. */
export function Quantity(parts: Parts) {
  const { visit, purchase, quantity, problem } = parts;
  const { t, format } = visit;
  const { unit } = purchase.item;
  const value = Number(quantity?.value ?? 0);
  const step = stepOf(value, purchase);
  // From a quantity that is no whole packages, the steps lead to the nearest ones that are.
  const packs = purchase.packSize === null ? undefined : new Decimal(value).div(step);
  const [lower = 0, higher = 0] = packs
    ? [packs.ceil().minus(1), packs.floor().plus(1)].map((count) => count.times(step).toNumber())
    : [value - step, value + step];
  const stepInWords = format.quantity({ value: `${step}`, unit });
  return (
    <section>
      <div class="take">
        <label for="quantity">{t('purchase.answer.quantityLabel')}</label>
        <span>
          {value > step && (
            <StepButton id="less" sign="−" value={lower} label={t('purchase.answer.decrease', { step: stepInWords })} />
          )}
          <span>
            <input
              id="quantity"
              name="quantity.value"
              form={formId}
              // The script presses the button `ask` once the quantity was changed.
              data-now="ask"
              inputMode="decimal"
              autocomplete="off"
              size={5}
              value={quantity ? format.typed(quantity.value) : typedQuantity(visit)}
              required
            />{' '}
            {unit}
          </span>
          <StepButton id="more" sign="+" value={higher} label={t('purchase.answer.increase', { step: stepInWords })} />
        </span>
        <button id="ask" class="hide" name="ask" value="price" form={formId}>
          {t('purchase.answer.showPrice')}
        </button>
      </div>
      <TermsToNote purchase={purchase} />
      {problem && (
        <p class="alert" role="alert">
          {problem}
        </p>
      )}
    </section>
  );
}

/** The one button of the page. It says how much is bought, for which firm, and until when this can be changed. */
export function AnswerForm(parts: Parts) {
  const { visit, firm, purchase, quantity, quote } = parts;
  const { t, format } = visit;
  const mutation = answerMutation(purchase);
  if (!mutation) return null;
  const isCommitment = mutation === 'makeCommitment';
  const isBound = purchase.part?.commitment?.status === 'BINDING';
  const isUnchanged = quantity && answeredQuantity(purchase)?.value === quantity.value;
  const isAnswered = isCommitment ? standingOrder(parts) !== undefined : isUnchanged;
  // A new demand replaces the whole of the earlier one, and the form does not show this price.
  const wished = isCommitment ? undefined : purchase.part?.demand?.maximumUnitPrice;
  const until = format.lastDay(isCommitment ? purchase.commitmentsCloseAt : purchase.demandClosesAt);
  // The member agrees to pay this price at most.
  const price = isCommitment && quote ? quote.highest.unitPrice : undefined;
  const amount = quantity && format.quantity(quantity);
  return (
    <MutationForm
      mutation={mutation}
      id={formId}
      class="foot"
      values={{
        purchaseId: purchase.id,
        enterpriseId: firm.id,
        termsVersion: purchase.termsVersion,
        'quantity.unit': purchase.item.unit,
        // The quantity that the button names. If the field contains another one by then, the form is refused.
        'said.quantity.value': price && quantity && format.typed(quantity.value),
        'maximumLandedUnitPrice.amount': price && format.typed(price.amount),
        'maximumLandedUnitPrice.currency': price?.currency,
        'maximumUnitPrice.amount': wished ? format.typed(wished.amount) : undefined,
        'maximumUnitPrice.currency': wished?.currency,
      }}
    >
      <p>
        {isDeclined(purchase) && <b>{t('purchase.answer.declined')} </b>}
        {isCommitment && isTakenBack(purchase) && <b>{t('purchase.myOrder.withdrawn')} </b>}
        {isAnswered && (
          <b>
            {t(isCommitment ? 'purchase.answer.currentOrder' : 'purchase.answer.currentDemand', {
              amount: amount!,
            })}{' '}
          </b>
        )}
        {isAskedAgain(parts)
          ? t('purchase.prepayment.priceRose')
          : t.rich(isCommitment ? 'purchase.answer.changeUntilConfirmed' : 'purchase.answer.changeUntilClosed', {
              day: until,
              b: (content) => <b>{content}</b>,
            })}
      </p>
      {isAnswered ? (
        // With a script, the price is shown as soon as the quantity is changed, so no button is needed.
        <noscript>
          <PriceButton />
        </noscript>
      ) : isCommitment && !price ? (
        <PriceButton />
      ) : (
        <button class="do">
          {isCommitment
            ? t(isBound ? 'purchase.answer.submitChange' : 'purchase.answer.submitOrder', {
                amount: amount!,
                firm: firm.name,
              })
            : t('purchase.answer.submitDemand', { firm: firm.name })}
        </button>
      )}
    </MutationForm>
  );
}

/** Shows the price of the quantity in the field. A form that is sent with the button `ask` changes nothing. */
const PriceButton = () => (
  <button name="ask" value="price">
    {useVisit().t('purchase.answer.showPrice')}
  </button>
);
