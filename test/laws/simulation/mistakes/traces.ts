// The figures in which a mended mistake must leave no trace.
import { uniq } from 'es-toolkit';
import type { Posting, RecordedAction } from '@jointly/domain';
import { addTo } from '@jointly/kernel';
import { AccountQueries, accounts, facts } from '@jointly/read-models';
import { listItems } from '../books';
import { listStates } from '../deeds/records';
import { createFigureQueries, withReadModels, type Figures } from '../figures';
import { members } from '../founding';
import { findVersion } from '../moves/record';
import { listOpenMemberDebts } from '../moves/repayments';
import type { Play } from '../play';

/** A corrected split or run of dues keeps its id, and one that is entered again has a new one. */
function nameAction(play: Play, id: string): string {
  if (id.startsWith('batch_')) return 'dues';
  return id.startsWith('recorded_') && findVersion(play, id)?.splitBy ? 'splits' : id;
}

function readMemberDebts(play: Play): Map<string, number> {
  const figures = new Map<string, number>();
  for (const { recordId } of listStates<RecordedAction>(play.world, 'recordedAction'))
    for (const { debtorId, creditorId, open } of listOpenMemberDebts(play, recordId))
      addTo(figures, `${debtorId} owes ${creditorId}`, open);
  return figures;
}

async function readResults(play: Play, { results, indicators }: Figures): Promise<Map<string, number>> {
  const figures = new Map<string, number>();
  for (const { action, enterprise, amounts } of await results.lines()) {
    const { deeds, ...sums } = amounts;
    const subject = `${nameAction(play, action.id)} ${enterprise}`;
    for (const [name, amount] of Object.entries(sums)) addTo(figures, `${subject} ${name}`, amount);
    if (deeds) figures.set(`${subject} took part`, 1);
  }
  for (const id of members)
    figures.set(`${id} reliability`, Number((await indicators.reliability(id)).figure.expected));
  return figures;
}

/** What each machine was written down by, for each accounting date and ledger account. */
function readDepreciation({ world }: Play): Map<string, number> {
  const figures = new Map<string, number>();
  for (const event of world.log.filter(({ type }) => type === 'ItemPosted')) {
    const { action, against, to, amount, datedAt = event.occurredAt } = event.data as unknown as Posting;
    if (against === 'asset' && to) addTo(figures, `${action?.id} written down to ${to} at ${datedAt}`, amount.minor);
  }
  return figures;
}

async function readBooks({ world }: Play, queries: AccountQueries): Promise<Map<string, number>> {
  const figures = new Map<string, number>();
  for (const book of uniq([undefined, ...listItems(world).map(({ whose }) => whose.book)])) {
    const name = book ?? 'association';
    const { moneyIn, moneyOut } = await queries.cashBookTotals(book ? { book } : {});
    figures.set(`${name} money in`, moneyIn).set(`${name} money out`, moneyOut);
    for (const { account, balance } of await queries.balances(book ? { book } : {}))
      addTo(figures, `${name} ${account} balance`, balance.minor);
  }
  return figures;
}

/** Balances, money in and out, depreciation, members' debts, results, participation and reliability. Zeros are left out. */
export const readAllFigures = (play: Play): Promise<[name: string, figure: number][]> =>
  withReadModels(play.world, [facts, accounts], async (open) => {
    const results = await readResults(play, createFigureQueries(open(facts)));
    const books = await readBooks(play, new AccountQueries(open(accounts)));
    return [...books, ...readDepreciation(play), ...readMemberDebts(play), ...results].filter(
      ([, figure]) => figure !== 0,
    );
  });

/**
 * Takes parties' payments out of the money in and out. If people paid by a wrong figure and settled the difference,
 * the cash books of two plays must differ by exactly those payments.
 */
export function deductPayments(allFigures: [string, number][], { world }: Play): [name: string, figure: number][] {
  const figures = new Map(allFigures);
  for (const { whose, kind, undoes, minor, left } of listItems(world))
    if (kind === 'PAYMENT' && undoes === undefined)
      addTo(figures, `${whose.book ?? 'association'} money ${minor < 0 ? 'in' : 'out'}`, -left);
  return [...figures].filter(([, figure]) => figure !== 0);
}
