// Pages pass parts of their address to the API. If it refuses an argument, this file finds the part that is wrong.
import { unclear } from '../texts/typed';
import { QueryFailed, type Visit } from '../visit';
import { readParameter, WrongValue, wrongValue } from './parameters';

type Details = Readonly<Record<string, unknown>>;

/** The parameters that hold days. A refused period is reported at the first of them that the address has. */
export const dayParameters = ['until', 'to', 'from', 'day'];

const timeArguments: readonly unknown[] = ['start', 'end', 'periodStartsAt', 'periodEndsAt', 'asOf', 'at'];

function findDetails(error: unknown): Details | undefined {
  if (!(error instanceof QueryFailed)) return undefined;
  const isOnlyBadInput = error.errors.every(({ extensions }) => extensions?.['code'] === 'BAD_USER_INPUT');
  return isOnlyBadInput ? error.errors[0]?.extensions : undefined;
}

/** Lists the values that the query has passed to this argument. */
function listSentValues({ sent }: QueryFailed, argument: string): string[] {
  const uses = [...(sent?.document.matchAll(/(\w+): \$(\w+)/g) ?? [])].filter(([, name]) => name === argument);
  return uses.map(([, , variable = '']) => String(sent?.variables[variable]).trim());
}

/** Whether the API has refused an id or a part of the path, such as an id with a full stop at its end. */
export function namesNothing(error: unknown, path: readonly string[]): boolean {
  const field = findDetails(error)?.['field'];
  if (typeof field !== 'string') return false;
  const isId = /^(id|book|\w+Ids?)$/.test(field);
  return isId || path.some((part) => listSentValues(error as QueryFailed, field).includes(part.trim()));
}

function findWrongDay(visit: Visit, { reason, maxDays }: Details): WrongValue | undefined {
  const name = dayParameters.find((parameter) => readParameter(visit, parameter));
  if (!name) return undefined;
  if (typeof maxDays === 'number') return new WrongValue(name, unclear('TOO_MANY_DAYS', { most: `${maxDays}` }));
  return wrongValue(visit, name, reason === 'OUTSIDE_CALENDAR' ? 'DAY_OUT_OF_REACH' : 'UNUSABLE_PERIOD');
}

/** Finds the parameter whose value the query has passed to this argument. */
function findParameter(visit: Visit, error: QueryFailed, argument: string): string | undefined {
  const values = listSentValues(error, argument);
  return [...visit.address.searchParams.keys()].find((name) => values.includes(readParameter(visit, name)));
}

/** Returns undefined if no parameter explains the error. It is then a fault of the program. */
export function findWrongValue(visit: Visit, error: unknown): WrongValue | undefined {
  if (error instanceof WrongValue) return error;
  const details = findDetails(error);
  if (!details) return undefined;
  const { field, reason } = details;
  if (reason === 'OUTSIDE_CALENDAR' || timeArguments.includes(field)) return findWrongDay(visit, details);
  const name = findParameter(visit, error as QueryFailed, String(field));
  if (name === undefined) return undefined;
  if (field === 'after') return wrongValue(visit, name, 'NO_SUCH_LIST_PAGE');
  return wrongValue(visit, name, field === 'search' ? 'SEARCH_TOO_LONG' : 'UNUSABLE_VALUE');
}
