import type { Instant } from '@jointly/kernel';
import type { ActionRule } from '../joint-action/commands-on';
import { refusal } from '../framework/refusals';

/**
 * Makes a rule that refuses a command whose `occurredAt` is too early. People can record something after it happened,
 * but a delivery can't have happened before its order, nor a meter reading before the last one.
 * @param earliestFor returns the earliest possible time, or undefined if there is no limit
 */
export const isNotBefore =
  <Action, Data>(earliestFor: (action: Action, data: Data) => Instant | undefined): ActionRule<Action, Data> =>
  (action, { data, occurredAt }) => {
    const earliest = earliestFor(action, data);
    return earliest !== undefined && occurredAt < earliest
      ? refusal('TOLD_OUT_OF_ORDER', { since: earliest })
      : undefined;
  };
