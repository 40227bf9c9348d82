import { idIn, MarkStory, verifier } from '../../testing';
import { CallOffQualityMark } from '.';

const reason = 'Created twice.';

describe('A quality mark', () => {
  it('is called off with its applications', () => {
    const story = new MarkStory();
    story.applies(1);
    story.does(CallOffQualityMark, { reason });
    expect([story.holder(1).application, story.applies(2).refusal?.code]).toEqual([undefined, 'MARK_CALLED_OFF']);
  });

  it('stays once somebody has a licence', () => {
    expect(new MarkStory().licenses(1).tries(CallOffQualityMark, { reason }).refusal?.code).toBe('MARK_LICENSED');
  });
});

describe('A corrected audit', () => {
  function failed() {
    const story = new MarkStory();
    story.applies(1);
    story.applies(2);
    return { story, corrects: idIn(story.audits(1, 'APPLICATION', false), 'auditId') };
  }

  it('opens the application again that it had ended', () => {
    const { story, corrects } = failed();
    story.decides(story.audits(1, 'APPLICATION', true, { corrects }));
    expect(story.licence(1)).toMatchObject({ standing: 'VALID', products: ['Sandals'] });
  });

  it('can be about another member', () => {
    const { story, corrects } = failed();
    story.audits(2, 'APPLICATION', false, { corrects });
    expect([1, 2].map((member) => story.holder(member).application?.products)).toEqual([['Sandals'], undefined]);
  });

  it('is recorded by its own auditor, before a decision', () => {
    const { story, corrects } = failed();
    expect(story.audits(1, 'APPLICATION', true, { corrects }, verifier).refusal?.code).toBe('AUDIT_SETTLED');
    const passed = story.audits(2, 'APPLICATION', true);
    story.decides(passed);
    expect(story.audits(2, 'LICENCE', false, { corrects: idIn(passed, 'auditId') }).refusal?.code).toBe(
      'AUDIT_SETTLED',
    );
  });
});
