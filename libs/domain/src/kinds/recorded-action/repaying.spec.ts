import * as fc from 'fast-check';
import { range, sumBy } from 'es-toolkit';
import { coordinator, delegateOf, etb, memberId, paper, RecordStory, SplitStory } from '../../testing';
import { ConfirmRecordedAction, ObjectToRecordedAction } from './answers';
import { findCountedVersion } from './counted-parts';
import { findMemberDebt, listAskedMembers, listMemberDebts, noDebt, offsetDebts } from './member-debts';
import { describeRepaid } from './payers';
import { WithdrawRecordedAction } from './recording';
import { MarkRepaid } from './repaying';

type Amounts = Readonly<Record<number, number>>;
const byMember = (amounts: Amounts) =>
  Object.entries(amounts).map(([member, amount]) => ({ enterpriseId: memberId(Number(member)), amount: etb(amount) }));

/** Members 1 to 3 have equal shares in what these members paid. Six of it are tax. */
const paidBy = (outlays: Amounts) => ({
  amount: etb(sumBy(Object.values(outlays), Number) - 6),
  tax: etb(6),
  costs: undefined,
  rows: [1, 2, 3].map((member) => ({ enterpriseId: memberId(member), quantity: '1' })),
  paidBy: byMember(outlays),
});

class DebtStory extends RecordStory {
  get debts() {
    return listMemberDebts(this.record.current, this.record.repayments);
  }

  /** Such as "2>1 30" if member 2 owes member 1 that much. */
  get open() {
    const openDebts = this.debts.filter(({ open }) => open > 0);
    return openDebts.map((debt) => `${debt.debtorId.at(-1)}>${debt.creditorId.at(-1)} ${debt.open / 100}`).sort();
  }

  confirms(...members: number[]): this {
    for (const enterpriseId of members.map((member) => memberId(member)))
      this.tries(ConfirmRecordedAction, { enterpriseId }, delegateOf(enterpriseId));
    return this;
  }

  objects(member: number) {
    this.tries(ObjectToRecordedAction, { enterpriseId: memberId(member), reason: 'No.' }, delegateOf(memberId(member)));
  }

  withdraws() {
    if (!this.tries(WithdrawRecordedAction, { reason: 'Returned.' }).refusal) this.approves();
  }

  marks(creditor: number, totals: Amounts, actor = delegateOf(memberId(creditor)), seen = {}) {
    const repayments = byMember(totals).map((mark) => ({ debtorId: mark.enterpriseId, total: mark.amount, ...seen }));
    return this.tries(MarkRepaid, { enterpriseId: memberId(creditor), repayments, evidence: paper }, actor);
  }
}

const begin = (outlays: Amounts = { 1: 90 }) => new DebtStory({ members: 4 }).records(paidBy(outlays));

describe('Debts between members', () => {
  it.each<[Amounts, string[]]>([
    [{ 1: 90 }, ['2>1 30', '3>1 30']],
    [{ 1: 90, 2: 30 }, ['2>1 10', '3>1 40']],
    [{ 1: 70, 4: 20 }, ['2>1 30', '3>1 10', '3>4 20']],
  ])('follow the rows once they are confirmed, if %j paid', (outlays, open) => {
    const story = begin(outlays);
    expect(story.open).toEqual([]);
    expect(story.confirms(3, 2).open).toEqual(open);
  });

  it('are marked together, and undone', () => {
    const story = begin().confirms(2, 3);
    story.marks(1, { 2: 30, 3: 20 });
    expect(story.open).toEqual(['3>1 10']);
    story.marks(1, { 2: 0 });
    expect(story.open).toEqual(['2>1 30', '3>1 10']);
  });

  it('refuse a mark that is too high or outdated', () => {
    const story = begin().confirms(2);
    expect(story.marks(1, { 2: 31 }).refusal?.code).toBe('ABOVE_MEMBER_DEBT');
    expect(story.marks(1, { 2: 30 }, undefined, { earlierTotal: etb(25) }).refusal).toMatchObject({
      code: 'FIGURES_CHANGED',
      field: 'repayments',
    });
  });

  it('can’t be found out by trying marks', () => {
    const story = begin();
    const { refusal: withoutRow } = story.marks(1, { 4: 30 });
    for (const guess of [1, 30, 31]) expect(story.marks(1, { 3: guess }).refusal).toEqual(withoutRow);
    const split = new SplitStory();
    split.splits();
    const mark = { enterpriseId: memberId(4), repayments: [{ debtorId: memberId(2), total: etb(1) }] };
    const tryOn = (recordId: string) => split.world.ask(MarkRepaid, { ...mark, recordId }, delegateOf(memberId(4)));
    expect(tryOn(split.id).refusal).toEqual(tryOn('recorded_purchase_none').refusal);
  });

  it.each([1, 4])('of a silent member are marked by a coordinator, who owns firm %i', (firm) => {
    const story = begin().owns(coordinator, firm);
    expect(story.marks(1, { 2: 31 }, coordinator).refusal?.code).toBe('ABOVE_MEMBER_DEBT');
    story.marks(1, { 2: 30, 3: 10 }, coordinator);
    expect(story.debts.map(({ unconfirmed }) => unconfirmed)).toEqual([0, 20_00]);
    expect(story.open).toEqual([]);
    expect(story.confirms(2, 3).open).toEqual(['3>1 20']);
  });

  it('are never lowered by their debtor', () => {
    const story = begin().confirms(2, 3).owns(coordinator, 2);
    expect(story.marks(1, { 2: 30 }, delegateOf(memberId(2))).refusal?.code).toBe('NO_MANDATE');
    expect(story.marks(1, { 2: 30 }, coordinator).refusal?.code).toBe('OWN_MATTER');
    story.marks(1, { 3: 30 }, coordinator);
    story.withdraws();
    expect(story.marks(1, { 3: 0 }).refusal?.code).toBe('OWN_MATTER');
    expect(story.marks(1, { 3: 0 }, coordinator).refusal).toBeUndefined();
  });

  it.each<[string, (story: DebtStory) => unknown, string[]]>([
    ['a lower total', (story) => story.corrects(paidBy({ 1: 75 })), ['1>2 5']],
    ['a higher total', (story) => story.corrects(paidBy({ 1: 105 })), []],
    ['its confirmation', (story) => story.corrects(paidBy({ 1: 105 })).confirms(2), ['2>1 5']],
    ['another payer', (story) => story.corrects(paidBy({ 3: 90 })).confirms(2), ['1>2 30', '2>3 30']],
    ['bills', (story) => story.corrects({ ...paidBy({ 1: 90 }), settlement: 'BILLED' }), ['1>2 30']],
    ['a withdrawal', (story) => story.withdraws(), ['1>2 30']],
    ['an objection', (story) => story.objects(2), []],
  ])('keep a repayment after %s', (_name, change, open) => {
    const story = begin().confirms(2);
    story.marks(1, { 2: 30 });
    change(story);
    expect(story.open).toEqual(open);
  });

  it.each<[string, (story: DebtStory) => unknown, string[]]>([
    ['two rises', (story) => story.corrects(paidBy({ 1: 105 })).corrects(paidBy({ 1: 120 })), ['2>1 30']],
    ['a second payer', (story) => story.corrects(paidBy({ 1: 60, 4: 60 })), ['2>1 20']],
    ['another payer', (story) => story.corrects(paidBy({ 3: 90 })), []],
    ['an objection', (story) => story.objects(2), ['2>1 30']],
    ['an objection to a rise', (story) => story.corrects(paidBy({ 1: 105 })).objects(2), ['2>1 30']],
  ])('keep only what was confirmed to that payer after %s', (_name, change, open) => {
    const story = begin().confirms(2);
    change(story);
    expect(story.open).toEqual(open);
  });

  it('are offset only between the same two members', () => {
    const debt = (from: number, to: number, open: number) => ({
      ...noDebt,
      debtorId: memberId(from),
      creditorId: memberId(to),
      open,
    });
    const debts = offsetDebts([debt(1, 2, 10), debt(2, 1, 15), debt(1, 2, 40), debt(3, 1, 7)]);
    expect(debts.map(({ open }) => open)).toEqual([0, 0, 35, 7]);
  });
});

const members = [1, 2, 3, 4];
const anyMember = fc.constantFrom(...members);
const anyStep = fc.record({
  move: fc.constantFrom(...(['correct', 'confirm', 'object', 'tick', 'tick', 'undo', 'withdraw'] as const)),
  one: anyMember,
  other: anyMember,
  amount: fc.integer({ min: 10, max: 99 }),
});

/** Pays what is open, as the page would say it. `cash` has what really went from member to member. */
function payAndTick(story: DebtStory, cash: Map<string, number>, creditor: number) {
  for (const debtor of members) {
    const { repaid, open } = findMemberDebt(story.debts, memberId(debtor), memberId(creditor));
    if (open === 0) continue;
    const logLength = story.world.log.length;
    const totals = { [debtor]: (repaid + open) / 100 };
    expect([story.marks(creditor, totals).refusal, story.marks(creditor, totals).refusal]).toEqual([
      undefined,
      undefined,
    ]);
    expect(story.world.log.slice(logLength).map(({ type }) => type)).toEqual(['RepaymentMarked']);
    cash.set(`${debtor}>${creditor}`, (cash.get(`${debtor}>${creditor}`) ?? 0) + open);
  }
}

test('After any history, paying what is open leaves each member with exactly its share', async () => {
  const property = fc.property(fc.array(anyStep, { minLength: 4, maxLength: 14 }), (steps) => {
    const story = begin().confirms(2, 3);
    const cash = new Map<string, number>();
    payAndTick(story, cash, 1);
    for (const { move, one, other, amount } of steps) {
      if (move === 'correct') story.corrects(paidBy({ [other]: 20, [one]: amount }));
      if (move === 'confirm') story.confirms(one, other);
      if (move === 'object') story.objects(one);
      if (move === 'tick') payAndTick(story, cash, one);
      if (move === 'undo' && !story.marks(one, { [other]: 0 }).refusal) cash.delete(`${other}>${one}`);
      if (move === 'withdraw') story.withdraws();
    }
    story.confirms(...members);
    for (const member of members) payAndTick(story, cash, member);
    expect(story.open).toEqual([]);
    for (const member of members) {
      const isOwn = ({ enterpriseId }: { readonly enterpriseId: string }) => enterpriseId === memberId(member);
      const { paidBy: outlays = [], parts = [] } = story.record.current ?? {};
      const sent = sumBy(
        members,
        (partner) => (cash.get(`${member}>${partner}`) ?? 0) - (cash.get(`${partner}>${member}`) ?? 0),
      );
      const share = sumBy(parts.filter(isOwn), ({ amount, tax }) => amount.minor + tax.minor);
      expect(sent + (outlays.find(isOwn)?.amount.minor ?? 0)).toBe(share);
    }
  });
  await fc.assert(property, { numRuns: 40 });
});

describe('A record that only carries debts over', () => {
  const carried = { ...paidBy({ 1: 90 }), priceAlone: undefined, isDebtOnly: true };

  it('has debts that are confirmed and repaid like others, and no part that counts', () => {
    const story = new DebtStory().records(carried).confirms(2, 3);
    story.marks(1, { 2: 10 });
    expect([story.open, findCountedVersion(story.record)?.parts]).toEqual([['2>1 20', '3>1 30'], []]);
  });

  it.each([{ settlement: 'BILLED' as const }, { paidBy: [] }, { isRepaid: true }, paidBy({ 1: 50, 2: 40 })])(
    'is refused unless one member is still owed: case %#',
    (more) => {
      expect(new DebtStory().enters({ ...carried, ...more }).refusal).toMatchObject({ field: 'paidBy' });
    },
  );
});

describe('A record that is repaid already', () => {
  const repaid = { ...paidBy({ 1: 90 }), isRepaid: true };

  it('has no debts until that is taken back, and its members confirm again', () => {
    const story = new DebtStory().records(repaid).confirms(2, 3);
    expect([story.debts, listAskedMembers(story.record.current!)]).toEqual([[], []]);
    expect(story.marks(1, { 2: 30 }).refusal).toBeDefined();
    expect(story.corrects({ ...repaid, isRepaid: false }).open).toEqual([]);
    expect(story.confirms(2).open).toEqual(['2>1 30']);
  });

  it.each([{ settlement: 'BILLED' as const }, { paidBy: [] }])('is refused with %j', (more) => {
    expect(new DebtStory().enters({ ...repaid, ...more }).refusal).toMatchObject({ field: 'isRepaid' });
  });

  it('replaces no debt, be it unconfirmed, confirmed or owed back', () => {
    const withdrawn = begin().confirms(2);
    withdrawn.marks(1, { 2: 30 });
    withdrawn.withdraws();
    for (const story of [begin(), begin().confirms(2), withdrawn])
      expect(story.enters({ ...repaid, corrects: story.id }).refusal).toMatchObject({ field: 'isRepaid' });
  });

  it.each<[string, object, number[], number[] | undefined]>([
    ['one payer', {}, [1], [51_000]],
    ['a payer that is named twice', {}, [1, 2, 1], [34_000, 17_000]],
    ['a sale', { kind: 'SALE' }, [1], undefined],
    ['a grant', { kind: 'CAMPAIGN', grant: etb(5) }, [1], undefined],
    ['a payer that supplied', { partyMemberId: memberId(1) }, [1, 2], undefined],
    ['31 payers', {}, range(31), undefined],
  ])('spreads its total or names no payers, with %s', (_title, more, payers, amounts) => {
    const weights = payers.map((member) => ({ memberId: memberId(member), amount: '1' }));
    const fields = describeRepaid({ ...new DebtStory().flour, ...more }, weights, 'ETB');
    expect(fields.paidBy?.map(({ amount }) => amount.minor)).toEqual(amounts);
  });
});
