import { days, later } from '@jointly/kernel';
import { ConfirmItem, EnterIncomeOrExpense, EnterPayment, RejectItem, ReverseItem } from '../../accounts';
import { leftOfBudget } from '../../book-owner/budget';
import { spendingRefusal } from '../../book-owner/spending';
import {
  ConsortiumStory,
  coordinator,
  etb,
  idIn,
  oilCluster,
  paper,
  rulesWith,
  supplierId,
  theCompany,
  treasurer,
} from '../../testing';
import { OpenCampaign } from '../campaign';
import { CancelMeeting, MakeOfficerDecision, WithdrawOfficerDecision } from './commands';
import { listExcesses } from './state/excesses';

function withBudget(amount: number, story = new ConsortiumStory().seats()) {
  story.decides({ subject: 'BUDGET', amount: etb(amount), endsAt: later(story.world.now, days(300)) });
  return story;
}

const left = ({ consortium }: ConsortiumStory) => leftOfBudget(consortium).minor / 100;
const ofBook = ({ id }: ConsortiumStory) => ({ book: id, party: { kind: 'BOOK', id } as const });

function enters({ id: book, world }: ConsortiumStory, amount: number, more: object = {}) {
  const expense = {
    account: 'expense:rent',
    amount: etb(amount),
    paidAt: world.now,
    reason: 'Rent.',
    reference: 'Lease',
  };
  return world.ask(EnterIncomeOrExpense, { book, ...expense, ...more }, treasurer);
}

function confirms(story: ConsortiumStory, entered: ReturnType<typeof enters>): string {
  const itemId = idIn(entered, 'itemId');
  expect(story.world.ask(ConfirmItem, { ...ofBook(story), itemId }, coordinator).refusal).toBeUndefined();
  return itemId;
}

const reverses = (story: ConsortiumStory, itemId: string) =>
  confirms(story, story.world.ask(ReverseItem, { ...ofBook(story), itemId, reason: 'Wrong.' }, treasurer));

const refusalFor = (story: ConsortiumStory, on: string, total: number) =>
  spendingRefusal({ owner: { stream: story.stream, state: story.consortium, revision: 0 } }, { on, total: etb(total) })
    ?.code;

describe('A consortium’s budget', () => {
  it('is one limit for all expenses together, including those that wait for confirmation', () => {
    const story = withBudget(1_000);
    const waiting = enters(story, 600);
    expect([left(story), enters(story, 401).refusal?.code]).toEqual([400, 'NOT_APPROVED_BY_OWNER']);
    confirms(story, waiting);
    expect([left(story), enters(story, 400, { isUnpaid: true }).refusal, left(story)]).toEqual([400, undefined, 0]);
    expect(story.world.startOver()).toEqual([]);
  });

  it('regains the amount of an expense that is rejected, reversed or withdrawn', () => {
    const story = withBudget(1_000);
    const itemId = idIn(enters(story, 600), 'itemId');
    story.world.ask(RejectItem, { ...ofBook(story), itemId, reason: 'Wrong.' }, coordinator);
    reverses(story, confirms(story, enters(story, 700)));
    const motion = { subject: 'SPEND', amount: etb(900), purpose: 'A stand', payee: 'The fair' } as const;
    const decided = story.does(MakeOfficerDecision, { motion });
    expect([left(story), story.tries(MakeOfficerDecision, { motion }).refusal?.code]).toEqual([100, 'RESERVED']);
    story.does(WithdrawOfficerDecision, { decisionId: idIn(decided, 'decisionId') });
    expect(left(story)).toBe(1_000);
  });

  it('counts only the new amount of a corrected expense, not the amount that it replaces', () => {
    const story = withBudget(1_000);
    confirms(story, enters(story, 900, { replaces: confirms(story, enters(story, 800)) }));
    expect([left(story), listExcesses(story.consortium)]).toEqual([100, []]);
  });

  it.each([
    ['bulkPurchase', 'purchase', undefined],
    ['orderRound', 'round', undefined],
    ['sharedAsset', 'asset', 'asset'],
    ['jointSale', 'sale', undefined],
    ['campaign', 'campaign', 'cost'],
  ] as const)(
    'is used up by the bills of a %s, which can still be paid after the budget has expired',
    (kind, prefix, against) => {
      const story = withBudget(1_000);
      const [id = '', other = ''] = ['one', 'other'].map((name) => `${prefix}_${name}_${story.id}`);
      const bill = { party: { kind: 'SUPPLIER', id: supplierId }, itemId: 'bill_1', amount: etb(-700) } as const;
      story.posts({ ...bill, action: { kind, id }, ...(against && { against }) });
      const refused = 'NOT_APPROVED_BY_OWNER';
      expect([refusalFor(story, other, 300), refusalFor(story, other, 301)]).toEqual([undefined, refused]);
      expect([refusalFor(story, id, 1_000), refusalFor(story, id, 1_001)]).toEqual([undefined, refused]);
      story.wait(300);
      expect([refusalFor(story, id, 700), refusalFor(story, other, 1)]).toEqual([undefined, refused]);
      expect(left(withBudget(500, story))).toBe(500);
    },
  );

  it('still lets officers spend up to their limit in the statutes once it is used up', () => {
    const story = withBudget(1_000, new ConsortiumStory({ rules: rulesWith({ OFFICERS_UP_TO: '50' }) }).seats());
    expect([1_001, 1_000, 51, 50].map((amount) => !enters(story, amount).refusal)).toEqual([false, true, false, true]);
  });

  it('can be approved only by a meeting', () => {
    const story = new ConsortiumStory({ rules: rulesWith({ OFFICERS_UP_TO: '5000' }) }).seats();
    const motion = { subject: 'BUDGET', amount: etb(10), endsAt: later(story.world.now, days(30)) } as const;
    expect(story.tries(MakeOfficerDecision, { motion }).refusal?.code).toBe('RESERVED');
  });
});

describe('An expense above the officers’ limit that the bank has already debited', () => {
  const statuses = ({ consortium }: ConsortiumStory) => listExcesses(consortium).map(({ status }) => status);
  const question = { subject: 'RESOLUTION', text: 'Open on Sundays?' } as const;

  it('can be recorded only with the bank statement as evidence, and not as paid in cash or as unpaid', () => {
    const story = new ConsortiumStory().seats();
    const tried = [{}, { evidence: paper, through: 'CASH' }, { evidence: paper, isUnpaid: true }];
    for (const more of tried) expect(enters(story, 5, more).refusal?.code).toBe('NOT_APPROVED_BY_OWNER');
    expect(enters(story, 5, { evidence: paper }).events[0]?.data).toMatchObject({ aboveLimit: etb(5) });
  });

  it('goes onto each agenda until a meeting has voted on it', () => {
    const story = withBudget(100);
    for (const amount of [130, 5]) confirms(story, enters(story, amount, { evidence: paper }));
    const called = story.calls([question]);
    const motions = [question, { subject: 'APPROVE_EXCESS', amount: etb(35) }];
    expect(called.events.at(-1)?.data).toMatchObject({ items: motions.map((motion) => ({ motion })) });
    expect(statuses(story)).toEqual(['ON_AGENDA', 'ON_AGENDA']);
    story.does(CancelMeeting, { meetingId: idIn(called, 'meetingId') });
    expect(story.ends(story.begins(story.calls([question]))[0] ?? '')).toEqual(['NO_QUORUM', 'NO_QUORUM']);
    expect([story.decides(question), statuses(story)]).toEqual([
      ['PASSED', 'PASSED'],
      ['APPROVED', 'APPROVED'],
    ]);
    expect(story.decides(question)).toEqual(['PASSED']);
  });

  it('is still listed as above the limit after its amount is corrected', () => {
    const story = withBudget(100);
    const replaces = confirms(story, enters(story, 130, { evidence: paper }));
    confirms(story, enters(story, 120, { evidence: paper, replaces }));
    expect(listExcesses(story.consortium).map(({ amount }) => amount)).toEqual([etb(20)]);
  });

  it('needs no vote once it is reversed', () => {
    const story = new ConsortiumStory().seats();
    reverses(story, confirms(story, enters(story, 5, { evidence: paper })));
    expect([story.decides(question), story.world.startOver()]).toEqual([['PASSED'], []]);
  });
});

it('An officer of a consortium needs one approval for its payment in the consortium’s accounts, and two in the association’s', () => {
  const story = new ConsortiumStory().seats();
  const paid = { direction: 'IN', amount: etb(10), paidAt: story.world.now, reference: 'Refund' } as const;
  const payment = { ...paid, party: { kind: 'MEMBER', id: theCompany } } as const;
  const marks = [{ book: story.id }, {}].map(
    (book) => story.world.ask(EnterPayment, { ...payment, ...book }, treasurer).events[0]!.data['needsTwoApprovals'],
  );
  expect(marks).toEqual([undefined, true]);
});

it('A consortium’s meeting can approve the costs of a campaign only if the campaign is the consortium’s own', () => {
  const story = new ConsortiumStory().seats();
  const fair = { clusterId: oilCluster, title: 'Fair', purpose: 'To find buyers.', salesRule: 'Ordered there.' };
  const [own = '', other = ''] = [{ book: story.id }, {}].map((book) =>
    idIn(story.world.ask(OpenCampaign, { ...fair, ...book }, coordinator), 'campaignId'),
  );
  const motion = { subject: 'APPROVE_COSTS', amount: etb(700) } as const;
  expect(story.calls([{ ...motion, actionId: other }]).refusal?.code).toBe('NOT_ITS_OWN');
  story.decides({ ...motion, actionId: own });
  expect([refusalFor(story, own, 700), refusalFor(story, own, 701)]).toEqual([undefined, 'NOT_APPROVED_BY_OWNER']);
});

it('A motion to spend money is refused unless it names exactly one payee', () => {
  const story = new ConsortiumStory().seats();
  const motion = { subject: 'SPEND', amount: etb(10), purpose: 'Advice' } as const;
  const agendas = [{}, { payee: 'A lawyer', supplierId }, { payee: 'A lawyer' }].map((more) => [
    { ...motion, ...more },
  ]);
  expect(agendas.map((agenda) => story.calls(agenda).refusal?.field)).toEqual(['payee', 'payee', undefined]);
});
