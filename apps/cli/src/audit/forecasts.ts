import { ForecastReplay, type CheckedForecasts } from '@jointly/audit';
import { enoughForecasts } from '@jointly/indicators';
import { Failure } from '@jointly/terminal';
import { readUntil } from './source-of';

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
  const lines = json ? checks.map((check) => JSON.stringify(check)) : checks.flatMap(describeForecasts);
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
  const ranges = bands.map(({ from, n: months, expected, outcome, keptInFull }, index) => {
    const above = bands[index - 1]?.from;
    const range = `From ${Number(from)}${above ? ` to below ${Number(above)}` : ''}`;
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
