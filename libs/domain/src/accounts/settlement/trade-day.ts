// Dates the postings of a trade, such as a purchase, a sale or the use of a machine. They count on the day when it
// happened (`tradedAt`). Goods that came on 17 December count in December, even if they are billed in January. Invoices
// keep their day of issue, and bills their time to pay. The books move a day of a closed year to the open one.
import { compact } from 'es-toolkit';
import { ifSet, instantSchema, optional, type DomainEvent, type Instant, type RecordedEvent } from '@jointly/kernel';
import { defineProcessManager, type Consequence } from '../../framework/process-manager';
import { listRedatingCommands } from './moved-days';

export const tradeDayField = {
  tradedAt: optional(instantSchema, 'When the trade counts in the books. Absent for the time of the event.'),
};

export interface TradeDay {
  readonly tradedAt?: Instant;
}

/**
 * Dates a trade by the last of its times, such as those of its deliveries. A correction counts on the day of what it
 * corrects. If an earlier release posted that without a day, the correction gets none either.
 */
export const dateTrade = (times: readonly (Instant | undefined)[], corrected?: TradeDay): TradeDay =>
  ifSet({ tradedAt: corrected ? corrected.tradedAt : compact(times).sort().at(-1) });

/** The fields in which events state their true day. The date on a supplier's paper comes before that of the goods. */
const dayFields = ['invoicedAt', 'incurredAt', 'acquiredAt', 'tradedAt'];

const postingCommands = ['PostObligation', 'PostTransfer'];

function withTrueDay(command: Consequence, { data }: RecordedEvent): Consequence {
  if (!postingCommands.includes(command.type)) return command;
  const datedAt = dayFields.map((field) => data[field]).find(Boolean);
  return datedAt ? { ...command, data: { datedAt, ...command.data } } : command;
}

/** Defines a process whose postings get the true day of the event that causes them, unless they name another. */
export function defineSettlement<E extends DomainEvent>(...definition: Parameters<typeof defineProcessManager<E>>) {
  const { name, react } = defineProcessManager<E>(...definition);
  const [, reactions] = definition;
  return {
    name,
    react: (event: RecordedEvent) => [
      // Every process sees every event. Only the one that posted the items moves them, so no move precedes its posting.
      ...(event.type in reactions ? listRedatingCommands(event) : []),
      ...react(event).map((command) => withTrueDay(command, event)),
    ],
  };
}

/** The reaction to an event that posts nothing, but may have `movedDays`. */
export const onlyMovesDays = () => [];
