// While a supplier's invoice or credit note (a "paper") of an order round waits for approval, the supplier's account
// does not have its number. So another joint action can take that number meanwhile, and the supplier would be owed the
// same invoice twice.
import { lookUpFurther, type Command, type Refusal, type StreamState } from '@jointly/kernel';
import type { AccountState } from '../../../accounts/state/account';
import { itemsOfDocument } from '../../../accounts/state/items';
import { refusal } from '../../../framework/refusals';
import { accountStream, bookOf, orderRoundStream } from '../../../framework/streams';
import type { Round, RoundState, SupplierInvoice } from '../state';

/**
 * Refuses a waiting paper if another joint action has its number. Purchases simply refuse any number that the account
 * has (`usedNumberRefusal`). Rounds can't, since one paper may cover several rounds, which each enter a part under the
 * same number. So only papers that were entered whole (`isWhole`) clash here.
 */
export function takenNumberRefusal(
  { roundId }: Round,
  { owed: { supplierId, number }, isWhole }: SupplierInvoice,
  { association }: Pick<Command, 'association'>,
  known: Readonly<Record<string, StreamState>>,
): Refusal | undefined {
  if (!isWhole) return undefined;
  const streams = { account: accountStream(association, supplierId, bookOf(roundId)) };
  const account = lookUpFurther<AccountState>(known, streams)['account']?.state;
  const items = account?.status === 'OPEN' ? itemsOfDocument(account.items, number) : [];
  const isTaken = items.some(({ action, left, undoes }) => {
    const isValidPaper = left !== 0 && !undoes;
    if (!action || action.id === roundId || !isValidPaper) return false;
    if (action.kind !== 'orderRound') return true;
    const other = lookUpFurther<RoundState>(known, { round: orderRoundStream(association, action.id) })['round']?.state;
    const papers = other && 'invoices' in other ? other.invoices : [];
    return papers.some((paper) => paper.isWhole && paper.owed.number === number);
  });
  return isTaken ? refusal('INVOICE_RECORDED') : undefined;
}
