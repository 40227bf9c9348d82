import { hash } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseLogEntry, allChecks, integrity, Verification, type Check } from '@jointly/audit';
import { LogRows, openSqliteEventStore } from '@jointly/event-store';
import { interleaved, perBusySecond, type Bench, type Figure } from './figures';
import { association, settledPurchases } from './history';
import { write } from './write';

const members = 50;
const rounds = 5;

/** As `jointly audit verify` does on a data directory. @throws Error where something is found to be wrong */
const verify = (rows: LogRows, checks: () => readonly Check[]) =>
  perBusySecond(async () => {
    const verification = new Verification(checks());
    for (const { sequence, body } of rows.rows(association))
      await verification.take({ is: 'event', entry: parseLogEntry(sequence, body) });
    const { associations, faults } = verification.verdict();
    // Nobody signed for it here, which is said too.
    if (faults.length !== 1) throw new Error(faults[0]!.says);
    return associations[0]!.events;
  });

/** Reads, hashes and parses each event, and does nothing with it. */
const bare = (rows: LogRows) =>
  perBusySecond(async () => {
    let count = 0;
    for (const { body } of rows.rows(association)) {
      hash('sha256', body, 'hex');
      JSON.parse(body);
      count++;
    }
    return count;
  });

export const bench: Bench = {
  async run(purchases = 60): Promise<readonly Figure[]> {
    const directory = mkdtempSync(join(tmpdir(), 'jointly-bench-verify-'));
    const store = await openSqliteEventStore({ directory, clock: 'controlled' });
    await write(store, settledPurchases(members, purchases));
    await store.close();
    const rows = new LogRows(directory);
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
        goal: 0.5,
        note: 'beside hashing and parsing',
      },
      { name: '– that it is whole and well-formed', ...intact, unit: 'events' },
      { name: '– with the figures too, as for an export', ...exported, unit: 'events' },
    ];
  },
};
