// The fields of a budget, and of a motion to spend.
import { days, millisecondsBetween } from '@jointly/kernel';
import { Temporal } from 'temporal-polyfill';
import { Input } from '../../components';
import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import type { Named } from '../../parts/pickers/parties';
import { useVisit } from '../../visit';
import type { MeetingCallData } from './call.query';

/** For a motion to spend, the form proposes that the bill is due after this many days. */
export const daysToPay = 30;

/** In the last 90 days of a year, a new budget is usually meant for the next year. The value is in milliseconds. */
const lastQuarterMs = days(90);

/** Asks for the last day of a budget, and proposes the end of the consortium's year. */
export function BudgetEnd({ name, of: data }: { readonly name: string; readonly of: MeetingCallData }) {
  const { t, format } = useVisit();
  const endOfYear = data.consortium?.years?.[0]?.endsAt ?? format.now;
  const isYearAlmostOver = millisecondsBetween(format.now, endOfYear) < lastQuarterMs;
  const localEnd = Temporal.Instant.from(endOfYear).toZonedDateTimeISO(format.timeZone);
  const end = isYearAlmostOver ? localEnd.add({ years: 1 }) : localEnd;
  const label = t('meeting.call.budgetUntil');
  const hint = t('meeting.call.budgetHelp');
  return <Input name={name} day="end" label={label} hint={hint} value={end.toInstant().toString()} />;
}

/** Asks who gets the money: a listed supplier, or somebody whose name is typed. `row` is the prefix of the names. */
export function PayeeFields({ row, suppliers }: { readonly row: string; readonly suppliers: readonly Named[] }) {
  const { t } = useVisit();
  const hasSuppliers = suppliers.length > 0;
  return (
    <>
      {hasSuppliers && <Input name={`${row}supplierId`} label={t('meeting.call.payee')} options={suppliers} blank="" />}
      <Input name={`${row}payee`} label={t(hasSuppliers ? 'meeting.call.otherPayee' : 'meeting.call.payee')} />
    </>
  );
}

/** Refuses the form if a motion to spend has no purpose. The API itself does not require one. */
export const requirePurposes: Check = (form) => {
  // A row is the prefix of one motion's fields. A form for a single motion has the row `motion.`, which is always sent.
  // On an agenda, the form has a field with the row's own name only if the row's checkbox is ticked.
  const isChosen = (row: string): boolean => row === 'motion.' || form.has(row);
  const purposeFields = [...form.keys()].filter((name) => name.endsWith('.purpose'));
  for (const field of purposeFields) {
    const row = field.replace(/purpose$/, '');
    const isEmpty = readText(form, field).trim() === '';
    if (isChosen(row) && isEmpty) {
      // A refusal is built like a question that has no answer. It is shown beside the field.
      const noAnswer = '';
      const noTextValues = {};
      return question('PURPOSE_NEEDED', noAnswer, noTextValues, field);
    }
  }
  return form;
};
