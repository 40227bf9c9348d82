// `jointly audit forecasts` checks whether the figure of reliability predicts anything. It takes the reliability that a
// member had as a forecast, and compares it with how the member kept its commitments afterwards.
import { ForecastReplay, type CheckedForecasts } from '@jointly/audit';
import { enoughForecasts } from '@jointly/indicators';
import { Failure } from '@jointly/terminal';
import { readUntil } from './source-of';
import { describeUntil } from './until';

/** Prints how well reliability has foretold what members did, for each association of the log. */
export async function forecasts(path: string, { to, json }: { to?: string; json?: true }): Promise<void> {
  const replay = new ForecastReplay();
  await readUntil(path, to, 'Replaying', (input) => {
    if (input.is === 'event') replay.take(input.entry);
  });
  if (replay.hidden > 0)
    throw new Failure(
      `${replay.hidden} events are hidden here, so the forecasts can’t be replayed. Export without --permit.`,
    );
  const { checks } = replay;
  if (checks.length === 0) throw new Failure('There is no association up to that time. Check the time.');
  const lines = json
    ? checks.map((check) => JSON.stringify(check))
    : [...checks.flatMap(describeForecasts), describeUntil(to)];
  for (const line of lines) console.log(line);
}

function describeForecasts({
  association,
  n,
  members,
  squaredError,
  squaredErrorOfMean,
  bands,
}: CheckedForecasts): string[] {
  const title = `${association}: ${n} forecasts about ${members} members.`;
  if (squaredError === null)
    return [
      `${title} That is too little: it takes ${enoughForecasts.inAll} forecasts about ${enoughForecasts.members} members.`,
    ];
  // A band groups the forecasts within a range of reliability. The bands are sorted from the highest down, so each one
  // ends where the band before it begins.
  const ranges = bands.map(({ from, n: months, expected, outcome, keptInFull }, index) => {
    const upperBound = bands[index - 1]?.from;
    const range = `From ${Number(from)}${upperBound ? ` to below ${Number(upperBound)}` : ''}`;
    return keptInFull
      ? `  ${range}: expected ${expected}, kept ${outcome}. All was on time in ${keptInFull.k} of ${months} months.`
      : `  ${range}: ${months} forecasts, too few to show.`;
  });
  return [
    title,
    ...ranges,
    `  Mean squared error: ${squaredError}. The mean outcome for all would give ${squaredErrorOfMean}.`,
  ];
}
