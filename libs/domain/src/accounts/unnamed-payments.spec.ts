import { daysAfter, money, systemActor } from '@jointly/kernel';
import { Disputes, idIn, morning, receipt, Story } from '../testing';
import { duesKind, PostObligation } from '.';
import { member, passDays, trustIn } from './trust.fixture';

const action = { kind: 'orderRound', id: 'round_1' } as const;
const dues = { action: { kind: duesKind, id: 'dues_1' } };

function owes(story: Story, itemId: string, minor: number, dueDay: number, more: object = {}): void {
  const bill = { itemId, action, amount: money(minor, story.currency), dueAt: daysAfter(morning, dueDay), ...more };
  story.does(PostObligation, { party: { kind: 'MEMBER', id: member }, ...bill }, systemActor);
}

function disputes(story: Story, outcome?: object): void {
  owes(story, 'old', 200, 1);
  const mediation = new Disputes(story);
  const opened = mediation.opens({ enterpriseId: member, lineId: 'old', action });
  if (outcome) mediation.decides(opened, outcome);
}

/** What stays open after these unnamed payments, if a bill of 500 follows the old debt. */
function openAfter(oweOld: (story: Story) => unknown, ...payments: number[]) {
  const story = new Story();
  oweOld(story);
  owes(story, 'next', 500, 60);
  for (const minor of payments) story.pay(member, minor);
  return story.openOn(member);
}

describe('a payment that names no bill', () => {
  const unsigned = (story: Story) => [owes(story, 'old', 1000, 1, { unsigned: 200 }), story.pay(member, 800)];
  const uncounted = Object.entries<(story: Story) => unknown>({
    'an unsigned excess': unsigned,
    'an excused bill': (story) => disputes(story, { excused: true }),
    dues: (story) => owes(story, 'old', 200, 1, dues),
  });

  it.each([...uncounted, ['a disputed bill', disputes]])(
    'pays the bill that has its amount, and leaves %s open',
    (_debt, oweOld) => {
      expect(openAfter(oweOld, 500)).toEqual({ old: 200 });
    },
  );

  it.each(uncounted)('pays %s if it has exactly that amount', (_debt, oweOld) => {
    expect(openAfter(oweOld, 200)).toEqual({ next: 500 });
  });

  it('pays newer bills before the part of an old bill that the member never signed for', () => {
    expect(openAfter(unsigned, 250, 250, 50)).toEqual({ old: 150 });
  });

  it('pays the debt that is due first in the ordinary case, such as two bills for purchases', () => {
    expect(openAfter((story) => owes(story, 'old', 200, 1), 500)).toEqual({ next: 200 });
    expect(openAfter((story) => owes(story, 'old', 200, 1, dues), 300)).toEqual({ next: 400 });
    expect(openAfter((story) => owes(story, 'old', 500, 1, dues), 500)).toEqual({ next: 500 });
  });
});

describe.each([
  ['names its bill', { obligationId: 'first' }],
  ['names no bill', {}],
])('a payment that %s and is entered late with its evidence', (_naming, named) => {
  const pays = (story: Story) => story.pay(member, 500, { paidAt: morning, evidence: receipt, ...named });
  const paysSecond = (story: Story, more = {}) => [owes(story, 'second', 300, 50), story.pay(member, 300, more)];

  function play(between: (story: Story) => unknown, isLate: boolean) {
    const story = new Story();
    owes(story, 'first', 500, 30);
    const early = isLate ? undefined : pays(story);
    passDays(story, 45);
    between(story);
    passDays(story, 100);
    return { story, paymentId: idIn(early ?? pays(story), 'itemId') };
  }

  it.each<[string, (story: Story) => unknown]>([
    ['the grace period', () => undefined],
    ['another bill', (story) => owes(story, 'second', 300, 50)],
    ['a bill with an earlier due date', (story) => owes(story, 'second', 300, 20)],
    ['a later payment that names its bill', (story) => paysSecond(story, { obligationId: 'second' })],
    ['a later payment that names none', paysSecond],
  ])('counts for reliability as if it had been entered at once, even after %s', (_between, between) => {
    expect(trustIn(play(between, true).story)).toEqual(trustIn(play(between, false).story));
  });

  it('leaves the account as it was if it is reversed', () => {
    const { story, paymentId } = play(paysSecond, true);
    story.reverse(member, paymentId);
    expect(story.openOn(member)).toEqual({ first: 200, second: 300 });
  });
});

it.each<[string, (story: Story) => unknown]>([
  ['credit', (story) => owes(story, 'rent', -100, 1, { action: { kind: 'sharedAsset', id: 'asset_1' } })],
  ['payment', (story) => story.pay(member, 100)],
])('A %s that a late entry frees skips the bill that was in dispute on its day', (_money, getMoney) => {
  const story = new Story();
  owes(story, 'paid', 100, 10);
  owes(story, 'disputed', 200, 20);
  owes(story, 'last', 300, 90);
  const mediation = new Disputes(story);
  const opened = mediation.opens({ enterpriseId: member, lineId: 'disputed', action });
  passDays(story, 2);
  getMoney(story);
  passDays(story, 2);
  mediation.decides(opened);
  story.pay(member, 100, { paidAt: morning, evidence: receipt, obligationId: 'paid' });
  expect(story.openOn(member)).toEqual({ disputed: 200, last: 200 });
});
