// The amounts of a history that can be added up. Several events name the amount of one payment, and only one counts.
import { sumBy } from 'es-toolkit';
import type { AccountEvent } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { money, type Money, type RecordedEvent } from '@jointly/kernel';
import { isBookkeeping } from '@jointly/read-models';
import { eventAt } from '../../core/queries/event-at';
import type { Step } from './decisions';
import { findAmount } from './event-content';

/** Other events with an amount only announce, approve or repeat one of these. */
const counted = /^Item(Entered|Posted)$|(Invoice|Cost)(Recorded|Stated|Voided)$/;

/** @param steps those of the decision that the event is part of */
export async function findCountedAmounts(event: RecordedEvent, steps: readonly Step[], models: ReadModels) {
  const approval = steps.find(({ as }) => as === 'APPROVES');
  const lacksApproval = !approval && steps.some(({ as, event }) => as === 'OPENS' && !isBookkeeping(event));
  if (lacksApproval || isBookkeeping(event) || !counted.test(event.type))
    return { countedAmount: null, moneyMoved: null };
  // The costs of a sale and of a joint run are corrected by entering them again.
  const { difference, replaces } = event.data as { difference?: Money; replaces?: { cost?: Money } };
  const { minor, currency } = difference ?? findAmount(event)!;
  const moved = sumMoneyMoved(approval?.event ?? event);
  return {
    countedAmount: money((await findSign(event, models)) * minor - (replaces?.cost?.minor ?? 0), currency),
    moneyMoved: moved ? money(moved, currency) : null,
  };
}

/** -1 for an event that takes something back. The reversal of a reversal restores it. */
async function findSign({ type, data }: RecordedEvent, models: ReadModels): Promise<number> {
  if (!data['undoes']) return type.endsWith('Voided') ? -1 : 1;
  const [undone] = await models.history.mentions('OPENS', [data['undoes'] as string]);
  return undone ? -(await findSign(eventAt(undone.sequence, models).event, models)) : -1;
}

/** What a posting added to the association's money, in minor units. */
function sumMoneyMoved(event: RecordedEvent): number {
  const { type, data } = event as RecordedEvent<AccountEvent>;
  if (type !== 'ItemPosted') return 0;
  const moved = sumBy(data.lines, ({ account, minor }) => (/^(bank|cash|mobile)$/.test(account) ? minor : 0));
  if (!data.book) return moved;
  // A payment between two books is listed in the one in which somebody entered it.
  return data.counterpart && !data.counterpart.book ? -moved : 0;
}
