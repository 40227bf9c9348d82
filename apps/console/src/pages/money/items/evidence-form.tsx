import { Card, Form, Input, MenuForm, Notice } from '../../../components';
import type { ItemProps } from './item-forms';
import { useVisit } from '../../../visit';

interface EvidenceFormProps extends ItemProps {
  readonly isWaiting: boolean;
  /** Whether it was entered so late that it counts from a later day in the member's record of reliability. */
  readonly isLate: boolean;
}

/** Adds a receipt to a payment that has none. Without one, the payment backs no saving. */
export function EvidenceForm({ item, isWaiting, isLate }: EvidenceFormProps) {
  const { t } = useVisit();
  if (isWaiting) return <Notice tone="wait">{t('money.evidence.waiting')}</Notice>;
  const form = {
    mutation: 'addPaymentEvidence',
    values: { itemId: item.id },
    submit: t('money.evidence.submit'),
    done: t('money.evidence.done'),
  } as const;
  const receipt = <Input name="evidence" label={t('print.receiptTitle')} />;
  if (!isLate)
    return (
      <MenuForm {...form} title={t('money.evidence.add')} note={t('money.evidence.backsSaving')}>
        {receipt}
      </MenuForm>
    );
  return (
    <Card title={t('money.evidence.add')} note={t('money.evidence.help')}>
      <Form {...form}>{receipt}</Form>
    </Card>
  );
}
