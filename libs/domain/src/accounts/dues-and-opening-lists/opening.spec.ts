import { instant } from '@jointly/kernel';
import { associationBook } from '../../framework/streams';
import {
  Bookkeepers,
  Disputes,
  etb,
  idIn,
  itemsOfBatch,
  lastYearEnd,
  memberId,
  Story,
  supplierId,
  treasurer,
} from '../../testing';
import { freeReserve } from '../state/balances';
import { classOfAccount, openingKind } from '../chart';
import { EnterTransfer } from '../commands/enter-transfer';
import { memberParty, supplierParty } from '../settlement/postings';

const first = memberId(1);
const second = memberId(2);
const dueAt = instant('2025-11-30T00:00:00Z');
const debt = { kind: 'RECEIVABLE', party: memberParty(first), amount: etb(400), dueAt } as const;

function opened() {
  const story = new Story();
  const books = new Bookkeepers(story);
  const list = books.proposeOpening(
    debt,
    { kind: 'BANK', amount: etb(10_000) },
    { kind: 'CASH', amount: etb(500) },
    { kind: 'PAYABLE', party: memberParty(second), amount: etb(50) },
    { kind: 'PAYABLE', party: supplierParty(supplierId), amount: etb(2_000), document: 'A-17' },
    { kind: 'CAPITAL', amount: etb(3_000) },
    { kind: 'LOAN', amount: etb(1_500) },
  );
  expect(story.entries).toEqual([]);
  books.approve(list);
  const balances = () =>
    Object.fromEntries(
      story.entries.map(({ account }) => [account, story.balance(account) / 100]).filter(([, amount]) => amount),
    );
  return { story, books, list, balances, reserve: () => freeReserve(story.account(associationBook)) };
}

describe('A list of opening balances', () => {
  it('posts bank, cash, open items, capital and loans, and posts the difference to the free reserve', () => {
    const { balances, reserve } = opened();
    const parties = { [`party:${first}`]: 400, [`party:${second}`]: -50, [`party:${supplierId}`]: -2_000 };
    expect(balances()).toEqual({ bank: 10_000, cash: 500, ...parties, equity: -3_000, loan: -1_500, reserve: -4_350 });
    expect(reserve()).toBe(4_350_00);
  });

  it.each([50, -50])('posts tax of %d that is owed or will be refunded', (tax) => {
    const { books, balances } = opened();
    books.approve(books.proposeOpening({ kind: 'TAX', amount: etb(tax) }));
    expect(balances()).toMatchObject({ tax: -tax, reserve: tax - 4_350 });
  });

  it('posts only to assets, liabilities and equity, never to income or expenses', () => {
    const { story, list } = opened();
    expect(new Set(story.entries.map(({ account }) => classOfAccount(account)))).toEqual(
      new Set(['ASSET', 'LIABILITY', 'EQUITY']),
    );
    expect(
      story.world.facts(story.of(/^(account|batch)-/)).filter(({ fact }) => /^(saving|obligationDue)/.test(fact)),
    ).toEqual([]);
    expect(story.account(first).items.get(itemsOfBatch(list)[0]!)).toMatchObject({
      datedAt: lastYearEnd,
      dues: [{ dueAt }],
    });
  });

  it('creates debts and a loan that can be paid off like any others', () => {
    const { story } = opened();
    story.pay(first, 400_00);
    story.pay(supplierId, 2_000_00);
    story.confirm(
      story.does(EnterTransfer, { amount: etb(1_500), from: 'BANK', to: 'LOAN', reason: 'Paid back.' }, treasurer),
    );
    expect([story.owes(first), story.owes(supplierId), story.balance('loan'), story.balance('bank')]).toEqual([
      0, 0, 0, 6_900_00,
    ]);
  });

  it('can be disputed by a member, and a reduction is charged to the reserve', () => {
    const { story, books, list, balances, reserve } = opened();
    const disputes = new Disputes(story);
    const action = { kind: openingKind, id: idIn(list, 'batchId') } as const;
    disputes.decides(disputes.opens({ enterpriseId: first, lineId: itemsOfBatch(list)[0]!, action }), {
      amount: etb(100),
    });
    expect([story.owes(first), reserve(), story.balance('opening')]).toEqual([100_00, 4_050_00, 0]);
    books.approve(books.proposeReversal(list));
    expect([balances(), reserve(), story.world.startOver()]).toEqual([{}, 0, []]);
  });

  it('can be reversed for one party, whose balance a new list then sets', () => {
    const { story, books, list, reserve } = opened();
    expect(books.proposeOpening(debt).refusal?.code).toBe('OPENED_ALREADY');
    books.approve(books.proposeReversal(list, first));
    books.approve(books.proposeOpening({ ...debt, amount: etb(40) }));
    expect([story.owes(first), reserve(), story.balance('opening')]).toEqual([40_00, 3_990_00, 0]);
  });

  it('is refused if an earlier list has already set the bank balance', () => {
    const { story, books, list } = opened();
    expect(books.proposeOpening({ kind: 'BANK', amount: etb(1) }).refusal?.code).toBe('OPENED_ALREADY');
    expect(story.entersReversal(associationBook, itemsOfBatch(list)[1]!).refusal?.code).toBe('CORRECTED_ELSEWHERE');
  });

  it('accepts an overdraft, which makes the free reserve negative', () => {
    const story = new Story();
    const books = new Bookkeepers(story);
    books.approve(books.proposeOpening({ kind: 'BANK', amount: etb(-70) }));
    expect([story.balance('bank'), freeReserve(story.account(associationBook))]).toEqual([-70_00, -70_00]);
  });

  it.each([
    ['a debt of nobody', { kind: 'RECEIVABLE', amount: etb(1) }, 'lines.0.party'],
    ['cash of a member', { ...debt, kind: 'CASH' }, 'lines.0.party'],
    ['cash below zero', { kind: 'CASH', amount: etb(-1) }, 'lines.0.amount'],
  ] as const)('is refused with %s', (_what, line, field) => {
    expect(new Bookkeepers(new Story()).proposeOpening(line).refusal?.message).toContain(field);
  });
});
