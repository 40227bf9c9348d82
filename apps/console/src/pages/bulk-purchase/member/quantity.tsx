// The fields of a member's answer. They stand outside the form in `answer.tsx`, and join it with `form={formId}`.
import { orThrow } from '@jointly/kernel';
import Decimal from 'decimal.js';
import type { Unclear } from '@jointly/console-contract';
import { Card, Field, Icon, Row, Stack, Alert } from '../../../components';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { findAnswerMutation, formId, getAnsweredQuantity } from './answer';
import { getFirstQuantity } from './saved-answer';
import type { MyPurchase, Parts } from './member.query';
import { listSpecialTerms } from '../terms-to-note';

/** What was typed last. It is in the form that was sent or, after a click on + or −, in the address. */
const getQuantityText = ({ form, address }: MemberVisit): string =>
  (form?.get('quantity.value') as string | null) ?? address.searchParams.get('quantity') ?? '';

/** The quantity that was typed, as the API takes it, or why it is unclear; undefined if nothing was typed. */
export function readQuantity(visit: MemberVisit): string | Unclear | undefined {
  const unit = visit.form?.get('quantity.unit') as string | null | undefined;
  const text = getQuantityText(visit);
  return text === '' ? undefined : visit.format.read(text, unit ? { unit } : {});
}

/** The largest of 1, 2, 5, 10, 20, 50 and so on that is not above `limit`. For example, 35 becomes 20. */
function roundDownToStep(limit: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, limit)));
  return [5, 2, 1].map((digit) => digit * power).find((step) => step <= limit) ?? 1;
}

/**
 * Returns the step by which the buttons − and + change the quantity. It is one package, if the goods come in packages.
 * Otherwise it is about a tenth of the quantity or, for an empty field, about the purchase's minimum quantity divided
 * by its minimum number of members.
 */
function chooseStep(value: number, { item, threshold, packSize }: MyPurchase): number {
  if (packSize !== null) return Number(packSize);
  if (value === 0) return roundDownToStep(Number(threshold.quantity.value) / threshold.members);
  const stepsByHalves = item.unitDecimals > 0 && value < 10;
  return stepsByHalves ? 0.5 : roundDownToStep(value / 10);
}

/**
 * The quantities to which − and + lead. Goods in packages step to the nearest whole packages: with packages of 100, the
 * quantity 350 leads to 300 and 400.
 */
function calculateNeighbours(value: number, step: number, { packSize }: MyPurchase) {
  if (packSize === null) return { lower: value - step, higher: value + step };
  const packs = new Decimal(value).div(step);
  return {
    lower: packs.ceil().minus(1).times(step).toNumber(),
    higher: packs.floor().plus(1).times(step).toNumber(),
  };
}

interface StepButtonProps {
  readonly id: 'less' | 'more';
  /** The quantity after the step. */
  readonly value: number;
  readonly step: number;
  readonly unit: string;
  /** Whether quantities are whole steps. */
  readonly isWhole: boolean;
  /** The quantity that was saved when the page was opened. */
  readonly first: string;
}

/**
 * The button − or +. It is a link to this page with another quantity, so that it works without a script. The `data-`
 * attributes let the page's script change the field directly.
 */
function StepButton({ id, value, step, unit, isWhole, first }: StepButtonProps) {
  const { t, format, firm } = useMemberVisit();
  const firmId = orThrow(firm, 'the firm of a member’s page').id;
  const parameters = new URLSearchParams({ quantity: format.typed(value.toFixed(6)), for: firmId, first });
  return (
    <a
      class="btn"
      id={id}
      href={`?${parameters}`}
      aria-label={t(id === 'less' ? 'purchase.answer.decrease' : 'purchase.answer.increase', {
        step: format.quantity({ value: `${step}`, unit }),
      })}
      data-count={id === 'less' ? -step : step}
      data-whole={isWhole || undefined}
    >
      <Icon name={id === 'less' ? 'less' : 'add'} />
    </a>
  );
}

/** The field for the quantity, with − and +, while the member can answer. */
export function Quantity(pageData: Parts) {
  const visit = useMemberVisit();
  const { purchase, quantity, problem } = pageData;
  const { t, format } = visit;
  const { unit } = purchase.item;
  const value = Number(quantity?.value ?? 0);
  const step = chooseStep(value, purchase);
  const { lower, higher } = calculateNeighbours(value, step, purchase);
  const first = getFirstQuantity(visit, getAnsweredQuantity(purchase)?.value);
  const specialTerms = listSpecialTerms(visit, purchase).join(' ');
  const stepProps = { step, unit, first, isWhole: purchase.packSize !== null };
  return (
    <>
      <Card
        id="live"
        title={<label for="quantity">{t('purchase.fields.quantity', { unit })}</label>}
        action={
          <div class="stepper wide">
            {value > step && <StepButton id="less" value={lower} {...stepProps} />}
            <input
              id="quantity"
              name="quantity.value"
              form={formId}
              // When the quantity changes, the script presses the hidden button `ask`, which loads the new price.
              data-now="ask"
              data-figure={quantity?.value}
              inputMode="decimal"
              autocomplete="off"
              value={quantity ? format.typed(quantity.value) : getQuantityText(visit)}
              required
            />
            <StepButton id="more" value={higher} {...stepProps} />
          </div>
        }
      >
        {specialTerms && <small>{specialTerms}</small>}
      </Card>
      <button id="ask" class="hide" name="ask" value="price" form={formId} formNoValidate>
        {t('purchase.answer.showPrice')}
      </button>
      <Alert>{problem}</Alert>
    </>
  );
}

/**
 * The optional fields of a request: how much the member would take for a better price, and its highest price. They
 * begin with the saved values, because a new request replaces the whole of the earlier one.
 */
export function Wishes({ purchase }: Parts) {
  const { t, format, form } = useMemberVisit();
  if (findAnswerMutation(purchase) !== 'registerDemand') return null;
  const { currency, item, part } = purchase;
  const readValue = (name: string, savedValue: string | undefined) => {
    const typedText = form?.get(name) as string | null | undefined;
    return typedText ?? (savedValue && format.typed(savedValue));
  };
  const wishes = [
    { name: 'flexibleMaximum.value', textKey: 'flexibleMaximum', saved: part?.demand?.flexibleMaximum?.value },
    { name: 'maximumUnitPrice.amount', textKey: 'maximumPrice', saved: part?.demand?.maximumUnitPrice?.amount },
  ] as const;
  const fields = wishes.map(({ name, textKey, saved: savedValue }) => ({
    name,
    textKey,
    value: readValue(name, savedValue),
  }));
  return (
    <details open={fields.some(({ value }) => value)}>
      <summary>{t('purchase.wishes.title')}</summary>
      <Stack>
        {fields.map(({ name, textKey, value }) => (
          <Field
            name={name}
            type="decimal"
            form={formId}
            label={t(`purchase.wishes.${textKey}`, { currency, unit: item.unit })}
            value={value}
          />
        ))}
        <Row>
          <button form={formId}>{t('purchase.wishes.submit')}</button>
        </Row>
      </Stack>
    </details>
  );
}
