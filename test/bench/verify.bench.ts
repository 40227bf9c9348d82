// Times `jointly audit verify` by the clock, from the start of its process to its end. The log is a year that was played
// through the API, so that each command has real rules to check.
import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { sumBy } from 'es-toolkit';
import { countTreeEvents, evidenceInTree, integrity, Verification, type Verdict } from '@jointly/audit';
import { LogRows } from '@jointly/event-store';
import { interleaved, perSecond, takeTurns, type Bench, type Figure } from './figures';
import { copyData } from './pages/data';

const rounds = 3;
const ownCheckout = join(__dirname, '../../..');

/** Another release may find faults in this one's events, and ends with 2 then. @returns what the command printed */
function runAudit(checkout: string, args: readonly string[]): string {
  const command = [join(checkout, 'dist/apps/cli/src/main.js'), 'audit', ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8', maxBuffer: 2 ** 28 });
  if (status === 0 || (status === 2 && checkout !== ownCheckout)) return stdout;
  throw new Error(`audit ${args[0]} ended with ${status}: ${stdout}${stderr}`);
}

/** Reads, hashes and parses each event, and does nothing with it. */
const readOnly = (rows: LogRows) =>
  perSecond(async () => {
    for (const { association } of rows.trees())
      for (const { body } of rows.rows(association)) {
        hash('sha256', body, 'hex');
        JSON.parse(body);
      }
    return countTreeEvents(rows.trees());
  });

/** Gives a row for this checkout, and one for the checkout `beside`. */
async function measureCommand(row: Pick<Figure, 'name' | 'goal'>, path: string, rows: LogRows, beside?: string) {
  let faultsBeside = 0;
  const verifyWith = (checkout: string) => () =>
    perSecond(async () => {
      const { associations, faultsInAll } = JSON.parse(runAudit(checkout, ['verify', path, '--json'])) as Verdict;
      if (checkout === beside) faultsBeside = faultsInAll;
      return sumBy(associations, ({ events }) => events);
    });
  const checkouts = beside ? [ownCheckout, beside] : [ownCheckout];
  const [bare = [], ours = [], theirs] = await takeTurns(rounds, [() => readOnly(rows), ...checkouts.map(verifyWith)]);
  const own: Figure = { ...row, ours, bare, unit: 'events', note: 'the command with its start, by the clock' };
  if (!theirs) return [own];
  const note = `it reports ${faultsBeside} faults`;
  return [own, { name: `– the same data with ${beside}`, ours: theirs, bare, unit: 'events', note }];
}

async function measureIntegrity(rows: LogRows): Promise<Figure> {
  const verify = async () => {
    const verification = new Verification(integrity());
    for (const tree of rows.trees())
      for (const input of evidenceInTree(rows, tree, () => undefined)) verification.take(input);
    const [fault] = verification.verdict().faults;
    if (fault) throw new Error(fault.says);
    return countTreeEvents(rows.trees());
  };
  const rates = await interleaved(
    rounds,
    () => perSecond(verify),
    () => readOnly(rows),
  );
  return { name: '– that it is whole and well-formed', ...rates, unit: 'events', note: 'in the bench’s process' };
}

export const bench: Bench = {
  tinySize: 12,
  measuresBeside: true,
  async run(members = 150, _part, beside): Promise<readonly Figure[]> {
    // Two thirds of them order in each round.
    const directory = await copyData({ members: 3 * Math.ceil(members / 3), years: 1 });
    const exported = join(directory, 'village.ndjson');
    const rows = new LogRows(join(directory, 'log'));
    try {
      runAudit(ownCheckout, ['export', 'village', '--data-dir', directory, '--to', exported]);
      return [
        ...(await measureCommand({ name: 'verify a log, all that it tells', goal: 0.25 }, directory, rows, beside)),
        await measureIntegrity(rows),
        ...(await measureCommand({ name: '– with the figures too, as for an export' }, exported, rows, beside)),
      ];
    } finally {
      rows.close();
      rmSync(directory, { recursive: true });
    }
  },
};
