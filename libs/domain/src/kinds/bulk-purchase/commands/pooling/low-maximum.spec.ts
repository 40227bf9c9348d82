import { memberId, PurchaseStory } from '../../../../testing';
import { commitmentCounts } from '../../rules/quote';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);

describe('a commitment with a maximum below the present price', () => {
  const counts = ({ purchase }: PurchaseStory, banded = false) => commitmentCounts(purchase, first, { banded });

  it('counts only once other members’ commitments bring the price down to that maximum', () => {
    const story = new PurchaseStory().award();
    story.commitmentOf(first, '100', '85');
    expect(counts(story)).toBe(false);
    story.commitmentOf(second, '700');
    expect(counts(story)).toBe(true);
  });

  it('is not yet shown as counting when others lower the price, which would reveal their quantities', () => {
    const story = new PurchaseStory().award();
    story.commitmentOf(first, '100', '85');
    story.commitmentOf(second, '700');
    expect(counts(story, true)).toBe(false);
  });

  it('is not part of the order, while the other commitments are', () => {
    const story = new PurchaseStory().order(['100', '200', '300'], ['1']);
    expect([counts(story), commitmentCounts(story.purchase, third, { banded: true })]).toEqual([false, true]);
  });
});
