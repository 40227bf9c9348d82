import { money } from '@jointly/kernel';
import { article, memberId, RoundStory } from '../../testing';
import { createTieIds } from './rules/ties';

type Filling = readonly [member: number, count: number];

/** Plays six rounds, since each decides its ties differently. A count of zero empties the basket. */
function play(...fillings: Filling[]) {
  const story = new RoundStory();
  const cents = (minor: number) => money(minor, story.currency);
  story.agreed([article('SOAP', '10')], { freight: cents(101) });
  const debts = [4, 4, 4, 3, 3, 3].map((received) => {
    story.opened();
    for (const [member, SOAP] of fillings) story.fill(memberId(member), SOAP > 0 ? { SOAP } : {});
    story.closedWith().ordered().received({ SOAP: received });
    const freeLines = [{ name: 'Discount', amount: cents(-11), taxRate: '0', borneBy: 'MEMBERS' as const }];
    expect(story.invoice({ freeLines, total: cents(received * 1000 + 90) }).refusal).toBeUndefined();
    return story.billed().members.map((id) => story.owes(id));
  });
  return { debts, round: story.round };
}

const fills = (member: number): Filling => [member, 2];
const empties = (member: number): Filling => [member, 0];

it.each<[string, Filling[]]>([
  ['is withdrawn at once, and its member orders later', [fills(2), empties(2), fills(1), fills(2)]],
  ['is withdrawn after the others have ordered', [fills(3), fills(1), fills(2), empties(3)]],
  ['is emptied and filled again', [fills(1), fills(2), empties(1), fills(1)]],
])('No odd cent or unit moves if a basket %s', (_mistake, fillings) => {
  expect(play(...fillings).debts).toEqual(play(fills(1), fills(2)).debts);
});

it('A round of an earlier release still decides ties by the numbers of its baskets', () => {
  const { roundsAlike: _, ...round } = play(fills(3), empties(3), fills(1), fills(2)).round;
  expect([2, 3].map(createTieIds(round, [2, 3]))).toEqual(['2', '3']);
});
