import { Notice } from '../../../components';
import { Waiting } from '../../../parts/tasks/due';
import { useVisit } from '../../../visit';
import type { OfPurchase, StaffPurchase } from './data';
import { validInvoices } from './invoices';

function chooseText(purchase: StaffPurchase) {
  const { phase, tender, dueSteps } = purchase;
  if (validInvoices(purchase).some(({ awaitsApproval }) => awaitsApproval)) return 'round.bill.invoiceWaits';
  const isOfficersTurn = dueSteps.some(({ persons }) => persons.length > 0);
  if (isOfficersTurn) return undefined;
  if (phase === 'OPEN' || phase === 'AWARDED' || phase === 'COMMITTING') return `purchase.waits.${phase}` as const;
  return phase === 'POOLED' && tender?.isSealed && tender.approvedBy ? 'purchase.waits.bids' : undefined;
}

/** Says what the purchase waits for: another officer's step, members' answers, suppliers' bids, or an approval. */
export function PurchaseWaiting({ purchase }: OfPurchase) {
  const { t } = useVisit();
  const text = chooseText(purchase);
  return (
    <>
      {text && <Notice tone="wait">{t(text)}</Notice>}
      <Waiting of={purchase} />
    </>
  );
}
