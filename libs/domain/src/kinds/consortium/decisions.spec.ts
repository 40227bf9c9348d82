import { days, later } from '@jointly/kernel';
import { mandateFor, type RegisteredEnterprise } from '../../party-states/enterprise/state';
import { enterpriseStream } from '../../framework/streams';
import { ConsortiumStory, coordinator, etb, memberId, officer, rulesWith, theCompany, treasurer } from '../../testing';
import { MakeOfficerDecision, type Motion } from '.';

const accounts: Motion = { subject: 'APPROVE_ACCOUNTS', amount: etb(80_000) };
const mandate = (story: ConsortiumStory) =>
  mandateFor(
    story.world.state<RegisteredEnterprise>(enterpriseStream('reop' as never, theCompany)),
    officer,
    'COMMIT',
    story.world.now,
  );

describe('A decision of a consortium’s members', () => {
  it('is carried out by the system, once', () => {
    const story = new ConsortiumStory();
    story.knows(officer);
    const rules = [{ rule: 'PROXIES', value: '1', clause: 'art. 8' }] as const;
    const outcomes = story.decides(
      { subject: 'ELECT', personId: officer, office: 'CHAIR' },
      { subject: 'CHANGE_STATUTES', rules: [...rules] },
      accounts,
    );
    expect(outcomes).toEqual(['PASSED', 'PASSED', 'PASSED']);
    expect(story.consortium.officers.get(officer)?.office).toBe('CHAIR');
    expect(story.consortium.version).toBe(2);
    story.wait(30);
    expect(story.events.filter(({ type }) => type === 'DecisionTaken')).toHaveLength(3);
    expect(story.decides({ subject: 'DISMISS', personId: officer })).toEqual(['PASSED']);
    expect(story.consortium.officers.isEmpty()).toBe(true);
  });

  it('can be a resolution in free text, which only a meeting can pass', () => {
    const story = new ConsortiumStory({ rules: rulesWith({ OFFICERS_UP_TO: '5000' }) }).elects();
    const motion: Motion = { subject: 'RESOLUTION', text: 'Shall we open on Sundays?' };
    expect(story.calls([{ subject: 'RESOLUTION' }]).refusal?.code).toBe('WRONG_MOTION');
    expect(story.tries(MakeOfficerDecision, { motion }, officer).refusal?.code).toBe('RESERVED');
    expect(story.decides(motion)).toEqual(['PASSED']);
    expect(story.events.at(-1)).toMatchObject({ type: 'DecisionTaken', data: { motion } });
  });

  it('replaces the holder of an office', () => {
    const story = new ConsortiumStory().elects();
    story.knows(treasurer).decides({ subject: 'ELECT', personId: treasurer, office: 'CHAIR' });
    expect([...story.consortium.officers.keys()]).toEqual([treasurer]);
    expect(mandate(story)).toBeUndefined();
    expect(story.calls([{ subject: 'DISSOLVE' }], {}, officer).refusal?.code).toBe('NOT_PERMITTED');
  });

  it('has no effect if it can no longer be carried out', () => {
    const story = new ConsortiumStory();
    const excluded: Motion = { subject: 'EXCLUDE', enterpriseId: memberId(1) };
    expect(story.decides(excluded, excluded)).toEqual(['PASSED', 'MOOT']);
  });

  it('to elect officers lets them act for the consortium, up to the spending limit in the statutes', () => {
    const story = new ConsortiumStory({ until: 'FOUNDED', rules: rulesWith({ OFFICERS_UP_TO: '5000' }) });
    story.elects().registers();
    expect(mandate(story)?.most).toEqual(etb(5_000));
    story.decides({ subject: 'CHANGE_STATUTES', rules: [{ rule: 'OFFICERS_UP_TO', value: '100', clause: 'art. 9' }] });
    expect(mandate(story)?.most).toEqual(etb(100));
    story.decides({ subject: 'DISMISS', personId: officer });
    expect(mandate(story)).toBeUndefined();
  });
});

describe('A matter that the statutes reserve to a meeting', () => {
  const until = (story: ConsortiumStory) => later(story.world.now, days(30));

  it('can’t be decided by officers, who decide other matters up to their limit', () => {
    const limit = { rule: 'OFFICERS_UP_TO', subject: 'CALL_CAPITAL', value: '1000', clause: 'art. 20' } as const;
    const story = new ConsortiumStory({ rules: rulesWith({}, limit) }).elects();
    const calls = (birr: number, by = officer) => {
      const motion: Motion = { subject: 'CALL_CAPITAL', amount: etb(birr), closesAt: until(story) };
      return story.tries(MakeOfficerDecision, { motion }, by).refusal;
    };
    expect(calls(1_001)).toMatchObject({ code: 'RESERVED', message: expect.stringContaining('art. 20') });
    expect(calls(1_000, coordinator)?.code).toBe('NOT_PERMITTED');
    expect(calls(1_000)).toBeUndefined();
    const dissolves = story.tries(MakeOfficerDecision, { motion: { subject: 'DISSOLVE' } }, officer);
    expect(dissolves.refusal).toMatchObject({ code: 'RESERVED', message: expect.stringContaining('art. 7') });
  });
});
