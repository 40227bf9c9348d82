// The fields that all forms for a payment have.
import { mapValues } from 'es-toolkit';
import { Checkbox, Hidden, Input } from '../../../components';
import { useVisit } from '../../../visit';
import { agreedDate, dateWithoutEvidence, questionAboutDate } from './late-entry';
import { agreedPayment, moreThanOwed, questionAboutAmount } from './owed';
import { TillField, type tills } from '../till';
import { checkBefore } from '../../../forms/checks';

/**
 * The kind of party in the input of a payment. An item without a party, such as a cost that is owed to nobody, concerns
 * the association or the consortium itself: `BOOK`.
 */
export const getPartyKind = (party: { readonly __typename: string } | null): string =>
  party ? (party.__typename === 'Supplier' ? 'SUPPLIER' : 'MEMBER') : 'BOOK';

/** Cash has no reference, but the API requires one. */
export const noReference = '–';

checkBefore(
  'enterPayments',
  async (form, visit) => questionAboutAmount(form, visit.format) ?? (await questionAboutDate(visit, form)) ?? form,
);

interface PaymentFieldsProps {
  readonly currency: string;
  readonly amount?: string;
  /** The label of the amount, if the form has another amount too. */
  readonly label?: string;
  readonly through?: (typeof tills)[number];
  /** The names of the parties and what they owe, by their ids. A higher amount is saved only after a question. */
  readonly owed?: Readonly<Record<string, readonly [name: string, amount: string]>> | undefined;
}

export function PaymentFields({ currency, amount, label, through = 'BANK', owed }: PaymentFieldsProps) {
  const { t, format, refused } = useVisit();
  // An answer stays in the form while the other question is asked.
  const asks = (question: string) => refused?.reasons.some(({ code }) => code === question);
  const isAskedAboutAmount = asks(moreThanOwed) || refused?.form.has('agreed');
  const expected = amount ?? (owed && { by: 'payments.0.party.id', of: mapValues(owed, ([, open]) => open) });
  return (
    <>
      <Input
        name="payments.0.amount"
        label={label}
        hint={amount && t('money.partPaymentHelp')}
        currency={currency}
        value={amount}
        // One question about an amount is enough.
        expected={isAskedAboutAmount ? null : expected}
        size={14}
        required
      />
      {refused && isAskedAboutAmount && (
        <Checkbox name="agreed" value={agreedPayment(refused.form)}>
          {t('money.cash.confirmAmount')}
        </Checkbox>
      )}
      <Input name="payments.0.paidAt" day="start" value={format.now} required />
      <TillField name="payments.0.through" value={through} />
      <Input name="payments.0.reference" label={t('money.referenceIfAny')} size={24} />
      <Input name="payments.0.evidence" label={t('money.evidence.receipt')} />
      {refused && (asks(dateWithoutEvidence) || refused.form.has('agreedDate')) && (
        <Checkbox name="agreedDate" value={agreedDate(refused.form)}>
          {t('money.evidence.saveWithout')}
        </Checkbox>
      )}
      <Hidden
        values={{
          'else.payments.0.reference': noReference,
          owed: owed && JSON.stringify(owed),
        }}
      />
    </>
  );
}

/** The day on which a transfer, a write-off or a reversal counts in the books. */
export function AccountingDate() {
  const { t } = useVisit();
  return <Input name="datedAt" day="start" label={t('money.datedAt')} hint={t('money.datedAtHelp')} />;
}
