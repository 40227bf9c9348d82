import { AssetStory, memberId, monday } from '@jointly/domain/testing';
import { lookAt } from '../testing/look-at';

it('The use of another member’s machine creates a tie, and the owner’s own use does not', async () => {
  const story = new AssetStory({ owner: { kind: 'ENTERPRISE', enterpriseId: memberId(2) } });
  const hires = () => lookAt(story, ({ ties }) => ties.all());
  const bookingId = story.book(1, monday('10:00'), monday('12:00'));
  expect(await hires()).toEqual([]);
  story.handsOver(bookingId, monday('10:00')).takesBack(bookingId, monday('12:00'));
  story.uses(2, monday('12:00'), monday('14:00'));
  expect(await hires()).toMatchObject([{ actionId: story.id, isHire: true, parties: [memberId(1), memberId(2)] }]);
});
