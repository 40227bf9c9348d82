import { Checks } from '../../components';
import { useVisit } from '../../visit';
import { isAboveZero } from '../money/amounts';
import { getNewValue, type Proposal } from './proposal';

/** Says who pays for an invoice of a purchase once it is approved. */
export function InvoiceEffects({ of: { kind, purchase, changes } }: { readonly of: Proposal }) {
  const { t, format } = useVisit();
  if (kind !== 'INVOICE' || !purchase || !changes) return null;
  const readAmount = (field: string) => getNewValue(changes, field)[0]?.money;
  const excess = readAmount('aboveMaximum');
  const isCreditNote = Boolean(readAmount('creditedTotal'));
  const sentences = [t(isCreditNote ? 'purchase.cost.creditHelp' : 'approval.invoice.billed')];
  if (excess) sentences.push(t('approval.invoice.excess', { amount: format.money(excess) }));
  if (!isCreditNote && isAboveZero(readAmount('difference'))) sentences.push(t('approval.invoice.askForCredit'));
  return <Checks of={sentences.map((text) => ({ text }))} />;
}
