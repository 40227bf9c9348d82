// The form field for the day of a cost or a purchase. People may record these some days after they happened.
import { Hidden, Input } from '../../components';
import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { useVisit } from '../../visit';

/**
 * Removes the day from the form if the person did not change it. A new entry then gets the present time, and a
 * correction keeps its recorded time. Otherwise the start of the day would be sent, which lies before other entries of
 * that day.
 */
export const leaveOutUnchangedDay: Check = (form, { format }) => {
  const presetDay = readText(form, 'recordedDay') || format.field(format.now);
  if (readText(form, 'occurredAt.start') === presetDay) form.delete('occurredAt.start');
  return form;
};

/** `recordedAt` is the time of the entry that is corrected. It is absent for a new entry. */
export function DayField({ recordedAt }: { readonly recordedAt?: string | undefined }) {
  const { t, format } = useVisit();
  return (
    <>
      <Input name="occurredAt" day="start" label={t('common.date')} value={recordedAt ?? format.now} />
      <Hidden values={{ recordedDay: recordedAt && format.field(recordedAt) }} />
    </>
  );
}
