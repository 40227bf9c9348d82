import { money } from '@jointly/kernel';
import { given, associationWith, roleGranted, stranger, treasurer } from '../../testing';
import { ChangeRules, ConfirmRules, RejectRules } from './commands';
import type { ActiveAssociation } from './state';

describe('The limit for sealed bids', () => {
  const limit = (minor: number) => ({ sealedBidsAbove: money(minor, 'ETB') });
  const low = given(...associationWith(roleGranted(treasurer, 'TREASURER'))).when(ChangeRules, limit(1_000));
  const rulesAfter = (outcome: typeof low) => outcome.state<ActiveAssociation>().rules.sealedBidsAbove?.minor;
  const idOf = ({ events }: typeof low) => ({ ruleChangeId: events[0]!.data['ruleChangeId'] as string });

  it('can be set and lowered by one coordinator', () => {
    expect([rulesAfter(low), rulesAfter(low.next.when(ChangeRules, limit(500), { key: 'low' }))]).toEqual([1_000, 500]);
  });

  it.each([2_000, 0])('is raised, or ended with zero, once another person confirms it: %d', (minor) => {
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

  it('is confirmed only as the other person saw it', () => {
    const seen = low.next.when(ChangeRules, limit(2_000), { key: 'high' });
    const replaced = seen.next.when(ChangeRules, limit(0), { key: 'none' });
    replaced.next.when(ConfirmRules, idOf(seen), { actor: treasurer }).refuses('NOT_FOUND');
    expect(rulesAfter(replaced.next.when(ConfirmRules, idOf(replaced), { actor: treasurer }))).toBe(0);
  });

  it('is confirmed without an id if it was proposed in an earlier version', () => {
    const data = { rules: limit(2_000) };
    const proposed = given(...associationWith(roleGranted(treasurer, 'TREASURER'), { type: 'RulesProposed', data }));
    expect(rulesAfter(proposed.when(ConfirmRules, {}, { actor: treasurer }))).toBe(2_000);
  });
});
