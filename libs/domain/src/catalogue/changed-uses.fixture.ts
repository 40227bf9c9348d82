// Stories in which a change to a past use of an asset waits for approval.
import * as assets from '../kinds/shared-asset';
import { AssetStory, memberId, paper, tomorrow } from '../testing';

const enterpriseId = memberId(1);

export const storiesOfUses = {
  'a corrected use'() {
    const story = new AssetStory();
    const bookingId = story.uses(1, tomorrow(8), tomorrow(12));
    story.does(assets.CorrectUse, { bookingId, enterpriseId, start: tomorrow(8), end: tomorrow(10), evidence: paper });
    return story;
  },
  'a use that is withdrawn, and one that was another member’s'() {
    const story = new AssetStory();
    const bookingId = story.uses(1, tomorrow(8), tomorrow(12));
    const entry = { enterpriseId: memberId(2), startsAt: tomorrow(8), endsAt: tomorrow(12) };
    const corrects = story.uses(1, tomorrow(13), tomorrow(14));
    story.does(assets.WithdrawUse, { bookingId, enterpriseId, reason: 'Entered twice.' });
    story.does(assets.RecordPastUse, { ...entry, corrects });
    return story;
  },
};
