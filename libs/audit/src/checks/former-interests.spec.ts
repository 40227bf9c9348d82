import { allCommands, AppointDelegate, ConfirmMandate, EndMandate, EndMembership } from '@jointly/domain';
import {
  AssetStory,
  coordinator,
  delegateOf,
  identityOf,
  memberId,
  secondTreasurer,
  type Story,
  treasurer,
} from '@jointly/domain/testing';
import { orThrow, type PersonId, type RecordedEvent } from '@jointly/kernel';
import { asOfEarlierRelease, entriesOf, exported, verified } from '../testing/story-log';

const enterpriseId = memberId(1);
const evidence = { uri: 'file:mandate.pdf', sha256: 'a'.repeat(64) };

/** The coordinator records a mandate from a signed paper. */
function appoint(story: Story, personId: PersonId) {
  const { events } = story.does(AppointDelegate, {
    enterpriseId,
    personId,
    scopes: ['COMMIT'],
    evidence,
    identity: identityOf(personId),
  });
  return { enterpriseId, mandateId: events[0]?.data['mandateId'] as string };
}

function confirm(story: Story, mandate: ReturnType<typeof appoint>, personId: PersonId): void {
  const confirmer = personId === treasurer ? secondTreasurer : treasurer;
  story.does(ConfirmMandate, { ...mandate, personId, identity: identityOf(personId) }, confirmer);
}

const begin = (): Story => new AssetStory().knows(treasurer).knows(secondTreasurer);

/** The treasurer enters a payment of the member. It takes two approvals if the member is the treasurer's own firm. */
const isOneApprovalEnough = (story: Story): boolean =>
  story.pay(enterpriseId, 100).events.some(({ type }) => type === 'ItemPosted');

describe('A treasurer who was appointed as a member’s delegate', () => {
  it.each([
    ['rejected', secondTreasurer],
    ['withdrawn', coordinator],
  ])('is impartial in its payments if the appointment was %s', (_how, actor) => {
    const story = begin();
    story.does(EndMandate, appoint(story, treasurer), actor);
    expect(isOneApprovalEnough(story)).toBe(true);
  });

  it('is impartial in its payments while the appointment waits, and never again once it is confirmed', () => {
    const story = begin();
    const mandate = appoint(story, treasurer);
    expect(isOneApprovalEnough(story)).toBe(true);
    confirm(story, mandate, treasurer);
    story.does(EndMandate, mandate);
    expect(isOneApprovalEnough(story)).toBe(false);
  });
});

describe('The audit of a delegate who stood in for both treasurers', () => {
  /** Verifies the log after `change` has edited the events of the treasurers' mandates. */
  async function verifyWith(change: (event: RecordedEvent) => RecordedEvent) {
    const story = begin();
    story.approvesChanges = false;
    const start = story.world.log.length;
    for (const personId of [treasurer, secondTreasurer]) confirm(story, appoint(story, personId), personId);
    const { changeId, said } = story.does(EndMembership, { enterpriseId, reason: 'It left.' }).events[0]?.data ?? {};
    const approve = orThrow(
      allCommands.find(({ type }) => type === 'ApproveEndMembership'),
      'the approval',
    );
    story.does(approve, { changeId, said, memberId: memberId(2) }, delegateOf(memberId(2)));
    const log = story.world.log.map((event, place) => (place < start ? event : change(event)));
    const { faults, remarks } = await verified(exported(entriesOf(asOfEarlierRelease(log))));
    return [faults, remarks].map((findings) => findings.map(({ says }) => says));
  }

  const asRejected = (event: RecordedEvent): RecordedEvent =>
    event.type === 'MandateConfirmed'
      ? { ...event, type: 'MandateEnded', metadata: { ...event.metadata, command: EndMandate.type } }
      : event;

  it('has no note if their appointments were confirmed', async () => {
    expect(await verifyWith((event) => event)).toEqual([[], []]);
  });

  it('accepts rejected appointments as the reason, as earlier releases did', async () => {
    expect(await verifyWith(asRejected)).toEqual([[], [expect.stringContaining('earlier releases allowed')]]);
  });
});
