import type { YearEvent } from '@jointly/domain';
import { getOrAdd, type DataOfType, type StreamId } from '@jointly/kernel';
import type { Invariant } from './check';

type Year = DataOfType<YearEvent, 'YearClosed'>;

/**
 * Checks the closing of financial years. A year must have ended, and must begin where the last closed year ends. Its
 * statements are numbered from 1. Only the latest closed year may be reopened.
 */
export function yearsInOrder(): Invariant<YearEvent> {
  // `everClosed` has every closing in a stream. `closed` lacks those that were reopened.
  const closingsByStream = new Map<StreamId, { readonly everClosed: Year[]; readonly closed: Year[] }>();
  return ({ type, data, stream, recordedAt }) => {
    if (type !== 'YearClosed' && type !== 'YearReopened') return [];
    const { everClosed, closed } = getOrAdd(closingsByStream, stream, () => ({ everClosed: [], closed: [] }));
    if (type === 'YearReopened') {
      const latestClosed = closed.pop();
      return latestClosed?.yearEndsAt === data.yearEndsAt
        ? []
        : ['it reopens a year that is not the latest closed one'];
    }
    const { yearStartsAt, yearEndsAt, statementNumber } = data;
    // A year gets a new statement each time that it is closed again.
    const expectedNumber = everClosed.filter((year) => year.yearStartsAt === yearStartsAt).length + 1;
    const expectedStart = closed.at(-1)?.yearEndsAt ?? yearStartsAt;
    const faults: string[] = [];
    if (expectedStart !== yearStartsAt) faults.push('its year does not follow the latest closed one');
    if (yearEndsAt > recordedAt) faults.push('its year has not ended');
    if (statementNumber !== expectedNumber)
      faults.push(`its statement has number ${statementNumber} instead of ${expectedNumber}`);
    everClosed.push(data);
    closed.push(data);
    return faults;
  };
}
