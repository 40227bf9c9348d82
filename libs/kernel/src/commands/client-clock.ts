// A phone's clock is seldom right. A time that a client sends as "now" must not be refused for that.
import { later, type Instant } from '../values/clock';
import { decide, type AnyCommandDefinition, type Command, type Decision, type StreamState } from './decision';

/** The milliseconds by which a client's clock may differ from the server's. */
export const clockTolerance = 5 * 60_000;

/**
 * Decides on a command, as `decide` does. If a rule refuses a time that is only slightly in the future, that time is
 * replaced by the server's time, and the command is decided again. So no rule needs a tolerance of its own, and no
 * event says that something happened after it was recorded.
 * @returns the command with the times that were used, and the decision on it
 */
export function decideByServerClock(
  definition: AnyCommandDefinition,
  command: Command,
  state: unknown,
  known: Record<string, StreamState>,
): [Command, Decision] {
  const decision = decide(definition, command, state, known);
  if (decision.refusal?.code !== 'OCCURRED_IN_THE_FUTURE') return [command, decision];
  // The refusal names the time. It is the command's own `occurredAt`, or a field of its data such as "payment.paidAt".
  const { field = '' } = decision.refusal;
  const path = field === 'occurredAt' ? [field] : ['data', ...field.split('.')];
  const correctedCommand = replaceTimeByNow(command, path, command.now);
  if (correctedCommand === undefined) return [command, decision];
  return decideByServerClock(definition, correctedCommand as Command, state, known);
}

/** Returns a copy of `value` that has `now` at the path, or undefined unless the time there is slightly ahead. */
function replaceTimeByNow(value: unknown, path: readonly string[], now: Instant): unknown {
  const [name, ...restOfPath] = path;
  if (name === undefined) {
    const isSlightlyAhead = typeof value === 'string' && value > now && value <= later(now, clockTolerance);
    return isSlightlyAhead ? now : undefined;
  }
  const fields = value as Record<string, unknown> | undefined;
  const correctedField = replaceTimeByNow(fields?.[name], restOfPath, now);
  return correctedField === undefined ? undefined : { ...fields, [name]: correctedField };
}
