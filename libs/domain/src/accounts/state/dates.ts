// An item has two times: when it was recorded, and its accounting date, on which it counts in the books.
import { optional, type Command, type Instant, type Refusal } from '@jointly/kernel';
import { refusal } from '../../framework/refusals';
import { instantSchema } from '../../framework/schemas';

interface Dated {
  readonly datedAt?: Instant;
  readonly paidAt?: Instant;
}

/** The accounting date of an item, by the event that entered or posted it. */
export const getAccountingDate = ({ data, occurredAt }: { data: Dated; occurredAt: Instant }): Instant =>
  data.datedAt ?? data.paidAt ?? occurredAt;

/** The field of a command by which a person gives the accounting date. */
export const dateField = {
  datedAt: optional(instantSchema, 'The accounting date: when it counts in the books. Absent for now.'),
};

/**
 * Returns the field `datedAt` for a posting from a joint action: the date that the command names, or else the date of
 * the event that caused the command. The field is left out if that date is the present moment.
 */
export function postingDateField({ data, cause, now }: Pick<Command<Dated>, 'data' | 'cause' | 'now'>): Dated {
  const datedAt = data.datedAt ?? cause?.occurredAt ?? now;
  return datedAt === now ? {} : { datedAt };
}

/**
 * Refuses an accounting date that is in the future, or before `earliest`.
 * @param earliest the first allowed date, such as the accounting date of an item that is being reversed or written off
 */
export function dateRefusal(
  datedAt: Instant | undefined,
  now: Instant,
  earliest?: Instant,
  field = 'datedAt',
): Refusal | undefined {
  if (datedAt === undefined) return undefined;
  if (datedAt > now) return refusal('OCCURRED_IN_THE_FUTURE', { field });
  return earliest !== undefined && datedAt < earliest
    ? refusal('TOLD_OUT_OF_ORDER', { since: earliest, field })
    : undefined;
}
