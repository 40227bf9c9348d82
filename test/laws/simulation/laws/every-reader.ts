// Law 8. The server, a rebuilt server, a query at its first and its twentieth use, and an auditor get the same figures.
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { isMatch } from 'es-toolkit/compat';
import { readExport, Timeline, unavailable } from '@jointly/audit';
import { testAssociation } from '@jointly/domain/testing';
import { formatMoney } from '@jointly/kernel';
import { caughtUp } from '../../../support/harness/caught-up';
import { Client } from '../../../support/harness/client';
import { jointly } from '../../../support/harness/command-line';
import { freshDirectory, SpawnedServer } from '../../../support/harness/spawned-server';
import { reader, writeDataDirectory } from '../data-directory';
import { addUpResultLines, withFigures } from '../figures';
import { resultsStartAt } from '../founding';
import type { Play } from '../play';
import { requireSame, requireThat, type Law } from './law';
import { chooseDays } from './past-days';

/** Turns "saved dues" into the GraphQL selection "saved { amount } dues { amount }". */
const selectAmounts = (names: string): string => names.replace(/\w+/g, '$& { amount }');

const buildResultsQuery = (end: string): string => `{
  results(periodStartsAt: "${resultsStartAt}", periodEndsAt: "${end}") {
    total { ...Row } byMonth { ...Row } byKind { ...Row } byAction { ...Row }
    byMember { ...Row enterprise { reliability { expected } results { saved { amount } } } }
  }
}
fragment Row on ResultRow {
  startsAt kind action { id } enterprise { id } actions participants { k n } kept { k n }
  ${selectAmounts('saved borneByAssociation costAlone costTogether subsidy incomeAlone incomeTogether softSaved reportedSales')}
  account { ${selectAmounts('billed earned invested dividends dues unpaid writtenOff')} }
}`;

export const everyReader: Law = {
  title: 'Law 8, every reader gets the same',
  isSlow: true,
  async check(played) {
    const play = played.play.fork();
    const directory = freshDirectory();
    const query = buildResultsQuery(play.inDays(1));
    try {
      await writeDataDirectory(play, directory);
      const first = await askServer(directory, query, 20);
      // Figures are judged at the last event. In the fork, that is the reader’s login, which can be days later.
      await compareWithPlay(first.results.total, played.play);
      await compareTrust(directory, await audit(directory), played.history.seed);
      await runCommandLine(directory, 'projections', 'rebuild');
      requireSame('The rebuilt server', await askServer(directory, query, 1), first);
    } finally {
      rmSync(directory, { recursive: true, force: true });
    }
  },
};

/**
 * Starts a server, asks it the query several times, and requires the same answer each time. Answers could differ,
 * because a server compiles a query that it is often asked, and keeps what it has computed.
 */
async function askServer(directory: string, query: string, uses: number) {
  const server = await SpawnedServer.here(directory);
  try {
    await caughtUp(server);
    const client = await Client.of(server, reader, testAssociation);
    const first = await client.ask(query);
    for (let use = 2; use <= uses; use++) requireSame(`Use ${use} of the query`, await client.ask(query), first);
    return first;
  } finally {
    await server.stop();
  }
}

/** Requires that the server shows the figures of the play, which the other laws have checked. */
async function compareWithPlay(shown: Record<'saved' | 'kept' | 'actions', unknown>, { world }: Play): Promise<void> {
  const { saved, kept, actions } = addUpResultLines(await withFigures(world, ({ results }) => results.lines()));
  const played = { saved: { amount: formatMoney(saved) }, kept: { k: kept.k, n: kept.n }, actions };
  requireSame('The server’s total', shown, { ...shown, ...played });
}

/** The export has the hashes of the server's figures. The verifier computes them again from the events. */
async function audit(directory: string): Promise<string> {
  const file = join(directory, 'export.ndjson');
  await runCommandLine(directory, 'audit', 'export', testAssociation, '--to', file);
  requireThat(readFileSync(file, 'utf8').includes('"id":"results/'), 'The export has no results to compare.');
  await runCommandLine(directory, 'audit', 'verify', file);
  return file;
}

const trustFields = `trust {
  asOf expected keptWeight brokenWeight
  commitments { lineId dueAt metAt daysLate result keptWeight brokenWeight uncountedBecause }
}`;

/** Requires that the export, `explanation` and `replayIndicators` give the same commitments on random days. */
async function compareTrust(directory: string, file: string, seed: number): Promise<void> {
  const timeline = new Timeline();
  for await (const input of readExport(readFileSync(file, 'utf8').trim().split('\n'))) timeline.take(input);
  const server = await SpawnedServer.here(directory);
  try {
    await caughtUp(server);
    const client = await Client.of(server, reader, testAssociation);
    for (const day of chooseDays(timeline, seed))
      for (const memberId of timeline.outline()?.memberIds ?? []) {
        const { asOf, trust } = timeline.trustOn(day, memberId);
        const filter = `enterpriseId: "${memberId}", asOf: "${asOf}"`;
        const { explanation, replayIndicators } = await client.ask(`{
          explanation(figure: RELIABILITY, first: 1, ${filter}) { ${trustFields} }
          replayIndicators(${filter}) { ${trustFields} } }`);
        requireSame(`The replay of ${memberId} on ${day}`, replayIndicators, explanation);
        const says = `The export gives ${JSON.stringify(trust)}, and the server ${JSON.stringify(explanation.trust)}.`;
        requireThat(trust !== unavailable && isMatch(trust, explanation.trust), says);
      }
  } finally {
    await server.stop();
  }
}

async function runCommandLine(directory: string, ...args: string[]): Promise<void> {
  const { code, out, err } = await jointly(directory, args);
  requireThat(code === 0, `jointly ${args.slice(0, 2).join(' ')} fails:\n${out}${err}`);
}
