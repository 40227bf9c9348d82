// Law 9. An auditor who sees only the events of a period, and its opening values, gets the server's figures.
import {
  limitToScope,
  parseLogEntry,
  PeriodCheck,
  recomputePeriod,
  shownPeriod,
  type PeriodSource,
} from '@jointly/audit';
import { testAssociation, type World } from '@jointly/domain/testing';
import { registry } from '@jointly/installation';
import { later, leafBody, type Instant } from '@jointly/kernel';
import { AccountQueries, accounts, directory, DirectoryQueries, facts } from '@jointly/read-models';
import { isEqual, range, uniq } from 'es-toolkit';
import { createFigureQueries, withReadModels } from '../figures';
import { requireThat, type Law } from './law';

/** The log is cut at up to so many of its times. From each cut, the period until the next cut but one is replayed. */
const cutCount = 5;

export function toAuditLog({ log }: World): PeriodSource['log'] {
  const rows = log
    .filter(({ association }) => association === testAssociation)
    .map((event, index) =>
      parseLogEntry(index + 1, leafBody({ ...event, schemaVersion: registry.definition(event.type).version })),
    );
  return { rows: (_association, from, to) => rows.slice(from - 1, to) };
}

function chooseCuts({ log }: World, seed: number): Instant[] {
  const times = uniq(log.map(({ recordedAt }) => recordedAt));
  const step = Math.ceil(times.length / cutCount);
  return range(seed % step, times.length, step).flatMap((index) => times.slice(index, index + 1));
}

async function replayAsAuditor(source: PeriodSource, scope: { readonly start: Instant; readonly end: Instant }) {
  const check = new PeriodCheck();
  for (const line of await shownPeriod(source, scope)) check.take(line);
  for (const { sequence, body } of source.log.rows(testAssociation, 1, check.opening?.sequence ?? 0))
    check.take({ is: 'event', entry: limitToScope(parseLogEntry(sequence, body), scope) });
  return check.result();
}

export const periodReplay: Law = {
  title: 'Law 9, an auditor of a period gets the same',
  isSlow: true,
  check: ({ play: { world }, history }) =>
    withReadModels(world, [facts, accounts, directory], async (open) => {
      const models = {
        ...createFigureQueries(open(facts)),
        accounts: new AccountQueries(open(accounts)),
        directory: new DirectoryQueries(open(directory)),
      };
      const source = { association: testAssociation, log: toAuditLog(world), ...models };
      const cuts = chooseCuts(world, history.seed);
      for (const [index, start] of cuts.entries()) {
        const end = cuts[index + 2] ?? later(world.now, 1);
        const { period, remarks } = await replayAsAuditor(source, { start, end });
        const faults = remarks.map(({ sequence, says }) => `\n  event ${sequence}: ${says}`);
        requireThat(period !== undefined && faults.length === 0, `From ${start} until ${end}:${faults.join('')}`);
        const onServer = await recomputePeriod(source, { start, end });
        requireThat(
          isEqual(onServer, { period, remarks }),
          `From ${start} until ${end}, the server recomputes other figures.`,
        );
      }
    }),
};
