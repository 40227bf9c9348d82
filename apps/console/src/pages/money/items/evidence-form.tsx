import { Card, EvidenceField, Form, Notice } from '../../../components';
import type { ItemProps } from './item-forms';

/** For a payment that counts from a later day in the member's record, because it has no receipt. */
export function EvidenceForm({ visit: { t }, item, isWaiting }: ItemProps & { readonly isWaiting: boolean }) {
  if (isWaiting) return <Notice tone="wait">{t('money.evidence.waiting')}</Notice>;
  return (
    <Card title={t('money.evidence.add')} note={t('money.evidence.help')}>
      <Form
        mutation="addPaymentEvidence"
        values={{ itemId: item.id }}
        submit={t('money.evidence.submit')}
        done={t('money.evidence.done')}
      >
        <EvidenceField label={t('print.receiptTitle')} required />
      </Form>
    </Card>
  );
}
