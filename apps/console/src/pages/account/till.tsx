import { SelectField } from '../../forms';
import { useVisit } from '../../visit';

const tills = ['BANK', 'CASH', 'MOBILE'] as const;

/** Asks where the money of a payment is kept. Without it, the API books a payment into the bank. */
export function TillField({
  name,
  value = 'BANK',
}: {
  readonly name: string;
  readonly value?: (typeof tills)[number];
}) {
  const { t } = useVisit();
  return (
    <SelectField name={name} label={t('money.till.label')} options={t.labels('money.till', tills)} value={value} />
  );
}
