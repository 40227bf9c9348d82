// Law 12. The same purchase, sale, fair or use gives the same balances, savings and participation, in whichever way it
// is entered. A record adds no trust. Each way is played in a new association.
import { mapAsync, omit, pickBy } from 'es-toolkit';
import { ConfirmRecordedAction, RegisterSupplier, type Posting } from '@jointly/domain';
import { kindOfAction, type ResultLine } from '@jointly/indicators';
import { addTo, daysAfter, type EnterpriseId } from '@jointly/kernel';
import { listPostings } from '../../books';
import { listEvents } from '../../deeds/records';
import { Dice } from '../../dice';
import { payDebts } from '../../endings/ending';
import { addUpResultLines, withFigures } from '../../figures';
import { foundedAt, members } from '../../founding';
import { recordKinds } from '../../moves/record-statements';
import { Play } from '../../play';
import { requireSame, type Law } from '../law';
import { listRemarksOfAudit } from '../verdict';
import { asRecord } from './as-record';
import { anyCase, carrierId, type Case, type Way } from './cases';
import { longWay } from './long-way';
import { shortMachine } from './short-machine';
import { shortPurchase } from './short-purchase';
import { shortSale } from './short-sale';

/** Each of these is compared with the long way, for the kinds that it has. */
const listOtherWays = (isPaid: boolean): Readonly<Record<string, Partial<Way>>> => ({
  // On the long way somebody witnesses each use. Here its payment or the logbook does.
  'with a machine that is set up at once': shortMachine({ hasLogbook: !isPaid }),
  'as a billed record': asRecord,
  'at a known price': shortPurchase,
  'as a sale to a known buyer': shortSale,
});

export const anyWay: Law = {
  title: 'Law 12, the way does not matter',
  async check({ history, play }) {
    // The case follows from the seed alone. All scripted histories have the seed 0, and would repeat one case.
    if (history.seed === 0) return;
    const dice = new Dice(history.seed + 12);
    const papers = anyCase(dice, dice.pick(recordKinds));
    const isPaid = dice.oneIn(2);
    await requireSameByEachWay(papers, isPaid, play.world.timeZone);
    await requireNoTrust(papers, isPaid, play.world.timeZone);
  },
};

const enter = (way: Partial<Way>, papers: Case, timeZone: string): Play =>
  new Play({ timeZone }).step('it is entered', (play) => way[papers.kind]?.(play, papers));

/** All plays end on the same day, when unpaid bills are overdue. Commitments are judged at the last event. */
function finish(play: Play, isPaid: boolean): Play {
  if (isPaid) play.step('all debts are paid', payDebts);
  play.world.passTime(daysAfter(foundedAt, 80));
  return play.step('the end', () => play.officer(RegisterSupplier, { name: 'Last' }));
}

export async function requireSameByEachWay(papers: Case, isPaid: boolean, timeZone: string): Promise<void> {
  const long = finish(enter(longWay, papers, timeZone), isPaid);
  requireSame('The refusals on the long way', Object.fromEntries(long.refusals), {}, long);
  const expected = await readFigures(long);
  for (const [name, way] of Object.entries(listOtherWays(isPaid))) {
    if (!way[papers.kind]) continue;
    const play = finish(enter(way, papers, timeZone), isPaid);
    requireSame(`The audit ${name}`, { remarks: listRemarksOfAudit(play.world.log) }, { remarks: [] }, play);
    requireSame(`The figures ${name}, against the long way`, await readFigures(play), expected, play);
  }
}

async function readFigures(play: Play): Promise<object> {
  const lines = await withFigures(play.world, ({ results }) => results.lines());
  return pickBy(
    Object.fromEntries([...sumBalances(play), ...sumResults(lines, play.world.timeZone)]),
    (figure) => figure !== 0,
  );
}

/** The ledger accounts of the joint action itself differ by kind. A record does not name a sale's carrier. */
function nameAccount(account: string, { action, party }: Posting): string {
  if (action && account.includes(action.id)) return 'the joint action';
  const isOfThirdParty = party.kind === 'BOOK' || party.id === carrierId;
  return isOfThirdParty && account.startsWith('party:') ? 'a third party' : account;
}

function sumBalances({ world }: Play): Map<string, number> {
  const balances = new Map<string, number>();
  for (const posting of listPostings(world))
    for (const { account, minor } of posting.lines) addTo(balances, nameAccount(account, posting), minor);
  return balances;
}

/** Adds up the results for each kind, member and local day. */
function sumResults(lines: readonly ResultLine[], timeZone: string): Map<string, number> {
  const sums = new Map<string, number>();
  for (const { action, enterprise, at, amounts } of lines) {
    const subject = `${kindOfAction(action)} ${enterprise} ${new Date(at).toLocaleDateString('sv', { timeZone })}`;
    for (const [name, amount] of Object.entries(omit(amounts, ['deeds', 'due', 'kept'])))
      addTo(sums, `${subject} ${name}`, amount);
    if (amounts.deeds) sums.set(`${subject} took part`, 1);
  }
  return sums;
}

/**
 * Members are trusted as if nothing had happened, even if they confirm their rows and pay at once. An unpaid bill counts
 * as overdue, like dues, but only if its member has confirmed. Here all but the first member confirm.
 */
export async function requireNoTrust(papers: Case, isPaid: boolean, timeZone: string): Promise<void> {
  const confirming = papers.rows.slice(1).map(({ enterpriseId }) => enterpriseId);
  const recorded = enter(asRecord, papers, timeZone).step('members confirm', (play) => confirmRows(play, confirming));
  const debtors = isPaid || papers.kind === 'SALE' ? [] : confirming;
  const idle = await readTrust(finish(new Play({ timeZone }), isPaid));
  const reliability = idle.reliability.map((figure) => ({ ...figure, overdue: debtors.includes(figure.id) ? 1 : 0 }));
  const shown = await readTrust(finish(recorded, isPaid));
  requireSame('The trust after a record', shown, { ...idle, reliability }, recorded);
}

function confirmRows(play: Play, confirming: readonly EnterpriseId[]): void {
  for (const { data } of listEvents(play.world, 'JointActionRecorded'))
    for (const enterpriseId of confirming)
      play.member(ConfirmRecordedAction, { recordId: data.recordId, enterpriseId });
}

const readTrust = ({ world }: Play) =>
  withFigures(world, async ({ results, indicators }) => ({
    kept: addUpResultLines(await results.lines()).kept,
    reliability: await mapAsync(members, async (id) => ({ ...(await indicators.reliability(id)).figure, id })),
  }));
