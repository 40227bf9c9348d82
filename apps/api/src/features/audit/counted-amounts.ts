// Finds the amounts in a history that an auditor can add up. Several events name the amount of one payment, so only one
// of them gets a `countedAmount`. `moneyMoved` is the change in the association's bank, cash and mobile money.
import type { DecidingStep } from '@jointly/audit';
import { sumBy } from 'es-toolkit';
import { isMoneyAccount, type AccountEvent } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { money, orThrow, type Money, type RecordedEvent } from '@jointly/kernel';
import { isBookkeeping } from '@jointly/read-models';
import { eventAt } from '../../core/queries/event-at';
import { findAmount } from './event-content';

/**
 * Matches the types of events that count: an item is entered or posted, or an invoice or a cost is recorded, stated or
 * voided. Other events with an amount only announce, approve or repeat one of these.
 */
const countedTypes = /^Item(Entered|Posted)$|(Invoice|Cost)(Recorded|Stated|Voided)$/;

/**
 * Returns the event's `countedAmount` and `moneyMoved`. Both are null if the event still lacks approval, or only
 * follows from another event ("bookkeeping").
 * @param steps the steps of the event's decision. One step OPENS it with a proposal, and another APPROVES it.
 */
export async function findCountedAmounts(event: RecordedEvent, steps: readonly DecidingStep[], models: ReadModels) {
  const approval = steps.find((step) => step.as === 'APPROVES');
  const wasProposed = steps.some((step) => step.as === 'OPENS' && !isBookkeeping(step.event));
  const lacksApproval = wasProposed && !approval;
  if (lacksApproval || isBookkeeping(event) || !countedTypes.test(event.type))
    return { countedAmount: null, moneyMoved: null };
  // The costs of a sale and of a joint run are corrected by entering them again, so only the change counts.
  const { difference, replaces } = event.data as { difference?: Money; replaces?: { cost?: Money } };
  const { minor, currency } = difference ?? orThrow(findAmount(event), 'the amount of an event that counts');
  const replacedCost = replaces?.cost?.minor ?? 0;
  const movedMinor = sumMoneyMoved(approval?.event ?? event);
  const sign = await findSign(event, models);
  return {
    countedAmount: money(sign * minor - replacedCost, currency),
    moneyMoved: movedMinor ? money(movedMinor, currency) : null,
  };
}

/** Returns -1 for an event that takes something back, and otherwise 1. The reversal of a reversal restores it. */
async function findSign({ type, data }: RecordedEvent, models: ReadModels): Promise<number> {
  const undoneItemId = data['undoes'] as string | undefined;
  if (!undoneItemId) return type.endsWith('Voided') ? -1 : 1;
  const [undoneMention] = await models.history.mentions('OPENS', [undoneItemId]);
  if (!undoneMention) return -1;
  const signOfUndone = await findSign(eventAt(undoneMention.sequence, models).event, models);
  return -signOfUndone;
}

/** What a posting added to the association's money, in minor units. */
function sumMoneyMoved(event: RecordedEvent): number {
  const { type, data } = event as RecordedEvent<AccountEvent>;
  if (type !== 'ItemPosted') return 0;
  const movedMinor = sumBy(data.lines, ({ account, minor }) => (isMoneyAccount(account) ? minor : 0));
  const isInAssociationsBook = !data.book;
  if (isInAssociationsBook) return movedMinor;
  // The posting is in a consortium's book. It moves the association's money only if its counterpart is in the
  // association's book, and then in the opposite direction.
  const isWithAssociation = data.counterpart && !data.counterpart.book;
  return isWithAssociation ? -movedMinor : 0;
}
