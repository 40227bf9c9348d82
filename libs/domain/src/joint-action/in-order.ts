import type { Instant } from '@jointly/kernel';
import type { ActionRule } from '../joint-action/commands-on';
import { refusal } from '../framework/refusals';

/**
 * An event that is recorded later can't have happened before the event that it follows from, such as an order or the
 * last reading. `earliestFor` returns the time of that earlier event, if there is one.
 */
export const isNotBefore =
  <Action, Data>(earliestFor: (action: Action, data: Data) => Instant | undefined): ActionRule<Action, Data> =>
  (action, { data, occurredAt }) => {
    const earliest = earliestFor(action, data);
    return earliest !== undefined && occurredAt < earliest
      ? refusal('TOLD_OUT_OF_ORDER', { since: earliest })
      : undefined;
  };
