// Looks for unusual patterns (findings) among joint actions that were recorded afterwards. A finding's id is made from
// its `key`. `formerKeys` keep the ids of earlier releases working, which took months in UTC. `steps` are the finding's
// events, and `parts` are the joint actions that it lists.
import { chunk, uniq } from 'es-toolkit';
import { groupBy, localMonth } from '@jointly/kernel';
import { mostSteps, type Found, type Observed, type PastAction } from '../observed';
import { inOrder, toPart, type Rule } from './rule';

/** Lists the recorded actions that count and in which members bought something. The title names the goods. */
export const listRecordedPurchases = ({ record = [] }: Observed) =>
  record.flatMap(({ bought, ...action }) => (bought ? { ...action, ...bought, goods: action.title } : []));

/** Makes one finding of the records that were approved in the same month, since a list brings many at once. */
function gatherByMonth(variant: NonNullable<Found['variant']>, records: readonly PastAction[]): Found[] {
  const recordsByMonth = groupBy(inOrder(records), ({ monthName }) => monthName);
  return [...recordsByMonth].flatMap(([month, recordsOfMonth]) =>
    chunk(recordsOfMonth, mostSteps).map((steps, index) => ({
      key: `${variant} ${month} ${index}`,
      formerKeys: uniq(steps.map(({ at }) => `${variant} ${localMonth(at, 'UTC')} ${index}`)),
      steps,
      parts: steps.map(toPart),
      variant,
      count: steps.length,
    })),
  );
}

/** Finds records that change the results of a closed year, and those that would have needed sealed bids. */
export const unusualRecords: Rule = ({ record: records = [] }) => {
  const inClosedYears = records.filter(({ isInClosedYear }) => isInClosedYear);
  const aboveLimit = records.filter(({ bought }) => bought?.needsSealedBids);
  return [...gatherByMonth('CLOSED_YEAR', inClosedYears), ...gatherByMonth('SEALED_BIDS', aboveLimit)];
};
