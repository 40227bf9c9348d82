// If a member's goods go back to the supplier, the supplier's credit note lowers that member's bill. The command that
// records, approves or voids the credit note bills this at once. If the order round has other unbilled changes, a
// treasurer checks those and bills them together with the return. A "paper" is a supplier's invoice or credit note.
import type { Command } from '@jointly/kernel';
import type { AccountState } from '../../../accounts/state/account';
import type { RoundEvent } from '../events';
import { getRoundArticles } from '../extras/articles';
import type { Articles } from '../price-list/price-list';
import { billingEvents, calculateAssociationCost, calculateBillDifferences } from '../rules/billing';
import { sumClaimed } from '../rules/deposit-claim';
import { figuresToAccept } from '../extras/figures';
import { withVoidedPaper, type Round } from '../state';
import { identifyBilling, lookUpBook } from './own-book';
import type { RoundLookups } from './round-command';

function withoutWaitingPaper(round: Round): Round {
  const paper = round.invoices.at(-1);
  return paper?.approval === 'AWAITED' ? withVoidedPaper(round, paper.owed.invoiceId) : round;
}

/** An entry of goods taken or empties returned names its recorder in `by` until it is billed. */
const hasUncheckedEntry = (entries: Round['empties']) =>
  entries?.some((lines) => lines.some(({ by }) => by !== undefined));

/**
 * Whether billing the round again would change nothing, and no count or price waits for a second person. `isUnbilled`
 * is also set by a paper that waits or was rejected. So the figures are compared with the last billing: the members'
 * bills, the cost that is left to the association (`borne`), and its claim for deposits.
 */
function isAsBilled(round: Round, articles: Articles, account: AccountState): boolean {
  const { billing, isUnbilled, receipt, handOuts, empties } = round;
  if (!billing) return false;
  if (!isUnbilled) return true;
  if (receipt?.isRecounted || [handOuts, empties].some(hasUncheckedEntry)) return false;
  const { borne, deposits } = calculateAssociationCost(round, articles, account);
  return (
    figuresToAccept(round, articles).length === 0 &&
    calculateBillDifferences(round, articles).length === 0 &&
    borne === billing.borne.minor &&
    sumClaimed(deposits) === sumClaimed(billing.deposits)
  );
}

/** Bills the round as it is `after` the command, unless other changes were unbilled `before` it. */
export function returnBillingEvents(
  command: Pick<Command, 'id' | 'now' | 'association'>,
  { before, after }: Record<'before' | 'after', Round>,
  known: RoundLookups,
): RoundEvent[] {
  const articles = getRoundArticles(before, known);
  const book = lookUpBook(command, before, known);
  if (!isAsBilled(withoutWaitingPaper(before), articles, book.account)) return [];
  return billingEvents(after, articles, book, identifyBilling(command, known));
}
