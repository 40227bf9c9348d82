// The day of a cost or a purchase, which may be recorded later.
import { Hidden, Input } from '../../components';
import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { useVisit } from '../../visit';

/**
 * A day that the person left alone is not sent. Today then means now, since its start would come before what was recorded
 * earlier today. A correction keeps the recorded time.
 */
export const leaveOutUnchangedDay: Check = (form, { format }) => {
  const unchanged = readText(form, 'recordedDay') || format.field(format.now);
  if (readText(form, 'occurredAt.start') === unchanged) form.delete('occurredAt.start');
  return form;
};

/** @param recordedAt the time of what is corrected */
export function DayField({ recordedAt }: { readonly recordedAt?: string | undefined }) {
  const { t, format } = useVisit();
  return (
    <>
      <Input name="occurredAt" day="start" label={t('common.date')} value={recordedAt ?? format.now} />
      <Hidden values={{ recordedDay: recordedAt && format.field(recordedAt) }} />
    </>
  );
}
