// A phone's clock is seldom right. A time that a client sends as "now" must not be refused for that.
import { later, type Instant } from '../values/clock';
import { decide, type AnyCommandDefinition, type Command, type Decision, type StreamState } from './decision';

/** The milliseconds by which a client's clock may differ from the server's. */
export const clockTolerance = 5 * 60_000;

/**
 * Like `decide`, but a time that a rule refuses for being slightly ahead is replaced by the time of recording. So no
 * rule needs a tolerance of its own, and no event says that something happened after it was recorded.
 * @returns the decision, and the command that it was made on
 */
export function decideByServerClock(
  definition: AnyCommandDefinition,
  command: Command,
  state: unknown,
  known: Record<string, StreamState>,
): [Command, Decision] {
  const decision = decide(definition, command, state, known);
  const { code, field = '' } = decision.refusal ?? {};
  const path = field === 'occurredAt' ? [field] : ['data', ...field.split('.')];
  const corrected = code === 'OCCURRED_IN_THE_FUTURE' && withNow(command, path, command.now);
  return corrected ? decideByServerClock(definition, corrected as Command, state, known) : [command, decision];
}

/** A copy that has `now` at the path; false unless the time there is slightly ahead. */
function withNow(value: unknown, [name, ...rest]: readonly string[], now: Instant): unknown {
  if (name === undefined) return typeof value === 'string' && value > now && value <= later(now, clockTolerance) && now;
  const fields = value as Record<string, unknown> | undefined;
  const inner = withNow(fields?.[name], rest, now);
  return inner && { ...fields, [name]: inner };
}
