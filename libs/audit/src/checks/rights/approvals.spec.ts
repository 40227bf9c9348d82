import { omit } from 'es-toolkit';
import { enterpriseStream, GrantRole, personStream, ProposeCharges } from '@jointly/domain';
import { Bookkeepers, delegateAppointed, etb, memberId, morning, secondTreasurer } from '@jointly/domain/testing';
import { hawi, personRegistered, Story, testAssociation, treasurer, year2026 } from '@jointly/domain/testing';
import { daysAfter, type PersonId, type RecordedEvent } from '@jointly/kernel';
import { entriesOf, exported, verified } from '../../testing/story-log';

const enterpriseId = memberId(1);

const readFaults = async (log: readonly RecordedEvent[]) =>
  (await verified(exported(entriesOf(log)))).faults.map(({ says }) => says).join();

function withFirmOf(officer: PersonId): Story {
  const story = new Story();
  story.world.tell(enterpriseStream(testAssociation, enterpriseId), delegateAppointed(officer, { enterpriseId }));
  return story;
}

const removeLastFlag = ({ world: { log } }: Story, flag: string) =>
  log.map((event) => (event === log.at(-1) ? { ...event, data: omit(event.data, [flag]) } : event));

describe('The audit of a forged approval', () => {
  it('finds a role that no longer waits', async () => {
    const story = new Story();
    story.world.tell(personStream(testAssociation, hawi), personRegistered(hawi));
    for (const role of ['VERIFIER', 'COORDINATOR'] as const) story.does(GrantRole, { personId: hawi, role });
    expect(await readFaults(story.world.log)).toBe('');
    expect(await readFaults(removeLastFlag(story, 'awaitsConfirmation'))).toContain('took effect at once');
  });

  it('finds a payment of the treasurer’s firm that no longer needs two approvals', async () => {
    const story = withFirmOf(treasurer);
    expect(story.enter(enterpriseId, 100)).toMatchObject({ events: [{ data: { needsTwoApprovals: true } }] });
    expect(await readFaults(story.world.log)).toBe('');
    expect(await readFaults(removeLastFlag(story, 'needsTwoApprovals'))).toContain('had to wait');
  });

  it('finds a batch for the approver’s firm, although the approval does not name that firm', async () => {
    const story = withFirmOf(secondTreasurer);
    const levy = { title: 'Roof', ...year2026, dueAt: daysAfter(morning, 30), account: 'revenue:other' };
    const proposed = story.world.ask(
      ProposeCharges,
      { ...levy, amount: etb(50), memberIds: [enterpriseId] },
      treasurer,
    );
    new Bookkeepers(story).approve(proposed);
    expect(await readFaults(story.world.log)).toContain(`${secondTreasurer} was not allowed`);
  });
});
