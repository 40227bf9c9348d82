import { CloseFunding, EndCampaign } from '@jointly/domain';
import { CampaignStory, etb, january, paper, supplierId } from '@jointly/domain/testing';
import { entriesOf, exported, verified } from './testing/story-log';

it.each([1000, 1100, 250])('The audit finds no fault in a corrected fair that costs %i', async (birr) => {
  const fair = { place: 'Quito', heldAt: january(25, '00:00'), closesAt: january(20, '00:00'), minimumMembers: 4 };
  const story = new CampaignStory({ members: 6 }, fair).joins(2);
  story.grants(100);
  // The first correction replaces the funding, and the second keeps it.
  story.budgets(1000).budgets(1000).joins(6, 250);
  story.does(CloseFunding, {});
  const costs = [{ line: 'Stands', amount: etb(birr), supplierId, evidence: paper }];
  story.does(EndCampaign, { costs });
  story.does(EndCampaign, { reason: 'The wrong fair.' });
  story.does(EndCampaign, { enterpriseIds: [...story.members] });
  expect(story.campaign.status).toBe('ENDED');
  expect((await verified(exported(entriesOf(story.world.log)))).faults).toEqual([]);
});
