// Verifies a year that was played through the API, so that each command has real rules to check.
import { hash } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { allChecks, countTreeEvents, evidenceInTree, integrity, Verification, type Check } from '@jointly/audit';
import { LogRows } from '@jointly/event-store';
import { interleaved, perSecond, type Bench, type Figure } from './figures';
import { copyData } from './pages/data';

const rounds = 5;

/** As `jointly audit verify` does on a data directory. @throws Error where something is found to be wrong */
const verify = (rows: LogRows, checks: () => readonly Check[]) =>
  perSecond(async () => {
    const verification = new Verification(checks());
    for (const tree of rows.trees())
      for (const input of evidenceInTree(rows, tree, () => undefined)) await verification.take(input);
    const [fault] = verification.verdict().faults;
    if (fault) throw new Error(fault.says);
    return countTreeEvents(rows.trees());
  });

/** Reads, hashes and parses each event, and does nothing with it. */
const bare = (rows: LogRows) =>
  perSecond(async () => {
    for (const { association } of rows.trees())
      for (const { body } of rows.rows(association)) {
        hash('sha256', body, 'hex');
        JSON.parse(body);
      }
    return countTreeEvents(rows.trees());
  });

export const bench: Bench = {
  tinySize: 12,
  async run(members = 150): Promise<readonly Figure[]> {
    // Two thirds of them order in each round.
    const directory = await copyData({ members: 3 * Math.ceil(members / 3), years: 1 });
    const rows = new LogRows(join(directory, 'log'));
    const compare = (checks: () => readonly Check[]) =>
      interleaved(
        rounds,
        () => verify(rows, checks),
        () => bare(rows),
      );
    const whole = await compare(() => allChecks(false));
    const intact = await compare(integrity);
    const exported = await compare(() => allChecks(true));
    rows.close();
    rmSync(directory, { recursive: true });
    return [
      {
        name: 'verify a log, all that it tells',
        ...whole,
        unit: 'events',
        goal: 0.25,
        note: 'by the clock, beside hashing and parsing',
      },
      { name: '– that it is whole and well-formed', ...intact, unit: 'events' },
      { name: '– with the figures too, as for an export', ...exported, unit: 'events' },
    ];
  },
};
