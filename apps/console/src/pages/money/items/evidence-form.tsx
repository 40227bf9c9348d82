import { Card, Form, Input, Notice } from '../../../components';
import type { ItemProps } from './item-forms';
import { useVisit } from '../../../visit';

/**
 * Adds a receipt to a payment that was entered late. Without one, the payment counts from a later day in the member's
 * record of reliability.
 */
export function EvidenceForm({ item, isWaiting }: ItemProps & { readonly isWaiting: boolean }) {
  const { t } = useVisit();
  if (isWaiting) return <Notice tone="wait">{t('money.evidence.waiting')}</Notice>;
  return (
    <Card title={t('money.evidence.add')} note={t('money.evidence.help')}>
      <Form
        mutation="addPaymentEvidence"
        values={{ itemId: item.id }}
        submit={t('money.evidence.submit')}
        done={t('money.evidence.done')}
      >
        <Input name="evidence" label={t('print.receiptTitle')} />
      </Form>
    </Card>
  );
}
