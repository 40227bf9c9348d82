import { days, instant, later } from '@jointly/kernel';
import {
  Bookkeepers,
  decidingCommand,
  delegateAppointed,
  delegateOf,
  etb,
  idIn,
  memberId,
  morning,
  officers,
  secondTreasurer,
  Story,
  testAssociation,
  treasurer,
  year2026,
} from '../../testing';
import { allProposals } from '../../catalogue/catalogue';
import { lookUp } from '../../framework/proposals';
import { enterpriseStream } from '../../framework/streams';
import { ApproveBatch, CorrectBatch, ProposeCharges, ReverseBatch } from '.';

const first = memberId(1);
const second = memberId(2);
const levy = { title: 'Roof', ...year2026, dueAt: later(morning, days(30)), account: 'revenue:other', amount: etb(50) };

function withDues() {
  const story = new Story();
  const books = new Bookkeepers(story);
  books.approve(books.proposeDues({ rates: [{ amount: etb(120) }] }));
  const propose = (given: object, by = treasurer) =>
    story.world.ask(ProposeCharges, { ...levy, memberIds: [first, second], ...given }, by);
  return { story, books, propose, debts: () => story.members.map((id) => story.owes(id)) };
}

describe('A charge or credit for chosen members', () => {
  it('is refused in a period that already has dues, unless the flag isRepeated is set', () => {
    const { story, books, propose, debts } = withDues();
    expect(propose({}).refusal).toMatchObject({
      code: 'CHARGED_ALREADY',
      message: expect.stringContaining('Dues 2026') as string,
    });
    const run = propose({ isRepeated: true });
    expect([books.approve(run, treasurer).refusal?.code, debts()]).toEqual(['SAME_PERSON', [120_00, 120_00, 120_00]]);
    books.approve(run);
    expect([debts(), story.balance('revenue:other')]).toEqual([[170_00, 170_00, 120_00], -100_00]);
    expect([story.balance('reserve'), story.world.startOver()]).toEqual([0, []]);
  });

  it('can credit half of the dues back to those members', () => {
    const { story, books, propose, debts } = withDues();
    story.pay(first, 120_00);
    const half = { isCredit: true, amount: etb(60), account: 'revenue:dues' };
    const run = propose(half);
    expect(propose(half).refusal?.code).toBe('CHARGED_ALREADY');
    books.approve(run);
    expect([debts(), story.balance('revenue:dues')]).toEqual([[-60_00, 60_00, 120_00], -240_00]);
    books.approve(books.proposeReversal(run));
    expect([debts(), story.balance('revenue:dues')]).toEqual([[0, 120_00, 120_00], -360_00]);
  });

  it('does not prevent charging dues later for the same period', () => {
    const { story, books, propose, debts } = withDues();
    const next = { periodStartsAt: year2026.periodEndsAt, periodEndsAt: instant('2028-01-01T00:00:00Z') };
    books.approve(propose(next));
    books.approve(books.proposeDues({ rates: [{ amount: etb(10) }], ...next }));
    expect(debts()).toEqual([180_00, 180_00, 130_00]);
    expect(story.account(first).items.toList().get(1)!.datedAt).toBe(next.periodStartsAt);
  });

  it('is not proposed or approved for one member by a person who acts for it', () => {
    const { story, propose } = withDues();
    story.grant(delegateOf(first), 'TREASURER');
    const credit = { isCredit: true, memberIds: [first] };
    expect(propose(credit, delegateOf(first)).refusal?.code).toBe('OWN_PAYMENT');
    const approval = { batchId: propose(credit).events[0]!.data['batchId'] as string, partyId: first };
    expect(story.tries(ApproveBatch, approval, delegateOf(first)).refusal?.code).toBe('OWN_PAYMENT');
    expect(story.tries(ApproveBatch, approval, secondTreasurer).refusal).toBeUndefined();
  });

  it('is not proposed as a credit by a person who acts for any of its members', () => {
    const { story, propose } = withDues();
    story.grant(delegateOf(first), 'TREASURER');
    const codes = [true, false].map(
      (isCredit) => propose({ isCredit, isRepeated: true }, delegateOf(first)).refusal?.code,
    );
    expect(codes).toEqual(['OWN_PAYMENT', undefined]);
  });

  describe('as a credit for several members', () => {
    function proposeCredit(given: object) {
      const { story, propose } = withDues();
      const proposal = lookUp(allProposals.opened, propose({ isCredit: true, ...given }).events[0]!)!;
      const { definition, input } = decidingCommand(proposal.approve, proposal);
      const approve = (by: typeof treasurer, member = {}) =>
        story.world.ask(definition, { ...input, ...member }, by).refusal?.code;
      return { story, propose, approve };
    }

    it('is not approved by an officer who acts for one of them', () => {
      const { story, approve } = proposeCredit({});
      story.grant(delegateOf(second), 'TREASURER');
      expect([approve(delegateOf(second)), approve(secondTreasurer)]).toEqual(['OWN_PAYMENT', undefined]);
    });

    it('is approved by the delegate of a member that gets no credit, if all other officers act for one that does', () => {
      const { story, approve } = proposeCredit({});
      const others = officers.map(([person]) => person).filter((person) => person !== treasurer);
      for (const person of new Set(others))
        story.world.tell(enterpriseStream(testAssociation, first), delegateAppointed(person, { enterpriseId: first }));
      const codes = [second, memberId(3)].map((id) => approve(delegateOf(id), { memberId: id }));
      expect(codes).toEqual(['OWN_PAYMENT', undefined]);
    });

    it('is proposed and approved by officers who are members, if all members get it', () => {
      const forAll = { memberIds: [first, second, memberId(3)], isForAll: true };
      const { story, propose, approve } = proposeCredit(forAll);
      story.grant(delegateOf(first), 'TREASURER');
      expect(approve(delegateOf(first))).toBeUndefined();
      expect(propose({ ...forAll, isCredit: true, isRepeated: true }, delegateOf(first)).refusal).toBeUndefined();
    });
  });

  it.each([
    ['an unknown category', { account: 'revenue:roof' }, 'NOT_FOUND'],
    ['no amount', { amount: etb(0) }, 'AMOUNT_NOT_POSITIVE'],
    ['a due date that has passed', { dueAt: year2026.periodStartsAt }, 'DEADLINE_PASSED'],
  ])('is refused with %s', (_what, given, code) => {
    expect(withDues().propose(given).refusal?.code).toBe(code);
  });
});

describe('An officer whose firm is among the members charged in one batch', () => {
  const [forSome, forAll] = [false, true].map((isForAll) => ({ memberIds: [first, second, memberId(3)], isForAll }));
  const lowering = { amounts: [{ kind: 'RECEIVABLE' as const, wrong: etb(50), right: etb(5) }] };

  function refusalOfApproval(run: object | undefined, lowered?: typeof lowering) {
    const { story, propose } = withDues();
    const charged = propose({ ...run, isRepeated: true });
    new Bookkeepers(story).approve(charged);
    story.grant(delegateOf(first), 'TREASURER');
    const change = { batchId: idIn(charged, 'batchId'), reason: 'Wrong.' };
    const { events } = lowered
      ? story.does(CorrectBatch, { ...change, ...lowered }, treasurer)
      : story.does(ReverseBatch, change, treasurer);
    const [proposal] = events.flatMap((event) => lookUp(allProposals.opened, event) ?? []);
    if (!proposal) throw new Error('Nothing was proposed.');
    const { definition, input } = decidingCommand(proposal.approve, proposal);
    return story.world.ask(definition, input, delegateOf(first)).refusal?.code;
  }

  it('can approve withdrawing the batch only if it charges all members', () => {
    const codes = [{ memberIds: [first] }, forSome, forAll].map((run) => refusalOfApproval(run));
    expect(codes).toEqual(['OWN_PAYMENT', 'OWN_PAYMENT', undefined]);
  });

  it('can approve a lower amount only if the batch charges all members', () => {
    expect([forSome, forAll].map((run) => refusalOfApproval(run, lowering))).toEqual(['OWN_PAYMENT', undefined]);
  });
});
