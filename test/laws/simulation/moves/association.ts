// What happens outside joint actions: time, membership, dues and the association's own books.
import * as domain from '@jointly/domain';
import { etb, oilCluster, paper } from '@jointly/domain/testing';
import { listSplits } from '../deeds/records';
import { foundedAt, members } from '../founding';
import { created, type Play } from '../play';
import { reason, type Moves } from './course';
import { markMoves } from './mark';
import { payIn } from './payments';

const period = (play: Play) => ({ periodStartsAt: play.now, periodEndsAt: play.inDays(30), dueAt: play.inDays(14) });
const entry = (play: Play) => ({
  amount: etb(play.dice.typed(120)),
  paidAt: play.now,
  reason: 'For the office.',
  evidence: paper,
});

function chargeDues(play: Play) {
  const firm = { size: 'MICRO', kind: 'FIRM', clusterId: oilCluster, joinedAt: foundedAt } as const;
  const payers = members.map((id) => ({ id, ...firm }));
  return play.officer(domain.ProposeDues, {
    title: 'Dues',
    ...period(play),
    rates: [{ amount: etb(60) }],
    payers,
    isInvoiced: true,
  });
}

/** A member leaves. Three times in four it is admitted again, since few members would be left otherwise. */
export function leave(play: Play): void {
  const enterpriseId = play.dice.pick(members);
  play.officer(domain.EndMembership, { enterpriseId, reason: 'It moves away.' });
  if (!play.dice.oneIn(4)) play.officer(domain.AdmitMember, { enterpriseId });
}

export function closeYear(play: Play): void {
  const { yearEndsAt } = play.world;
  play.world.passTime(yearEndsAt);
  play.officer(domain.CloseYear, { yearEndsAt, cashCounted: etb(0), isBankCompared: true });
}

/** Splits have their own dice, so that the other decisions stay the same when law 15 leaves the splits out. */
function decideOnWaiting(play: Play): void {
  const changeIds = listSplits(play.world).flatMap(({ recordId }) => play.ids(recordId, 'changeId'));
  const diceOfSplits = play.dice.aside();
  for (const proposal of play.waiting.splice(0)) {
    const dice = changeIds.includes(proposal.id) ? diceOfSplits : play.dice;
    play.decide(proposal, dice.oneIn(4) ? 'reject' : 'approve');
  }
}

export const associationMoves: Moves = {
  ...markMoves,
  'the books get an opening list': (play) => {
    const party = { kind: 'MEMBER', id: play.dice.pick(members) } as const;
    const lines = [{ kind: 'RECEIVABLE' as const, party, amount: etb(75), dueAt: foundedAt }];
    play.officer(domain.ProposeOpeningList, { datedAt: foundedAt, lines });
  },
  'dues are charged, and their title, amount and due date are corrected': (play) => {
    const run = chargeDues(play);
    const batchId = created(run, 'batchId');
    const lines = (run.events[0]?.data['lines'] ?? []) as domain.BatchLine[];
    const amounts = lines
      .slice(0, 1)
      .map(({ kind, amount: wrong }) => ({ kind, wrong, right: etb(play.dice.pick([7, 700])) }));
    play.officer(domain.EditBatchTitle, { batchId, title: 'Dues of the members' });
    play.officer(domain.CorrectBatch, { batchId, amounts, ...play.dice.maybe({ dueAt: play.inDays(45) }), reason });
    if (!play.dice.oneIn(2)) play.officer(domain.ReverseBatch, { batchId, reason });
  },
  'dues are charged and taken back': (play) => {
    const onlyOneMember = play.dice.maybe({ partyId: play.dice.pick(members) });
    play.officer(domain.ReverseBatch, { batchId: created(chargeDues(play), 'batchId'), reason, ...onlyOneMember });
  },
  'dues are charged, and one line is corrected': (play) => {
    const run = chargeDues(play);
    const { itemId, party } = play.dice.pick((run.events[0]?.data['lines'] ?? []) as domain.BatchLine[]);
    const line = { batchId: created(run, 'batchId'), itemId, ...(party && { partyId: party.id }) };
    play.officer(domain.ReverseBatch, { ...line, amount: etb(play.dice.pick([7, 700])), reason });
  },
  'dues are charged': chargeDues,
  'tax is paid, and some of it is refunded': (play) => {
    play.officer(domain.EnterTransfer, { from: 'BANK', to: 'TAX', amount: etb(play.dice.typed(90)), reason });
    play.officer(domain.EnterTransfer, { from: 'TAX', to: 'BANK', amount: etb(20), reason });
  },
  'a training is charged': (play) => {
    const charge = { title: 'Training', account: 'revenue:services', amount: etb(40), ...period(play) };
    const credit = play.dice.maybe({ isCredit: true });
    play.officer(domain.ProposeCharges, { ...charge, ...credit, isRepeated: true, memberIds: play.dice.most(members) });
  },
  'the office has income and expenses': (play) => {
    play.officer(domain.EnterIncome, { category: 'DONATIONS', ...entry(play) });
    play.officer(domain.EnterExpense, { category: 'RENT', ...entry(play) });
    play.officer(domain.EnterIncomeOrExpense, { account: 'expense:office', ...entry(play) });
  },
  'a savings account is opened and used': (play) => {
    const bankAccount = 'bank:savings';
    play.officer(domain.SetBankAccount, { account: bankAccount, name: play.dice.pick(['Savings', 'Deposit']) });
    play.officer(domain.ProposeOpeningList, {
      datedAt: foundedAt,
      lines: [{ kind: 'BANK', bankAccount, amount: etb(250) }],
    });
    play.officer(domain.EnterIncome, { category: 'INTEREST', bankAccount, ...entry(play) });
    play.officer(domain.EnterExpense, { category: 'BANK_FEES', bankAccount, ...entry(play) });
    payIn(play, play.dice.pick(members), 50, { bankAccount });
    const transfer = { from: 'BANK', to: 'BANK', amount: etb(600), reason } as const;
    const replaces = created(play.officer(domain.EnterTransfer, { ...transfer, toBankAccount: bankAccount }), 'itemId');
    play.officer(domain.EnterTransfer, {
      ...transfer,
      amount: etb(60),
      fromBankAccount: bankAccount,
      ...play.dice.maybe({ replaces }),
    });
  },
  'the rules change': (play) =>
    play.officer(
      domain.ChangeRules,
      play.dice.pick([{ invoiceTolerance: '0.2' }, { paymentDueDays: 10 }, { graceDays: 5 }, { purchaseFee: '0.05' }]),
    ),
  'a joint action gets a new title': (play) => {
    const id = play.dice.pick([...play.progress.keys()]);
    play.aside('a new title', () => play.officer(domain.CorrectEntry, { id, name: `Renamed at ${play.now}` }));
  },
  'a member leaves': leave,
  'officers decide on what has waited': decideOnWaiting,
  'days pass': (play) => play.wait(play.dice.pick([1, 5, 12])),
  'months pass': (play) => play.wait(play.dice.pick([40, 40, 130])),
  'the year is closed': closeYear,
  'the year is reopened': (play) => play.officer(domain.ReopenYear, { yearEndsAt: play.world.yearEndsAt, reason }),
};
