import { money } from '@jointly/kernel';
import { associationStream, enterpriseStream } from '../../framework/streams';
import {
  associationWith,
  coordinator,
  delegateAppointed,
  delegateOf,
  etb,
  given,
  idIn,
  memberId,
  officers,
  roleGranted,
  Story,
  stranger,
  testAssociation,
  treasurer,
} from '../../testing';
import { RevokeRole } from './officers';
import { foundingRules, flattenRuleSettings, type SomeRules } from '../../party-states/association/rules';
import { ChangeRules, ConfirmRules, RejectRules } from './rule-changes';
import type { ActiveAssociation } from '../../party-states/association/state';

const rulesIn = ({ world }: Story) =>
  flattenRuleSettings(world.state<ActiveAssociation>(associationStream(testAssociation)).rules);
const usual = { rules: { awardApprovals: 2, directAwardLimit: etb(100), sealedBidsAbove: etb(9_000) } };

/** One change of each rule that needs a second person. */
const looser: Required<Omit<SomeRules, 'paymentReference'>> = {
  directAwardLimit: etb(101),
  awardApprovals: 1,
  sealedBidsAbove: etb(0),
  invoiceTolerance: '0.1',
  costLimit: etb(5_000),
  smallDifferenceLimit: etb(1),
  purchaseFee: '0.01',
  salesTax: '0.18',
  paymentDueDays: 31,
  graceDays: 29,
  disclosure: 'OPEN',
  reliabilityHalfLifeDays: 1,
  reliabilityMinimumObservations: 1000,
  reliabilityMinimumMonths: 12,
  minimumMembershipShare: '1',
  financialYearStartMonth: 7,
  networkNames: 'AGENTS_TOO',
  membersMayStart: true,
  splitsAtOnce: true,
};

describe('When a coordinator changes the association’s rules,', () => {
  it.each(Object.keys(looser))('a looser %s applies only once another person confirms it', (name) => {
    const story = new Story(usual);
    const before = rulesIn(story);
    const change = { [name]: looser[name as 'costLimit'] };
    const ruleChangeId = idIn(story.does(ChangeRules, change), 'ruleChangeId');
    expect(story.tries(ConfirmRules, { ruleChangeId }).refusal?.code).toBe('SAME_PERSON');
    expect(rulesIn(story)).toEqual(before);
    story.does(ConfirmRules, { ruleChangeId }, treasurer);
    expect(rulesIn(story)).toMatchObject(change);
  });

  it('stricter or harmless values apply at once', () => {
    const story = new Story({ rules: { ...usual.rules, disclosure: 'OPEN' } });
    const limits = { directAwardLimit: etb(0), sealedBidsAbove: etb(1), costLimit: etb(1), invoiceTolerance: '0' };
    const change = { ...limits, awardApprovals: 3, disclosure: 'BANDED', paymentReference: etb(1) } as const;
    expect(story.does(ChangeRules, change).events.map(({ type }) => type)).toEqual(['RulesChanged']);
    expect(rulesIn(story)).toMatchObject(change);
  });

  it('only the loosened rules wait for approval, even if all rules are sent', () => {
    const story = new Story(usual);
    const { version: _, ...all } = rulesIn(story) as SomeRules & { version: number };
    const same = { purchaseFee: '0', invoiceTolerance: '0.020' };
    const { events } = story.does(ChangeRules, { ...all, ...same, awardApprovals: 3, costLimit: etb(5_000) });
    expect(events.at(-1)!.data['rules']).toEqual({ costLimit: etb(5_000) });
    expect(rulesIn(story)).toMatchObject({ awardApprovals: 3, costLimit: etb(1_000) });
  });

  it('the coordinator can withdraw the proposal', () => {
    const story = new Story();
    const ruleChangeId = idIn(story.does(ChangeRules, looser), 'ruleChangeId');
    story.does(RejectRules, { ruleChangeId });
    expect(story.tries(ConfirmRules, { ruleChangeId }, treasurer).refusal?.code).toBe('NOT_FOUND');
  });

  it('loosened rules can be confirmed by the delegate of a member for which the coordinator does not act', () => {
    const story = new Story();
    const own = memberId(1);
    const other = memberId(2);
    const mandate = delegateAppointed(coordinator, { enterpriseId: own, scopes: ['VOTE'] });
    story.world.tell(enterpriseStream(testAssociation, own), mandate);
    const ruleChangeId = idIn(story.does(ChangeRules, { costLimit: etb(5_000) }), 'ruleChangeId');
    const confirms = (member: typeof own) =>
      story.tries(ConfirmRules, { ruleChangeId, memberId: member }, delegateOf(member)).refusal?.code;
    expect(confirms(other)).toBe('NOT_PERMITTED');
    for (const [personId, role] of officers.slice(1)) story.does(RevokeRole, { personId, role }, personId);
    expect([rulesIn(story).costLimit, confirms(own), confirms(other)]).toEqual([
      etb(1_000),
      'NOT_PERMITTED',
      undefined,
    ]);
    expect(rulesIn(story).costLimit).toEqual(etb(5_000));
  });
});

describe('The limit for sealed bids', () => {
  const limit = (minor: number) => ({ sealedBidsAbove: money(minor, 'ETB') });
  const low = given(...associationWith(roleGranted(treasurer, 'TREASURER'))).when(ChangeRules, limit(1_000));
  const rulesAfter = (outcome: typeof low) => outcome.state<ActiveAssociation>().rules.sealedBidsAbove?.minor;
  const idOf = ({ events }: typeof low) => ({ ruleChangeId: events[0]!.data['ruleChangeId'] as string });

  it('can be set and lowered by one coordinator', () => {
    expect([rulesAfter(low), rulesAfter(low.next.when(ChangeRules, limit(500), { key: 'low' }))]).toEqual([1_000, 500]);
  });

  it.each([2_000, 0])('changes to %d, which raises or removes it, only once another person confirms', (minor) => {
    const proposed = low.next.when(ChangeRules, limit(minor), { key: 'high' });
    const change = idOf(proposed);
    proposed.then({ type: 'RulesProposed', data: { ...change, rules: limit(minor) } });
    expect(rulesAfter(proposed)).toBe(1_000);
    proposed.next.when(ConfirmRules, change).refuses('SAME_PERSON');
    proposed.next.when(ConfirmRules, change, { actor: stranger }).refuses('NOT_PERMITTED');
    const confirmed = proposed.next.when(ConfirmRules, change, { actor: treasurer });
    expect(rulesAfter(confirmed)).toBe(minor);
    confirmed.next.when(ConfirmRules, change, { actor: treasurer, key: 'again' }).refuses('NOT_FOUND');
  });

  it('stays as it is if another person rejects the change', () => {
    const proposed = low.next.when(ChangeRules, limit(2_000), { key: 'high' });
    const change = idOf(proposed);
    const rejected = proposed.next.when(RejectRules, change, { actor: treasurer });
    expect(rulesAfter(rejected)).toBe(1_000);
    rejected.next.when(ConfirmRules, change, { actor: treasurer }).refuses('NOT_FOUND');
  });

  it('can’t be confirmed from a proposal that has been replaced since', () => {
    const seen = low.next.when(ChangeRules, limit(2_000), { key: 'high' });
    const replaced = seen.next.when(ChangeRules, limit(0), { key: 'none' });
    replaced.next.when(ConfirmRules, idOf(seen), { actor: treasurer }).refuses('NOT_FOUND');
    expect(rulesAfter(replaced.next.when(ConfirmRules, idOf(replaced), { actor: treasurer }))).toBe(0);
  });

  it('can be confirmed without a proposal id if an earlier software version recorded the proposal without one', () => {
    const data = { rules: limit(2_000) };
    const proposed = given(...associationWith(roleGranted(treasurer, 'TREASURER'), { type: 'RulesProposed', data }));
    expect(rulesAfter(proposed.when(ConfirmRules, {}, { actor: treasurer }))).toBe(2_000);
  });
});

it('A new association requires three months of history for a reliability score, unless it sets only a minimum number of observations', () => {
  const stated = [{}, { reliabilityMinimumObservations: 12 }, { reliabilityMinimumMonths: 6 }];
  expect(stated.map((some) => foundingRules(etb(0).currency, some).reliability)).toEqual([
    { halfLifeDays: 365, minimumObservations: 3, minimumMonths: 3 },
    { halfLifeDays: 365, minimumObservations: 12 },
    { halfLifeDays: 365, minimumObservations: 3, minimumMonths: 6 },
  ]);
});
