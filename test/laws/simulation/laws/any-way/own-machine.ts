// The group's own machine saves the same, whether its uses are in its logbook or in a record of the month.
import { omit } from 'es-toolkit';
import { enterRecord } from '../../moves/record';
import { requireSame } from '../law';
import { describeRecord } from './as-record';
import type { Case, Player } from './cases';
import { readOutcome } from './outcome';
import { playCase } from './playing';
import { setUpMachine, useInTurn } from './short-machine';

const byLogbook: Player = (play, papers) =>
  useInTurn(play, papers, setUpMachine(play, papers), { isBooked: false, hasLogbook: true });

/** The server sets `isOwnMachine` for a record that names such a machine and no supplier. */
const byRecord: Player = (play, papers) => {
  const statement = omit(describeRecord(papers), ['supplierId', 'isTurnover', 'salesTax']);
  enterRecord(play, { ...statement, settlement: 'OUTSIDE', machineId: setUpMachine(play, papers), isOwnMachine: true });
};

/** The machine costs the group nothing, so it has no suppliers' tax to pass on. @returns the saving */
export async function requireSameOnOwnMachine(hire: Case): Promise<number | undefined> {
  const papers: Case = { ...hire, bills: 'paid', taxRate: hire.rules.salesTax ? hire.taxRate : '0' };
  const readSaving = async (enter: Player) => {
    const play = playCase(papers, enter);
    requireSame('The refusals on the group’s own machine', [...play.refusals], [], play);
    return (await readOutcome(play))['2026 saved'];
  };
  const saved = await readSaving(byLogbook);
  requireSame(`The saving by record in ${JSON.stringify(papers)}`, { saved: await readSaving(byRecord) }, { saved });
  return saved;
}
