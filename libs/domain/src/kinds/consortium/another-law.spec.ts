import type { Rule } from '../../book-owner/schemas';
import { ConsortiumStory, memberId } from '../../testing';
import { DraftStatutes } from '.';
import { listFounders } from './rules/members';

function signed() {
  const story = new ConsortiumStory({ until: 'PROPOSED' });
  story.signs(memberId(1));
  const drafts = (rulePackId: string, rules: Rule[] = []) =>
    story.tries(DraftStatutes, { statutesVersion: story.consortium.version, rulePackId, rules }).refusal?.code;
  return { story, drafts };
}

describe('The law of a proposed consortium', () => {
  const rules: Rule[] = [
    { rule: 'FEWEST_MEMBERS', value: '5', clause: 'art. 1' },
    { rule: 'NOTICE_DAYS', value: '15', clause: 'art. 4' },
  ];

  it('can be changed together with the statutes’ rules, after which the founders must sign again', () => {
    const { story, drafts } = signed();
    expect([drafts('ohada_scoops'), drafts('ohada_scoops', rules)]).toEqual(['LOOSER_THAN_LAW', undefined]);
    expect(story.consortium.law).toContainEqual({ rule: 'FEWEST_MEMBERS', value: '5', clause: 'art. 204' });
    expect(listFounders(story.consortium)).toEqual([]);
  });

  it('keeps the founders’ signatures if it is set to "none" a second time', () => {
    const { story, drafts } = signed();
    drafts('none');
    story.signs(memberId(2), 1, { statutesVersion: story.consortium.version });
    const before = listFounders(story.consortium);
    drafts('none');
    expect([story.consortium.law, listFounders(story.consortium)]).toEqual([[], before]);
    expect(before).not.toEqual([]);
  });

  it('can’t be an unknown rule pack, and can’t be changed after the founding', () => {
    const draft = { statutesVersion: 1, rulePackId: 'none', rules: [] };
    const founded = new ConsortiumStory({ until: 'FOUNDED' }).tries(DraftStatutes, draft);
    expect([signed().drafts('rules_unknown'), founded.refusal?.code]).toEqual(['NOT_FOUND', 'FOUNDED_ALREADY']);
  });
});
