import { Input } from '../../components';
import { useVisit } from '../../visit';

/**
 * The day of a cost. `hint` names the day that applies if the field is left empty. Without such a day, the field is
 * required.
 */
export function CostDay({ hint }: { readonly hint: string | false }) {
  const { t, format } = useVisit();
  const details = hint ? { hint } : { required: true, value: format.now };
  return <Input name="incurredAt" day="start" label={t('common.date')} {...details} />;
}
