// Answers a subscription once, with the rights that its subscriber has now.
import { execute, GraphQLError, type ExecutionArgs } from 'graphql';
import { ifSet } from '@jointly/kernel';
import type { RequestContext } from '../../core/graphql/context';
import { Fault, readKnown, type FaultCode } from '../../core/http/fault';
import type { Read } from './watch';

/**
 * The codes of temporary faults. The server tries again and does not send such a fault to the subscriber. The fault
 * occurs only after a write, so sending it would reveal that somebody has written.
 */
const transientCodes: readonly FaultCode[] = ['PROJECTION_BEHIND', 'OVERLOADED', 'UNAVAILABLE'];

/** Converts an error to the fault that the client gets. Returns undefined for an unexpected error. */
export function knownFault(error: unknown): Fault | undefined {
  if (!(error instanceof GraphQLError)) return error instanceof Error ? readKnown(error) : undefined;
  // Without a path, nothing was executed: the variables or the operation's name are wrong.
  return error.path ? knownFault(error.originalError) : new Fault('GRAPHQL_VALIDATION_FAILED', error.message, 400);
}

export const isTransientFault = (error: unknown): boolean =>
  transientCodes.some((code) => code === knownFault(error)?.code);

/**
 * Executes a subscription's document once. As over HTTP, a field that the viewer may not see is null, and is listed in
 * `extensions.withheld`.
 * @throws every other error, which ends the subscription
 */
export async function answerOnce(args: ExecutionArgs, context: RequestContext): ReturnType<Read> {
  const { data, errors = [] } = await execute({ ...args, contextValue: context });
  const withheldParts = errors.map((error) => {
    const fault = knownFault(error);
    const isWithheld = fault?.code === 'NOT_FOUND' || fault?.code === 'FORBIDDEN';
    if (!data || !fault || !isWithheld) throw error;
    return { path: error.path, reason: fault.code, message: fault.message };
  });
  // The order of errors can vary. They are sorted, so that an unchanged answer is recognised and not sent again.
  withheldParts.sort((a, b) => String(a.path).localeCompare(String(b.path)));
  const withheld = withheldParts.length > 0 ? withheldParts : undefined;
  const extensions = ifSet({ withheld, unknownValues: context.unknownValues });
  const result = { data: data ?? null, ...(Object.keys(extensions).length > 0 && { extensions }) };
  return { result, ...ifSet({ progress: context.progress }) };
}
