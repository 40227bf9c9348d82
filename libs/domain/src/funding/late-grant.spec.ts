import { daysAfter } from '@jointly/kernel';
import { approvalsIn, CampaignStory, etb, municipality, paper } from '../testing';
import { AddLateGrant, CorrectGrant, OpenFunding } from '.';

const grant = {
  grantor: 'Hawi Tolosa',
  grantorId: municipality,
  amount: etb(300),
  goesBack: 'FIRST',
  evidence: paper,
} as const;
const debts = (story: CampaignStory) => [municipality, ...story.members].map((party) => story.owes(party) / 100);
const called = () => new CampaignStory().budgets(900).raises(300, 0);

describe('A grant that is added after the members’ pledges were charged', () => {
  it('lowers the contributions once a second person has approved it', () => {
    const story = called();
    story.approvesChanges = false;
    const proposed = story.does(AddLateGrant, grant);
    expect(story.members.map((member) => story.owes(member))).toEqual([300_00, 300_00, 300_00]);
    story.world.approved(proposed);
    expect([debts(story), story.world.startOver()]).toEqual([[300, 200, 200, 200], []]);
  });

  it.each(['FIRST', 'ALIKE', 'NEVER'] as const)(
    'gives the same debts after a campaign’s end as a grant that was recorded in time (goesBack: %s)',
    (goesBack) => {
      const late = called();
      const inTime = new CampaignStory().budgets(900);
      inTime.raises(200, 300, { goesBack });
      for (const story of [late, inTime]) {
        story.spends(450);
        story.ends();
      }
      late.does(AddLateGrant, { ...grant, goesBack });
      expect(debts(late)).toEqual(debts(inTime));
    },
  );

  it('shows its approver what members then pay together', () => {
    const story = called();
    story.does(AddLateGrant, grant);
    const { changes = [] } = approvalsIn(story.world).at(-1) ?? {};
    expect(changes.find(({ field }) => field === 'allContributions')).toMatchObject({
      before: [{ value: etb(900) }],
      after: [{ value: etb(600) }],
    });
  });

  it('stores its grantor’s name only in an encrypted field, as a corrected grant does', () => {
    const story = called();
    story.does(AddLateGrant, grant);
    const grantId = story.fund.fundings.last()?.grants.keySeq().first() ?? '';
    story.does(CorrectGrant, { grantId, amount: etb(200), grantor: 'Hawi Tolosa' });
    const changes = story.world.log.filter(({ type }) => type.startsWith('Change'));
    expect(JSON.stringify(changes.map(({ data }) => data['said']))).not.toContain('Hawi');
    expect(changes.map(({ data }) => data['grantor'])).toEqual(['Hawi Tolosa', undefined, 'Hawi Tolosa', undefined]);
  });

  it('is refused while the funding is open', () => {
    const story = new CampaignStory().budgets(900);
    story.does(OpenFunding, { target: etb(900), closesAt: daysAfter(story.world.now, 10) });
    expect(story.tries(AddLateGrant, grant).refusal?.code).toBe('GRANT_NOT_LATE');
  });
});
