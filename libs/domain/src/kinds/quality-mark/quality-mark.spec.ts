import { enterpriseStream } from '../../framework/streams';
import { committee, delegateOf, inspector, MarkStory, memberId, testAssociation, verifier } from '../../testing';

const code = ({ refusal }: { readonly refusal: { readonly code: string } | undefined }) => refusal?.code;

describe('A quality mark', () => {
  it('is licensed for a fixed term once the products pass an audit and someone other than the auditor approves', () => {
    const story = new MarkStory();
    expect(code(story.audits(1, 'APPLICATION', true))).toBe('NOT_APPLIED_FOR');
    story.applies(1);
    const audit = story.audits(1, 'APPLICATION', true);
    expect(code(story.decides(audit, committee))).toBe('NOT_PERMITTED');
    story.grant(inspector, 'COORDINATOR');
    expect(code(story.decides(audit, inspector))).toBe('SAME_PERSON');
    expect(story.licence(1)).toBeUndefined();
    story.decides(audit);
    expect(story.licence(1)).toMatchObject({ standing: 'VALID', products: ['Sandals'] });
    expect(story.licence(1)?.endsAt).toBe('2029-01-05T08:00:00.000Z');
  });

  it('can’t be audited or decided by a person who acts for the member', () => {
    const story = new MarkStory();
    const own = delegateOf(memberId(1));
    story.grant(own, 'INSPECTOR');
    story.grant(own, 'COORDINATOR');
    story.applies(1);
    expect(code(story.audits(1, 'APPLICATION', true, {}, own))).toBe('OWN_MATTER');
    expect(code(story.decides(story.audits(1, 'APPLICATION', true), own))).toBe('OWN_MATTER');
  });

  it('is suspended after a failed audit only once the member has answered or 14 days have passed, unless products are dangerous', () => {
    const story = new MarkStory().licenses(1).licenses(2).licenses(3);
    const first = story.audits(1, 'LICENCE', false);
    const second = story.audits(2, 'LICENCE', false);
    const third = story.audits(3, 'LICENCE', false, { endangers: true });
    story.decides(third);
    expect(code(story.decides(first))).toBe('NOTICE_RUNS');
    expect(code(story.decides(second))).toBe('NOTICE_RUNS');
    story.answers(1);
    story.decides(first);
    expect([1, 2, 3].map((member) => story.licence(member)?.standing)).toEqual(['SUSPENDED', 'VALID', 'SUSPENDED']);
    expect(code(story.wait(13).decides(second))).toBe('NOTICE_RUNS');
    story.wait(1).decides(second);
    expect(story.licence(2)?.standing).toBe('SUSPENDED');
    expect(code(story.answers(2))).toBe('NO_NOTICE');
  });

  it('becomes valid again after a suspension once a different auditor finds the fault mended', () => {
    const story = new MarkStory().licenses(1);
    const { endsAt } = story.licence(1)!;
    story.decides(story.audits(1, 'LICENCE', false, { endangers: true }));
    story.wait(60);
    story.applies(1);
    for (const subject of ['LICENCE', 'APPLICATION'] as const)
      expect(code(story.audits(1, subject, true))).toBe('SAME_PERSON');
    story.decides(story.audits(1, 'LICENCE', true, {}, verifier));
    expect(story.licence(1)).toMatchObject({ standing: 'VALID', endsAt });
  });

  it('is revoked if a suspended member fails another audit', () => {
    const story = new MarkStory().licenses(1);
    for (const _ of ['suspended', 'revoked']) story.decides(story.audits(1, 'LICENCE', false, { endangers: true }));
    expect(story.licence(1)?.standing).toBe('REVOKED');
    story.decides(story.audits(1, 'LICENCE', true, {}, verifier));
    expect(story.licence(1)?.standing).toBe('VALID');
  });

  it('reports the status that a licence had on any given day', () => {
    const story = new MarkStory().wait(10).licenses(1).wait(20);
    story.decides(story.audits(1, 'LICENCE', false, { endangers: true }));
    story.wait(30).decides(story.audits(1, 'LICENCE', true, {}, verifier));
    const stood = [-51, -50, -31, -30, -1, 0, 1_040, 1_100].map((day) => story.licence(1, day)?.standing);
    expect(stood).toEqual([undefined, 'VALID', 'VALID', 'SUSPENDED', 'SUSPENDED', 'VALID', 'VALID', 'EXPIRED']);
  });

  it('leaves a member’s licence under the old criteria until the member passes an audit under the new ones', () => {
    const story = new MarkStory().licenses(1).renews(1);
    const before = story.holder(1);
    expect(code(story.applies(1, ['Boots']))).toBe('STALE_CRITERIA');
    story.applies(1, ['Boots'], 2);
    expect(story.licence(1)).toMatchObject({ products: ['Sandals'], criteriaVersion: 1 });
    story.decides(story.audits(1, 'APPLICATION', true));
    expect(story.licence(1)).toMatchObject({ products: ['Boots'], criteriaVersion: 2 });
    expect(story.licence(1)?.endsAt).toBe('2027-01-05T08:00:00.000Z');
    expect(story.holder(1).code).toBe(before.code);
  });

  it('closes a member’s application when it is withdrawn, is rejected or fails its audit', () => {
    const story = new MarkStory().licenses(1);
    story.applies(2);
    const audit = story.audits(2, 'APPLICATION', true);
    story.applies(2, []);
    expect(code(story.decides(audit))).toBe('NOT_FOUND');
    story.applies(2);
    story.turnsDown(story.audits(2, 'APPLICATION', true));
    story.applies(3);
    story.audits(3, 'APPLICATION', false);
    expect([2, 3].map((member) => story.holder(member).application)).toEqual([undefined, undefined]);
    story.applies(1, []);
    expect(story.licence(1)?.standing).toBe('GIVEN_UP');
    expect(code(story.audits(1, 'LICENCE', true))).toBe('NOT_LICENSED');
    expect(story.applies(1, []).events).toEqual([]);
  });

  it('lets a former member give up its licence, but refuses its application for a new one', () => {
    const story = new MarkStory().licenses(1);
    for (const member of [1, 2])
      story.world.tell(enterpriseStream(testAssociation, memberId(member)), {
        type: 'MembershipEnded',
        data: { enterpriseId: memberId(member), reason: 'Moved away.' },
      });
    expect([story.applies(1), story.applies(2, [])].map(code)).toEqual(['NOT_A_MEMBER', 'NOT_A_MEMBER']);
    expect(code(story.applies(1, []))).toBeUndefined();
    expect(story.licence(1)?.standing).toBe('GIVEN_UP');
  });

  it('stays valid after a failed audit if the finding is rejected, or if a later audit is passed in time', () => {
    const story = new MarkStory().licenses(1).licenses(2);
    story.turnsDown(story.audits(1, 'LICENCE', false));
    const fault = story.audits(2, 'LICENCE', false);
    story.audits(2, 'LICENCE', true);
    expect(code(story.wait(14).decides(fault))).toBe('NOT_FOUND');
    expect([1, 2].map((member) => story.licence(member)?.standing)).toEqual(['VALID', 'VALID']);
  });
});
