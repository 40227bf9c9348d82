// The fields of a budget, and of a motion to spend.
import { Input } from '../../components';
import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import type { Named } from '../../parts/pickers/parties';
import { useVisit } from '../../visit';
import type { MeetingCallData } from './call.query';

/** The form proposes that the bill of a motion is due after so many days. */
export const daysToPay = 30;

/** In the last 90 days of a year, a budget is usually for the next one. */
const lastQuarter = 90 * 86_400_000;

export function BudgetEnd({ name, of }: { readonly name: string; readonly of: MeetingCallData }) {
  const { t, format } = useVisit();
  const end = new Date(of.consortium?.years?.[0]?.endsAt ?? format.now);
  if (end.getTime() - Date.parse(format.now) < lastQuarter) end.setUTCFullYear(end.getUTCFullYear() + 1);
  const label = t('meeting.call.budgetUntil');
  const hint = t('meeting.call.budgetHelp');
  return <Input name={name} day="end" label={label} hint={hint} value={end.toISOString()} />;
}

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

/** The API takes a motion to spend without a purpose, as earlier releases did. The pages don't. */
export const requirePurposes: Check = (form) => {
  const isChosen = (row: string): boolean => row === 'motion.' || form.has(row);
  const empty = [...form.keys()].find(
    (name) => name.endsWith('.purpose') && isChosen(name.replace(/purpose$/, '')) && !readText(form, name).trim(),
  );
  return empty ? question('PURPOSE_NEEDED', '', {}, empty) : form;
};
