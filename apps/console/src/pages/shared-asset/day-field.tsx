// The day of a cost or a purchase, which may be recorded later.
import { Input } from '../../components';
import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { useVisit } from '../../visit';

// Today means now. The start of the day would come before what was recorded earlier today.
export const readTodayAsNow: Check = (form, { format }) => {
  if (readText(form, 'occurredAt.start') === format.field(format.now)) form.delete('occurredAt.start');
  return form;
};

export function DayField() {
  const { t, format } = useVisit();
  return <Input name="occurredAt" day="start" label={t('common.date')} value={format.now} />;
}
