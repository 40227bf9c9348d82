import { daysAfter } from '@jointly/kernel';
import { coordinator, delegateOf, idIn, MarkStory, memberId, verifier } from '../../testing';
import { allCommands } from '../../catalogue/catalogue';
import { CallOffQualityMark, EditMarkProducts } from '.';

const reason = 'Created twice.';

describe('A quality mark', () => {
  it('drops its open applications and refuses new ones when it is called off', () => {
    const story = new MarkStory();
    story.applies(1);
    story.does(CallOffQualityMark, { reason });
    expect([story.holder(1).application, story.applies(2).refusal?.code]).toEqual([undefined, 'MARK_CALLED_OFF']);
  });

  it('can’t be called off once somebody has a licence', () => {
    expect(new MarkStory().licenses(1).tries(CallOffQualityMark, { reason }).refusal?.code).toBe('MARK_LICENSED');
  });
});

describe('A correction of a failed audit for a quality mark', () => {
  function failed() {
    const story = new MarkStory();
    story.applies(1);
    story.applies(2);
    return { story, corrects: idIn(story.audits(1, 'APPLICATION', false), 'auditId') };
  }

  it('reopens the application that the wrong audit had ended', () => {
    const { story, corrects } = failed();
    story.decides(story.audits(1, 'APPLICATION', true, { corrects }));
    expect(story.licence(1)).toMatchObject({ standing: 'VALID', products: ['Sandals'] });
  });

  it('reopens a member’s application if the failure belonged to another member', () => {
    const { story, corrects } = failed();
    story.audits(2, 'APPLICATION', false, { corrects });
    expect([1, 2].map((member) => story.holder(member).application?.products)).toEqual([['Sandals'], undefined]);
  });

  it('is refused unless the same auditor records it before the audit is decided on', () => {
    const { story, corrects } = failed();
    expect(story.audits(1, 'APPLICATION', true, { corrects }, verifier).refusal?.code).toBe('AUDIT_SETTLED');
    const passed = story.audits(2, 'APPLICATION', true);
    story.decides(passed);
    expect(story.audits(2, 'LICENCE', false, { corrects: idIn(passed, 'auditId') }).refusal?.code).toBe(
      'AUDIT_SETTLED',
    );
  });
});

describe('The product names on a quality mark’s licence', () => {
  const edit = { enterpriseId: memberId(1), products: ['Leather sandals'] };

  it('change once a second person approves the edit', () => {
    const story = new MarkStory().licenses(1).wait(10);
    story.approvesChanges = false;
    const { code, licences } = story.holder(1);
    const { changeId, said } = story.does(EditMarkProducts, edit).events[0]?.data ?? {};
    const approval = allCommands.filter(({ type }) => type === 'ApproveEditMarkProducts');
    const approves = (actor: typeof verifier) =>
      approval.map((step) => story.world.ask(step, { changeId, said }, actor).refusal?.code);
    expect([coordinator, delegateOf(memberId(1)), verifier].flatMap(approves)).toEqual([
      'SAME_PERSON',
      'OWN_MATTER',
      undefined,
    ]);
    expect(story.licence(1)).toMatchObject({ standing: 'VALID', products: edit.products, endsAt: licences[0]?.endsAt });
    expect([story.holder(1).code, story.licence(1, -1)?.products]).toEqual([code, ['Sandals']]);
  });

  it('can’t be edited to add a product that was not audited', () => {
    const story = new MarkStory().licenses(1);
    expect([
      story.tries(EditMarkProducts, { ...edit, products: ['Sandals', 'Belts'] }).refusal?.code,
      story.tries(EditMarkProducts, { ...edit, enterpriseId: memberId(2) }).refusal?.code,
      story.tries(EditMarkProducts, edit, delegateOf(memberId(1))).refusal?.code,
    ]).toEqual(['PRODUCT_NOT_CHECKED', 'NOT_LICENSED', 'NOT_PERMITTED']);
  });
});

describe('The end date of a quality mark’s licence', () => {
  function moves(story: MarkStory, days: number) {
    story.approvesChanges = false;
    const move = { enterpriseId: memberId(1), products: ['Sandals'], endsAt: daysAfter(story.world.now, days) };
    const { refusal, events } = story.tries(EditMarkProducts, move);
    const { changeId, said } = events[0]?.data ?? {};
    const approval = allCommands.find(({ type }) => type === 'ApproveEditMarkProducts');
    return (refusal ?? (approval && story.world.ask(approval, { changeId, said }, verifier).refusal))?.code;
  }

  it('shows its edited value even when the licence is looked up for a day before the edit', () => {
    const story = new MarkStory().licenses(1);
    const decidedAt = story.licence(1)?.decidedAt;
    moves(story.wait(5), 10);
    const expected = { decidedAt, endsAt: daysAfter(story.world.now, 10) };
    story.wait(1);
    expect([story.licence(1), story.licence(1, -3)]).toMatchObject([expected, expected]);
  });

  it('can be moved only to a future day within the term that was granted', () => {
    const story = new MarkStory().licenses(1);
    expect([10, 20, 0, 10_000].map((days) => moves(story, days))).toEqual([
      undefined,
      undefined,
      'DEADLINE_PASSED',
      'TIME_NOT_GRANTED',
    ]);
    expect([story.wait(19).licence(1)?.standing, story.wait(1).licence(1)?.standing]).toEqual(['VALID', 'EXPIRED']);
  });
});
