// Law 14 for bank imports. A member makes transfers with its one reference. In one play, each is entered on its day,
// and names its bills. In another, the bank's list is imported weeks later, as its preview proposes.
import { omitBy, range, sortBy, sumBy } from 'es-toolkit';
import { matchBankRows, type BankRow } from '@jointly/bank-statements';
import * as domain from '@jointly/domain';
import { paper, testAssociation } from '@jointly/domain/testing';
import { formatMoney, localDay, money, parseMoney } from '@jointly/kernel';
import { matchOnOwnDays } from '../../../../../apps/api/src/features/accounts/members-rows';
import type { AccountItem } from '../../books';
import { Dice } from '../../dice';
import { consortium } from '../../moves/consortium';
import { advance } from '../../moves/course';
import { payIn } from '../../moves/payments';
import { created, Play } from '../../play';
import { readOutcome } from '../any-way/outcome';
import { requireSame, type Law } from '../law';
import { listRemarksOfAudit } from '../verdict';
import { billingMoves, disputeAnyBill, lifeMoves, listBills, payer, readAccount } from './account-life';

export const lateImport: Law = {
  title: 'Law 14, the day of a bank import does not matter',
  needsNoHistory: true,
  async check({ history, play }) {
    // All scripted histories have the seed 0, and would repeat one case.
    if (history.seed !== 0) await requireSameIfImportedLate(history.seed, play.world.timeZone);
  },
};

export async function requireSameIfImportedLate(seed: number, timeZone: string): Promise<void> {
  const dice = new Dice(seed + 141);
  const timely = beginAccount(dice, timeZone);
  const late = timely.fork();
  const rows: BankRow[] = [];
  for (const index of range(2 + dice.below(6))) {
    const [title, move] = dice.pick(Object.entries(lifeMoves));
    const isTransfer = index === 0 || dice.oneIn(5);
    const stepSeed = 1 + dice.below(1e6);
    const days = dice.pick([2, 10, 20]);
    if (isTransfer) timely.step('it makes a transfer', () => rows.push(transfer(timely)), stepSeed);
    else for (const play of [timely, late]) play.step(title, move, stepSeed);
    for (const play of [timely, late]) play.wait(days);
  }
  // Many banks list the latest row first.
  const listedRows = dice.oneIn(2) ? rows : rows.toReversed();
  const matches = await preview(late, listedRows);
  late.step('the list is imported', () => importRows(late, listedRows, matches), seed);
  const subject = `The rows ${JSON.stringify(rows)}\nImported late`;
  requireSame(`${subject}, the bills`, describeBills(late), describeBills(timely), late);
  requireSame(`${subject}, the lender’s record`, describeRecord(late), describeRecord(timely), late);
  requireSame(`${subject}, the figures`, await readFigures(late), await readFigures(timely), late);
  requireSame(`${subject}, the audit`, listRemarksOfAudit(late.world.log), [], late);
}

/** Gives the member some bills in November or December. One may be written off, and one disputed. */
function beginAccount(dice: Dice, timeZone: string): Play {
  const play = new Play({ timeZone });
  const step = (title: string, move: (play: Play) => unknown) => play.step(title, move, 1 + dice.below(1e6)).wait(3);
  if (dice.oneIn(6))
    play.step('a consortium is founded', () => (play.book = advance(play, consortium, consortium.open(play))));
  play.wait(dice.pick([20, 45]));
  step('a purchase is billed', billingMoves['a purchase is billed']!);
  for (const _ of range(dice.below(3))) step(...dice.pick(Object.entries(billingMoves)));
  if (dice.oneIn(3)) step('a bill is written off', lifeMoves['a bill is written off']!);
  if (dice.oneIn(5)) step('a bill is disputed', disputeAnyBill);
  play.wait(dice.pick([22, 5]));
  return play;
}

/**
 * The member pays one bill that has an amount of its own, or else all open bills. It may add money for what was written
 * off, and more.
 */
function transfer(play: Play): BankRow {
  const { dice, world } = play;
  const bills = sortBy(listBills(play), [({ dues }) => dues.at(-1)?.dueAt]).filter(({ disputed }) => !disputed);
  const open = bills.filter((bill) => bill.open > 0);
  const lost = bills.filter((bill) => bill.lost > 0);
  const single = open.filter((bill) => open.filter((rival) => rival.open === bill.open).length === 1);
  const paysOne = single.length > 0 && dice.oneIn(3);
  const paid = paysOne ? [dice.pick(single)] : [...open, ...lost];
  const extra = paysOne ? 0 : dice.pick([0, sumBy(lost, (bill) => bill.lost), 30_00, 900_00]);
  const minor = sumBy(paysOne ? paid : open, (bill) => bill.open) + extra || 50_00;
  const row = {
    day: localDay(play.now, world.timeZone),
    direction: 'IN',
    amount: formatMoney(money(minor, 'ETB')),
    text: `MEMBER 1 ${domain.makeMemberReference(payer, play.book)}`,
  } as const;
  enterRow(play, { ...row, text: 'Transfer' }, listIds(paid));
  return row;
}

const listIds = (bills: readonly AccountItem[]) => bills.map(({ itemId }) => itemId);

function enterRow(play: Play, { day, amount, text }: BankRow, [obligationId, ...furtherIds]: readonly string[]) {
  return payIn(play, payer, 0, {
    amount: parseMoney(amount, 'ETB'),
    paidAt: domain.startOfDate(day, play.world.timeZone),
    reference: text,
    evidence: paper,
    ...(play.book && { book: play.book }),
    ...(obligationId && { obligationId, furtherObligationIds: furtherIds }),
  });
}

/** Enters the rows as the preview proposes, and checks that it said what they then do. */
function importRows(play: Play, rows: readonly BankRow[], matches: Awaited<ReturnType<typeof preview>>): void {
  const sumLost = () => sumBy(listBills(play), ({ lost }) => lost);
  const lostBefore = sumLost();
  for (const [index, row] of rows.entries()) created(enterRow(play, row, matches[index]!.itemIds), 'itemId');
  const recovered = sumBy(matches, ({ effect }) => effect?.recovered.minor ?? 0);
  requireSame('The preview', { recovered }, { recovered: lostBefore - sumLost() }, play);
}

function preview(play: Play, rows: readonly BankRow[]) {
  const { world, book = null } = play;
  const members = [{ partyId: payer, paymentReference: domain.makeMemberReference(payer, book) }];
  const matches = matchBankRows(rows, { members, items: [], parties: [], payments: [], bills: [] }, () => false);
  const account = readAccount(play);
  const association = world.state<domain.ActiveAssociation>(domain.associationStream(testAssociation));
  const trial = account.status === 'OPEN' ? new domain.PaymentTrial(account, association, play.now) : undefined;
  return matchOnOwnDays(
    rows.map((row, index) => ({ row: { ...row, reference: row.text }, match: matches[index]! })),
    { bookId: book, currency: 'ETB', timeZone: world.timeZone, bills: [], trials: new Map([[payer, trial]]) },
  );
}

/** Law 12's balances contain unused write-offs, which are in no book. The lender's record has the true balance. */
const readFigures = async (play: Play) =>
  omitBy(await readOutcome(play), (_amount, name) => String(name).startsWith('balance of'));

const describeBills = (play: Play) =>
  Object.fromEntries(listBills(play).map(({ itemId, open, lost }) => [itemId, { open, lost }]));

/**
 * The record says when each payment was recorded, so the payments are left out. So is `isPrepaid`: if a payment and a
 * set-off were both there before a bill, either may settle it.
 */
function describeRecord(play: Play) {
  const counting = domain.getCounting(play.world.timeZone);
  const { bills, ...totals } = domain.computeAccountFigures(readAccount(play), 'ETB', play.now, counting);
  return { ...totals, bills: bills.map(({ payments: _payments, isPrepaid: _isPrepaid, ...bill }) => bill) };
}
