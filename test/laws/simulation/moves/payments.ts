import * as domain from '@jointly/domain';
import { delegateOf, etb, paper, supplierId } from '@jointly/domain/testing';
import { money, type EnterpriseId } from '@jointly/kernel';
import { isMembersBill, listDebts, listItems, type AccountItem } from '../books';
import { members } from '../founding';
import { created, type Play } from '../play';
import { bookField, reason, type Moves } from './course';

type Payment = Parameters<typeof domain.EnterPayment.decide>[0]['data'];

const enterPayment = (play: Play, payment: Pick<Payment, 'party' | 'amount'> & Partial<Payment>) =>
  play.officer(domain.EnterPayment, { direction: 'IN', paidAt: play.now, reference: 'Transfer', ...payment });

/** A member pays without naming a bill. */
export const payIn = (play: Play, id: string, birr: number, details: Partial<Payment> = {}) =>
  enterPayment(play, { party: { kind: 'MEMBER', id }, amount: etb(birr), ...details });

const buildPaymentOfRest = ({ whose, open, minor }: AccountItem) =>
  ({ ...whose, amount: money(open, 'ETB'), direction: minor > 0 ? 'IN' : 'OUT' }) as const;

export const pay = (play: Play, debt: AccountItem, details: Partial<Payment> = {}) =>
  enterPayment(play, { ...buildPaymentOfRest(debt), obligationId: debt.itemId, ...details });

export const payBack = (play: Play, payment: AccountItem) => enterPayment(play, buildPaymentOfRest(payment));

export function settleAction(play: Play, actionId: string): void {
  for (const debt of listDebts(play.world)) if (debt.action?.id === actionId) pay(play, debt);
}

const anyDebt = ({ dice, world }: Play) => dice.pick(listDebts(world));
const anyOpenBill = ({ dice, world }: Play) => dice.pick(listDebts(world).filter(isMembersBill));
const anyItem = ({ dice, world }: Play, kind: AccountItem['kind']) =>
  dice.pick(listItems(world).filter((item) => item.kind === kind));
const identifyItem = ({ whose, itemId }: AccountItem) => ({ ...whose, itemId });

function reportPayment(play: Play, receipt?: { evidence: typeof paper }) {
  const bill = anyOpenBill(play);
  const delegates = [delegateOf(bill.whose.party.id as EnterpriseId)];
  const notice = { ...identifyItem(bill), amount: buildPaymentOfRest(bill).amount, paidAt: play.now, through: 'BANK' };
  play.send(domain.ReportPayment, { ...notice, ...play.dice.maybe({ evidence: paper }), ...receipt }, delegates);
  return { bill, delegates };
}

export const paymentMoves: Moves = {
  'a member reports a payment, and takes that back': (play) => {
    const { bill, delegates } = reportPayment(play);
    play.send(domain.WithdrawPaymentNotice, identifyItem(bill), delegates);
  },
  'a reported payment is not found': (play) =>
    play.officer(domain.DismissPaymentNotice, { ...identifyItem(reportPayment(play).bill), reason }),
  'a payment with a receipt is not found': (play) =>
    play.officer(domain.DismissPaymentNotice, {
      ...identifyItem(reportPayment(play, { evidence: paper }).bill),
      reason,
    }),
  'a member reports a payment': (play) => reportPayment(play),
  'a payment is entered late': (play) => {
    const details = { paidAt: play.now, ...play.dice.maybe({ evidence: paper }) };
    play.wait(play.dice.pick([12, 40]));
    pay(play, anyOpenBill(play), details);
  },
  'evidence is added to a payment': (play) =>
    play.officer(domain.AddPaymentEvidence, { ...identifyItem(anyItem(play, 'PAYMENT')), evidence: paper }),
  'a payment is reversed': (play) => {
    const dueAgain = play.dice.maybe({ dueAt: play.inDays(10) });
    play.officer(domain.ReverseItem, { ...identifyItem(anyItem(play, 'PAYMENT')), reason, ...dueAgain });
  },
  'a payment is corrected': (play) => {
    const { whose, itemId: replaces, minor } = anyItem(play, 'PAYMENT');
    const amount = money(Math.ceil(Math.abs(minor) * play.dice.pick([0.1, 1.1])), 'ETB');
    enterPayment(play, { ...whose, amount, direction: minor > 0 ? 'OUT' : 'IN', replaces });
  },
  'a payment moves to another member': (play) => {
    const wrongId = play.dice.pick(members);
    const correction = {
      replaces: created(payIn(play, wrongId, 80), 'itemId'),
      formerParty: { kind: 'MEMBER', id: wrongId } as const,
    };
    payIn(play, play.dice.pick(members.filter((id) => id !== wrongId)), 80, correction);
  },
  'a wrong amount is paid': (play) => {
    const debt = anyDebt(play);
    pay(play, debt, { amount: money(Math.ceil(debt.open * play.dice.pick([0.5, 0.999, 1.001, 10])), 'ETB') });
  },
  'a debt is written off': (play) =>
    play.officer(domain.WriteOff, { ...identifyItem(anyDebt(play)), reason, beforeDue: true }),
  'a write-off is reversed': (play) =>
    play.officer(domain.ReverseItem, { ...identifyItem(anyItem(play, 'WRITE_OFF')), reason }),
  'a bill is written off': (play) =>
    play.officer(domain.WriteOff, { ...identifyItem(anyOpenBill(play)), reason, beforeDue: true }),
  'a bill is paid without naming it': (play) => enterPayment(play, buildPaymentOfRest(anyOpenBill(play))),
  'a payment is entered for the wrong member': (play) =>
    payIn(play, play.dice.pick(members), anyOpenBill(play).open / 100),
  'a member pays ahead': (play) => payIn(play, play.dice.pick(members), play.dice.pick([1000, 50])),
  'a member gets a loan': (play) =>
    payIn(play, play.dice.pick(members), 300, { direction: 'OUT', dueAt: play.inDays(30), instalments: 3 }),
  'a member pays the supplier directly': (play) =>
    payIn(play, play.dice.pick(members), 100, { counterpart: { party: { kind: 'SUPPLIER', id: supplierId } } }),
  'a deposit is paid for a joint action': (play) => {
    const [id, { kind }] = play.dice.pick([...play.progress]);
    payIn(play, play.dice.pick(members), 200, {
      advanceFor: { kind, id },
      ...(kind !== 'consortium' && bookField(id)),
    });
  },
  'most debts are paid': (play) => {
    for (const debt of play.dice.most(listDebts(play.world).slice(0, 20))) pay(play, debt);
  },
};
