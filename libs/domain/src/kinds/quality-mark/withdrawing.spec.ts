import type { PersonId } from '@jointly/kernel';
import { coordinator, delegateOf, idIn, MarkStory, memberId, paper, verifier } from '../../testing';
import { CallOffQualityMark, WithdrawMarkLicence } from '.';

const input = { enterpriseId: memberId(1), reason: 'It was meant for another member.', evidence: paper };
const licensed = () => Object.assign(new MarkStory().licenses(1).wait(5), { approvesChanges: false });
const refusalOf = (story: MarkStory, actor?: PersonId) => story.tries(WithdrawMarkLicence, input, actor).refusal?.code;

/** The function that is returned approves it. */
function proposes(story: MarkStory) {
  const proposed = story.does(WithdrawMarkLicence, input);
  const data = { changeId: idIn(proposed, 'changeId'), said: proposed.events.at(-1)?.data['said'] };
  const [approval] = WithdrawMarkLicence.steps ?? [];
  return (actor: PersonId = verifier) => approval && story.world.ask(approval, data, actor).refusal?.code;
}

function renews(story: MarkStory): void {
  story.wait(1).applies(1, ['Boots']);
  story.decides(story.audits(1, 'APPLICATION', true));
  story.wait(1);
}

describe('The withdrawal of a quality mark’s licence that was given by mistake', () => {
  it('marks the licence as withdrawn for all past and future days once a second person approves', () => {
    const story = licensed();
    const approves = proposes(story);
    expect([approves(coordinator), story.licence(1)?.standing]).toEqual(['SAME_PERSON', 'VALID']);
    approves();
    expect([0, -3, 5_000].map((days) => story.licence(1, days)?.standing)).toEqual(Array(3).fill('WITHDRAWN'));
    expect([refusalOf(story), story.audits(1, 'LICENCE', true).refusal?.code]).toEqual([
      'NOTHING_TO_WITHDRAW',
      'NOT_LICENSED',
    ]);
    expect(story.tries(CallOffQualityMark, { reason: 'Not needed.' }).refusal).toBeUndefined();
  });

  it('needs a document signed by the member, which is stored as evidence', () => {
    const story = licensed();
    const { data } = story.does(WithdrawMarkLicence, input).events[0] ?? {};
    expect(data?.['said']).toEqual({ markId: story.id, enterpriseId: memberId(1), evidence: { ...paper, uri: null } });
    expect(data?.['evidence']).toMatchObject({ sha256: paper.sha256 });
    expect(WithdrawMarkLicence.input.required).toContain('evidence');
  });

  it('restores the earlier licence that the mistaken one had replaced', () => {
    const story = licensed();
    const earlier = story.licence(1);
    renews(story);
    proposes(story)();
    expect([story.licence(1), refusalOf(story)]).toEqual([earlier, 'NOTHING_TO_WITHDRAW']);
  });

  it('does not restore the earlier licence if the member has given up the mark since', () => {
    const story = licensed();
    renews(story);
    story.applies(1, []);
    proposes(story)();
    expect(story.licence(1)).toMatchObject({ standing: 'GIVEN_UP', products: ['Sandals'] });
  });

  it('can’t be approved if the licence was renewed after the withdrawal was proposed', () => {
    const story = licensed();
    const approves = proposes(story);
    renews(story);
    expect(approves()).toBe('NOTHING_TO_WITHDRAW');
  });

  it('is refused to the licence holder, after a failed audit, and after a suspension', () => {
    const story = licensed();
    expect(refusalOf(story, delegateOf(memberId(1)))).toBe('NOT_PERMITTED');
    const audit = story.audits(1, 'LICENCE', false);
    expect(refusalOf(story)).toBe('LICENCE_HAS_FINDINGS');
    story.wait(15).decides(audit);
    expect(refusalOf(story)).toBe('LICENCE_HAS_FINDINGS');
  });
});
