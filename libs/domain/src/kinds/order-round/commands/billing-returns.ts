// A return changes its member's bill in the step that records, approves or voids its credit note. If the round has
// other unbilled changes, a treasurer checks those and bills them together with the return.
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

const hasUncheckedEntry = (entries: Round['empties']) =>
  entries?.some((lines) => lines.some(({ by }) => by !== undefined));

/** A paper that waits or was rejected marks the round as unbilled too, so the figures are compared. */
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
