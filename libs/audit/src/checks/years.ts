import type { YearEvent } from '@jointly/domain';
import { getOrAdd, type DataOfType, type StreamId } from '@jointly/kernel';
import type { Invariant } from './check';

type Year = DataOfType<YearEvent, 'YearClosed'>;

/** Each closed year begins where the one before it ends, and has ended. Only the latest is reopened. */
export function yearsInOrder(): Invariant<YearEvent> {
  const books = new Map<StreamId, { readonly everClosed: Year[]; readonly closed: Year[] }>();
  return ({ type, data, stream, recordedAt }) => {
    if (type !== 'YearClosed' && type !== 'YearReopened') return [];
    const { everClosed, closed } = getOrAdd(books, stream, () => ({ everClosed: [], closed: [] }));
    if (type === 'YearReopened') {
      const latestClosed = closed.pop();
      return latestClosed?.yearEndsAt === data.yearEndsAt
        ? []
        : ['it reopens a year that is not the latest closed one'];
    }
    const { yearStartsAt, yearEndsAt, statementNumber } = data;
    // A year gets a new statement each time that it is closed again.
    const next = everClosed.filter((year) => year.yearStartsAt === yearStartsAt).length + 1;
    const faults = [
      (closed.at(-1)?.yearEndsAt ?? yearStartsAt) !== yearStartsAt && 'its year does not follow the latest closed one',
      yearEndsAt > recordedAt && 'its year has not ended',
      statementNumber !== next && `its statement has number ${statementNumber} instead of ${next}`,
    ];
    everClosed.push(data);
    closed.push(data);
    return faults.filter((fault) => typeof fault === 'string');
  };
}
