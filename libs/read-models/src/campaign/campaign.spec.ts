import { CampaignStory, etb } from '@jointly/domain/testing';
import { lookAt } from '../testing/look-at';

describe('The list of a campaign’s proposals that await approval', () => {
  const open = (story: CampaignStory) =>
    lookAt(story, async ({ proposals }) => (await proposals.open({ first: 10 })).entries);

  it('shows only the latest budget if two were proposed', async () => {
    const story = new CampaignStory();
    for (const birr of [10, 20]) story.proposes({ name: 'Stands', amount: etb(birr) });
    expect(await open(story)).toMatchObject([{ kind: 'BUDGET', amount: etb(20) }]);
  });

  it('gives a corrected sales figure a new proposal id, so that a verifier approves only the figure they saw', async () => {
    const story = new CampaignStory();
    const reported = async (birr: number) => {
      story.sells(1, birr);
      return open(story);
    };
    const [first] = await reported(5_000);
    const [second, ...more] = await reported(500_000);
    expect([first, second, more]).toMatchObject([{ amount: etb(5_000) }, { amount: etb(500_000) }, []]);
    expect(second!.id).not.toBe(first!.id);
    expect(await reported(0)).toEqual([]);
  });
});
