import fc from 'fast-check';
import { article, Disputes, etb, memberId, RoundStory } from '../testing';

const ama = memberId(1);

it('After a disputed round is billed again, a member owes the decided amount plus any later rise of its bill', () => {
  const property = fc.property(fc.array(fc.integer({ min: 1, max: 16 }), { maxLength: 5 }), (corrections) => {
    const story = new RoundStory()
      .agreed([article('SALT', '10')])
      .opened()
      .closedWith({ SALT: [10, 20] }, { SALT: 10 })
      .ordered()
      .received()
      .billed();
    const disputes = new Disputes(story);
    const [lineId] = Object.keys(story.openOn(ama));
    const action = { kind: 'orderRound', id: story.round.roundId };
    disputes.decides(disputes.opens({ enterpriseId: ama, lineId: lineId!, action }), { amount: etb(60) });
    for (const taken of corrections) {
      story
        .handedOut(ama, { SALT: taken })
        .handedOut(memberId(2), { SALT: 20 - taken })
        .billed();
      const bill = taken * 10;
      const owed = Math.min(bill, 60) + Math.max(0, bill - 100);
      expect([story.owes(ama), story.balance('loss'), story.balance(/^action:/)]).toEqual([
        owed * 100,
        (bill - owed) * 100,
        0,
      ]);
    }
    expect(story.world.startOver()).toEqual([]);
  });
  fc.assert(property, { numRuns: 40, seed: 48 });
});
