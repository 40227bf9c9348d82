// Plays random versions of a record between payments, write-offs and disputes, and checks the accounts after each step.
import { sumBy, uniq } from 'es-toolkit';
import * as fc from 'fast-check';
import { daysBefore, money } from '@jointly/kernel';
import { calculateRecordTotal, ConfirmRecordedAction, WithdrawRecordedAction, type RecordStatement } from '.';
import { isOutlay } from '../../accounts/chart';
import { checkEvent, emptyCheck } from '../../accounts/check';
import { findDebtId } from '../../accounts/state/debts';
import { isChangeByDispute } from '../../accounts/state/item-ids';
import { passDays } from '../../accounts/trust.fixture';
import { associationBook, supplierStream } from '../../framework/streams';
import {
  delegateOf,
  Disputes,
  etb,
  memberId,
  RecordStory,
  supplierId,
  testAssociation,
  isLongRun,
} from '../../testing';
import { supplierRegistered } from '../../testing/parties';
import { listDebtChanges } from './billing';

const secondSupplier = 'supplier_second';
const parties = [memberId(1), memberId(2), memberId(3), supplierId, secondSupplier, associationBook];

const anyStep = fc.record({
  move: fc.constantFrom(
    ...(['state', 'state', 'state', 'withdraw', 'pay', 'pay', 'writeOff', 'dispute', 'confirm'] as const),
  ),
  party: fc.constantFrom(memberId(1), memberId(1), ...parties),
  share: fc.constantFrom(0.4, 1),
  goods: fc.constantFrom(200, 480, 701),
  extra: fc.constantFrom(0, 30, 70),
  quantities: fc.constantFrom([3, 2, 1], [1, 2, 3], [0, 1, 1]),
  daysEarlier: fc.constantFrom(0, 0, 50),
  supplier: fc.constantFrom(supplierId, supplierId, secondSupplier),
  reference: fc.constantFrom('A', 'A', 'B', undefined),
  payers: fc.constantFrom<number[]>([], [], [1], [1], [2], [1, 3]),
  settlement: fc.constantFrom(...(['BILLED', 'BILLED', 'BILLED', 'OUTSIDE'] as const)),
});
type Step = typeof anyStep extends fc.Arbitrary<infer Value> ? Value : never;

const termsByKind = {
  PURCHASE: { purchaseFee: '0.035', salesTax: '0.19' },
  SALE: { tax: etb(21), commission: etb(10) },
  CAMPAIGN: { isTurnover: true },
  MACHINE: { isTurnover: true },
};

class History extends RecordStory {
  readonly disputes = new Disputes(this);
  readonly disputing = new Set<string>();
  lastStatement: object;

  constructor(readonly kind: RecordStatement['kind']) {
    super({ rules: { salesTax: '0.19' } });
    this.world.tell(supplierStream(testAssociation, secondSupplier), supplierRegistered(secondSupplier));
    this.lastStatement = { kind, settlement: 'BILLED' };
    this.saves(10_000_00).records(this.lastStatement);
  }

  itemsOf(party: string) {
    return [...(this.account(party).items?.values() ?? [])].filter(({ kind }) => kind === 'OBLIGATION');
  }

  play(step: Step): void {
    const { move, party, share } = step;
    const bill = this.itemsOf(party).find(({ open }) => open > 0);
    const minor = Math.ceil((bill?.open ?? 0) * share);
    const enterpriseId = this.members.find((id) => id === party);
    passDays(this, move === 'writeOff' ? 32 : 1);
    if (move === 'state') this.states(step);
    if (move === 'withdraw' && !this.tries(WithdrawRecordedAction, { reason: 'Wrong.' }).refusal) this.approves();
    if (move === 'confirm' && enterpriseId)
      this.tries(ConfirmRecordedAction, { enterpriseId }, delegateOf(enterpriseId));
    if (!bill) return;
    if (move === 'pay') this.pay(party, minor, { direction: bill.minor > 0 ? 'IN' : 'OUT', obligationId: bill.itemId });
    if (move === 'writeOff' && bill.minor > 0) this.writeOff(party, bill.itemId);
    if (move !== 'dispute' || !enterpriseId || bill.minor < 0 || this.disputing.has(party)) return;
    this.disputing.add(party);
    const dispute = this.disputes.opens({ enterpriseId, lineId: bill.itemId, action: bill.action! });
    this.disputes.decides(dispute, { amount: money(Math.floor(minor / 2), this.currency) });
  }

  private states({ goods, extra, quantities, daysEarlier, supplier, reference, settlement, payers }: Step): void {
    const { kind } = this;
    const rows = quantities.flatMap((quantity, index) =>
      quantity ? { enterpriseId: memberId(index + 1), quantity: `${quantity}` } : [],
    );
    const extraField = { PURCHASE: 'tax', SALE: 'costs', CAMPAIGN: 'grant', MACHINE: 'costs' }[kind];
    const figures = {
      ...(settlement === 'BILLED' && extra > 0 && termsByKind[kind]),
      kind,
      settlement,
      rows,
      amount: etb(goods),
      [extraField]: etb(extra),
    };
    const happenedAt = daysBefore(this.flour.happenedAt, daysEarlier);
    const mayHavePayers = kind !== 'SALE' && (kind !== 'CAMPAIGN' || settlement === 'BILLED');
    const total = calculateRecordTotal({ ...this.flour, ...figures }, this.currency);
    const amount = { ...total, minor: total.minor / payers.length };
    const paidBy = mayHavePayers ? payers.map((payer) => ({ enterpriseId: memberId(payer), amount })) : [];
    const { current } = this.record;
    this.lastStatement = { ...figures, paidBy, ...(current && { happenedAt, supplierId: supplier, reference }) };
    if (current) this.corrects(this.lastStatement);
    else this.records(this.lastStatement);
  }
}

/** Checks either the party's outlay, or its other items. */
function expectRightAccount(history: History, party: string, ofOutlay: boolean): void {
  const { current: after } = history.record;
  const debts = listDebtChanges({ before: undefined, after, currency: history.currency });
  const debt = debts.find((listed) => listed.party.id === party && Boolean(listed.isOutlay) === ofOutlay)?.minor ?? 0;
  const items = history.itemsOf(party).filter((item) => isOutlay(item) === ofOutlay);
  const addUp = (keeps: (item: (typeof items)[number]) => boolean) => sumBy(items.filter(keeps), ({ minor }) => minor);
  expect(addUp((item) => !isChangeByDispute(item))).toBe(debt);
  const originals = items.filter(({ undoes }) => !undoes);
  const debtIds = uniq(originals.map((item) => findDebtId(history.account(party).items, item)));
  // A seller or payer can have both a credit and a bill to return some.
  const isCredited = ofOutlay || history.kind === 'SALE';
  expect(debtIds.length).toBeLessThanOrEqual(isCredited && party.startsWith('enterprise') ? 2 : 1);
  if (debt === 0 && !isCredited) expect(addUp(() => true)).toBe(0);
  if (!history.disputing.has(party)) expect(addUp(({ datedAt }) => datedAt === after?.happenedAt)).toBe(debt);
  if (party !== after?.supplierId) return;
  expect(originals.filter(({ left, document }) => left > 0 && document !== after.reference)).toEqual([]);
}

/** Fee and tax stand only on the day of the version that counts. */
function expectRightTransfers(history: History): void {
  const items = [...(history.account(associationBook).items?.values() ?? [])];
  const outdated = items
    .filter(({ itemId }) => itemId.startsWith('transfer_'))
    .filter(({ datedAt }) => datedAt !== history.record.current?.happenedAt);
  if (!history.record.current) expect(history.balance('tax')).toBe(0);
  expect(sumBy(outdated, ({ minor }) => minor)).toBe(0);
}

function expectSoundPostings(history: History, party: string): void {
  let checked = emptyCheck;
  for (const event of history.of(new RegExp(`^account-.*${party}$`))) {
    const { faults, ...next } = checkEvent(checked, event as never);
    expect(faults).toEqual([]);
    checked = next;
  }
}

function expectSameWhenEnteredAgain(history: History): void {
  const listFigures = () => [parties.map((party) => history.owes(party)), history.balance('loss')];
  const before = listFigures();
  if (!history.record.current || history.tries(WithdrawRecordedAction, { reason: 'Wrong.' }).refusal) return;
  history.approves();
  history.corrects(history.lastStatement);
  expect(listFigures()).toEqual(before);
}

test.each(['PURCHASE', 'SALE', 'CAMPAIGN', 'MACHINE'] as const)(
  'The accounts follow any history of a %s',
  async (kind) => {
    const property = fc.property(fc.array(anyStep, { maxLength: 16, size: 'max' }), (steps) => {
      const history = new History(kind);
      for (const step of steps) {
        history.play(step);
        for (const party of parties) for (const ofOutlay of [false, true]) expectRightAccount(history, party, ofOutlay);
        expectRightTransfers(history);
        expect(history.balance(/^action:/)).toBe(0);
      }
      expectSameWhenEnteredAgain(history);
      for (const party of parties) expectSoundPostings(history, party);
      expect(history.world.startOver()).toEqual([]);
    });
    await fc.assert(property, { seed: 7, numRuns: isLongRun ? 30 : 8, endOnFailure: true });
  },
);
