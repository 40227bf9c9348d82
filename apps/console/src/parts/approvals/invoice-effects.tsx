import { Checks } from '../../components';
import { useVisit, type Visit } from '../../visit';
import { isAboveZero } from '../money/amounts';
import { getNewValue, type Proposal } from './proposal';

function listEffects({ t, format }: Visit, { kind, purchase, changes }: Proposal): string[] {
  const readAmount = (field: string) => getNewValue(changes ?? [], field)[0]?.money;
  const excess = readAmount('aboveMaximum');
  const amount = excess && format.money(excess);
  const advice = t('approval.invoice.askForCredit');
  if (kind !== 'INVOICE' || !purchase) return amount ? [t('approval.invoice.borne', { amount }), advice] : [];
  const isCreditNote = Boolean(readAmount('creditedTotal'));
  const sentences = [t(isCreditNote ? 'purchase.cost.creditHelp' : 'approval.invoice.billed')];
  if (amount) sentences.push(t('approval.invoice.excess', { amount }));
  if (!isCreditNote && isAboveZero(readAmount('difference'))) sentences.push(advice);
  return sentences;
}

/** Says who pays for an invoice of a purchase, once the invoice or a corrected inspection is approved. */
export function InvoiceEffects({ of: proposal }: { readonly of: Proposal }) {
  const sentences = listEffects(useVisit(), proposal);
  return sentences.length > 0 && <Checks of={sentences.map((text) => ({ text }))} />;
}
