// The amounts of a history that can be added up. Several events name the amount of one payment, and only one counts.
import { sumBy } from 'es-toolkit';
import type { AccountEvent } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { money, orThrow, type Money, type RecordedEvent } from '@jointly/kernel';
import { isBookkeeping } from '@jointly/read-models';
import { eventAt } from '../../core/queries/event-at';
import type { Step } from './decisions';
import { findAmount } from './event-content';

/**
 * Matches the types of events that count: an item is entered or posted, or an invoice or a cost is recorded, stated or
 * voided. Other events with an amount only announce, approve or repeat one of these.
 */
const countedTypes = /^Item(Entered|Posted)$|(Invoice|Cost)(Recorded|Stated|Voided)$/;

const moneyAccounts = ['bank', 'cash', 'mobile'];

/** @param steps the steps of the decision that the event is part of */
export async function findCountedAmounts(event: RecordedEvent, steps: readonly Step[], models: ReadModels) {
  const approval = steps.find((step) => step.as === 'APPROVES');
  const lacksApproval = !approval && steps.some((step) => step.as === 'OPENS' && !isBookkeeping(step.event));
  if (lacksApproval || isBookkeeping(event) || !countedTypes.test(event.type))
    return { countedAmount: null, moneyMoved: null };
  // The costs of a sale and of a joint run are corrected by entering them again, so only the change counts.
  const { difference, replaces } = event.data as { difference?: Money; replaces?: { cost?: Money } };
  const { minor, currency } = difference ?? orThrow(findAmount(event), 'the amount of an event that counts');
  const replacedCost = replaces?.cost?.minor ?? 0;
  const moved = sumMoneyMoved(approval?.event ?? event);
  const sign = await findSign(event, models);
  return {
    countedAmount: money(sign * minor - replacedCost, currency),
    moneyMoved: moved ? money(moved, currency) : null,
  };
}

/** Returns -1 for an event that takes something back, and otherwise 1. The reversal of a reversal restores it. */
async function findSign({ type, data }: RecordedEvent, models: ReadModels): Promise<number> {
  if (!data['undoes']) return type.endsWith('Voided') ? -1 : 1;
  const [undone] = await models.history.mentions('OPENS', [data['undoes'] as string]);
  if (!undone) return -1;
  const signOfUndone = await findSign(eventAt(undone.sequence, models).event, models);
  return -signOfUndone;
}

/** What a posting added to the association's money, in minor units. */
function sumMoneyMoved(event: RecordedEvent): number {
  const { type, data } = event as RecordedEvent<AccountEvent>;
  if (type !== 'ItemPosted') return 0;
  const moved = sumBy(data.lines, ({ account, minor }) => (moneyAccounts.includes(account) ? minor : 0));
  if (!data.book) return moved;
  // A payment between two books is listed in the one in which somebody entered it.
  const isWithAssociation = data.counterpart && !data.counterpart.book;
  return isWithAssociation ? -moved : 0;
}
