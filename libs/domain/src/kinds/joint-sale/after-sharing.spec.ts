import { coordinator, kg, memberId, paper, SaleStory } from '../../testing';
import { CorrectSalePromise, ExcuseSalePromise } from './commands';

it('Once a sale’s proceeds are shared, correcting a promise is refused, while correcting a delivery changes the payouts', () => {
  const story = new SaleStory().contracts(100, 100);
  const wrong = story.delivers(1, 150);
  story.judges(story.sends(wrong, story.delivers(2, 100)), 200);
  story.ends().buyerPays().shares();
  const ofMember = { enterpriseId: memberId(1), evidence: paper };
  const answers = [
    story.tries(CorrectSalePromise, { ...ofMember, promised: [{ grade: 'export', quantity: kg(150) }] }, coordinator),
    story.tries(ExcuseSalePromise, { ...ofMember, cause: 'WEATHER', isExcused: true }, coordinator),
  ];
  expect(answers.map(({ refusal }) => refusal?.code)).toEqual(['ALREADY_DECIDED', 'ALREADY_DECIDED']);
  expect(story.owes(memberId(1))).toBeLessThan(story.owes(memberId(2)));
  story.delivers(1, 100, { corrects: wrong });
  story.shares();
  expect(story.owes(memberId(1))).toBe(story.owes(memberId(2)));
});
