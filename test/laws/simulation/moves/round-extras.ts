// Goods that are not on a round's list, members' answers in place of slips, and differences of scales.
import * as domain from '@jointly/domain';
import { paper, price } from '@jointly/domain/testing';
import { members } from '../founding';
import type { Play } from '../play';
import type { Detours } from './course';
import { articlesOf, roundOf } from './round-billing';
import { billing } from './round-settling';

const goods = [
  { source: 'SHELF', name: 'Honey', unit: 'jar', unitPrice: price('60'), taxRate: '0.15' },
  { source: 'DELIVERY', name: 'Rye flour', unit: 'piece', unitPrice: price('9') },
  { source: 'LEFTOVERS', basedOn: 'FLOUR', unitPrice: price('4') },
  { source: 'SHELF', name: 'Crate', unit: 'crate', deposit: price('3') },
  { source: 'DELIVERY', name: 'Keg', unit: 'keg', deposit: price('30') },
] as const;

function takeExtra(play: Play, roundId: string): void {
  const taking = { enterpriseId: play.dice.pick(members.toReversed()), quantity: play.dice.pick(['2', '1']) };
  play.officer(domain.RecordRoundExtra, { roundId, ...play.dice.pick(goods), ...taking, evidence: paper });
}

function answerAll(play: Play, roundId: string): void {
  const round = roundOf(play, roundId);
  for (const enterpriseId of round.asked?.keys() ?? []) {
    const total = domain.costOfTaking(round, articlesOf(play, roundId), domain.listLinesToConfirm(round, enterpriseId));
    play.member(domain.AnswerRoundTaking, { roundId, enterpriseId, total, isAccepted: !play.dice.oneIn(4) });
  }
}

/** Two jars are worth more than `slipFrom`. */
function askMember(play: Play, roundId: string, enterpriseId = play.dice.pick(members)): void {
  play.officer(domain.RecordRoundExtra, { roundId, ...goods[0], enterpriseId, quantity: '2', asksMember: true });
}

function correctPrice(play: Play, roundId: string): void {
  takeExtra(play, roundId);
  const extra = roundOf(play, roundId).extras?.last();
  if (!extra) return;
  const { code: corrects, unitDecimals: _decimals, recordedBy: _recorder, ...figures } = extra;
  const unitPrice = price(play.dice.pick(['70', '2']));
  play.officer(domain.RecordRoundExtra, { roundId, ...figures, corrects, unitPrice });
  if (!play.dice.oneIn(3)) answerAll(play, roundId);
}

/** The crates may be those of an earlier round. */
function returnCrates(play: Play, roundId: string): void {
  const enterpriseId = play.dice.pick(members);
  const crates = { roundId, ...goods[3], enterpriseId, quantity: '2', evidence: paper };
  if (!play.dice.oneIn(2)) play.officer(domain.RecordRoundExtra, crates);
  const set = play.world.log.find(({ type, data }) => type === 'RoundExtraSet' && data['name'] === 'Crate');
  const lines = [{ article: (set?.data['code'] ?? 'OIL') as string, quantity: '1' }];
  play.officer(domain.RecordRoundEmpties, { roundId, enterpriseId, lines, isFromEarlierRounds: true });
}

/** The member may never have paid such a deposit. Sometimes the count is corrected after its billing. */
function returnByDeposit(play: Play, roundId: string): void {
  const member = { roundId, enterpriseId: play.dice.pick(members) };
  const byDeposit = { deposit: price(play.dice.pick(['0.5', '3'])), quantity: play.dice.pick([9, 2]) };
  const tax = play.dice.maybe({ depositTaxRate: '0.15' });
  billing(() => play.officer(domain.RecordRoundEmpties, { ...member, byDeposit, ...tax }))(play, roundId);
  const round = roundOf(play, roundId);
  const article = round.empties?.get(member.enterpriseId)?.findKey((_line, code) => domain.isByDeposit(round, code));
  if (!article || !play.dice.oneIn(3)) return;
  const lines = [{ article, quantity: play.dice.pick(['0', '5']) }];
  billing(() => play.officer(domain.RecordRoundEmpties, { ...member, lines, isCorrection: true }))(play, roundId);
}

function takeMoreThanArrived(play: Play, roundId: string): void {
  const quantity = String(Number(domain.getReceivedQuantity(roundOf(play, roundId), 'FLOUR')) + 1);
  const taking = { enterpriseId: play.dice.pick(members), lines: [{ article: 'FLOUR', quantity }] };
  play.officer(domain.RecordRoundHandOut, { roundId, members: [taking], evidence: paper });
}

function acceptAhead(play: Play, roundId: string): void {
  takeExtra(play, roundId);
  for (const { key } of domain.figuresToAccept(roundOf(play, roundId), articlesOf(play, roundId)))
    play.officer(domain.AcceptRoundFigures, { roundId, accepts: [key] });
}

export const withExtras: Detours = {
  'a member takes goods that are not listed': takeExtra,
  'a member is asked in place of a slip': (play, roundId) => {
    askMember(play, roundId);
    if (!play.dice.oneIn(4)) answerAll(play, roundId);
  },
  'goods that wait for a member are withdrawn': (play, roundId) => {
    const enterpriseId = play.dice.pick(members);
    askMember(play, roundId, enterpriseId);
    play.officer(domain.WithdrawRoundTaking, { roundId, enterpriseId });
  },
  'members take more than arrived': takeMoreThanArrived,
  'a price is accepted before the billing': acceptAhead,
};

export const extrasAfterBilling: Detours = {
  'a member takes goods that are not listed after the bills': billing(takeExtra),
  'a price that is not listed is corrected': billing(correctPrice),
  'a member returns crates': billing(returnCrates),
  'empties come back by their deposit': returnByDeposit,
};

const sellFromShelfAfter = (dayCount: number) =>
  billing((play, roundId) => {
    play.officer(domain.ChangeRoundDeadline, { roundId });
    play.wait(dayCount);
    play.officer(domain.SkipRoundOrder, { roundId });
    takeExtra(play, roundId);
  });

export const sellFromShelfOnly = sellFromShelfAfter(0);
export const sellFromShelfAfterFailure = sellFromShelfAfter(15);
