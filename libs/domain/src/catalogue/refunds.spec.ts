import { CampaignStory, etb } from '../testing';
import { allCommands } from './catalogue';

/** Three members were asked for 300 each, and 300 are spent. */
function calledOff() {
  const story = new CampaignStory().budgets(900).raises(300, 0);
  story.spends(300);
  story.approvesChanges = false;
  const [proposed] = allCommands
    .filter((definition) => definition.type === 'EndCampaign')
    .map((definition) => story.does(definition, { reason: 'No fair.' }));
  if (!proposed) throw new Error('The catalogue has no command EndCampaign.');
  return { story, proposed };
}

describe('The request to call off a campaign', () => {
  it('lists each member’s refund, which its approval then posts', () => {
    const { story, proposed } = calledOff();
    const refunds = story.members.map((enterpriseId) => ({ enterpriseId, owesLess: etb(200) }));
    expect(proposed.events[0]?.data['accounts']).toEqual(refunds);
    story.world.approved(proposed);
    expect(story.members.map((member) => story.owes(member))).toEqual([100_00, 100_00, 100_00]);
  });

  it('can’t be approved once a further cost has changed the refunds', () => {
    const { story, proposed } = calledOff();
    story.spends(150);
    expect(() => story.world.approved(proposed)).toThrow('No treasurer can approve');
  });
});
