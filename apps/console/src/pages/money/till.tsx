import { Field } from '../../components';
import { useVisit } from '../../visit';

/** The accounts in which a book keeps money: the bank account, the cash box, and mobile money. */
export const tills = ['BANK', 'CASH', 'MOBILE'] as const;

interface TillProps {
  readonly name: string;
  readonly label?: string;
  readonly value?: (typeof tills)[number];
}

/** The field that chooses a till. If a form has no such field, the API books its payment into the bank account. */
export function TillField({ name, label, value = 'BANK', ...attributes }: TillProps) {
  const { t } = useVisit();
  return (
    <Field
      name={name}
      label={label ?? t('money.till.label')}
      options={t.labels('money.till', tills)}
      value={value}
      {...attributes}
    />
  );
}
