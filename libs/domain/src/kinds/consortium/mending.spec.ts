import { days, later } from '@jointly/kernel';
import {
  ConsortiumStory,
  delegateOf,
  etb,
  idIn,
  memberId,
  paper,
  rulesWith,
  supplierId,
  treasurer,
} from '../../testing';
import * as consortia from '.';

const first = memberId(1);
const hour = 3_600_000;

describe('A proposed consortium', () => {
  it('can be called off, which drops the paper signatures that wait for confirmation', () => {
    const story = new ConsortiumStory({ until: 'PROPOSED' });
    story.does(consortia.SignStatutes, { enterpriseId: first, shares: 1, statutesVersion: 1, evidence: paper });
    story.does(consortia.CallOffConsortium, { reason: 'Proposed twice.' });
    expect([story.consortium.words.size, story.signs(first).refusal?.code]).toEqual([0, 'CONSORTIUM_OVER']);
  });

  it('can have its registration deadline moved later, but not once it is founded', () => {
    const story = new ConsortiumStory({ until: 'PROPOSED' });
    const moved = { registrationDueAt: later(story.world.now, days(200)) };
    story.does(consortia.MoveRegistrationDate, moved);
    expect(story.wait(190).consortium.status).toBe('PROPOSED');
    const founded = new ConsortiumStory({ until: 'FOUNDED' });
    expect(founded.tries(consortia.MoveRegistrationDate, moved).refusal?.code).toBe('FOUNDERS_BOUND');
    expect(founded.tries(consortia.CallOffConsortium, { reason: 'Too late.' }).refusal?.code).toBe('FOUNDERS_BOUND');
  });

  it('lets a founder correct the number of shares that it signed for', () => {
    const story = new ConsortiumStory({ until: 'PROPOSED' });
    story.signs(first, 10);
    story.signs(first, 1, { corrects: true });
    expect(story.consortium.signatures.get(first)?.shares).toBe(1);
  });
});

describe('A registered consortium with two shareholders, of which one gives notice', () => {
  const second = memberId(2);
  const reason = 'Nobody is left.';
  const leaves = (story: ConsortiumStory, enterpriseId: typeof first) =>
    story.does(consortia.LeaveConsortium, { enterpriseId }, delegateOf(enterpriseId));

  it.each<[string, (story: ConsortiumStory) => unknown]>([
    ['is excluded', (story) => story.decides({ subject: 'EXCLUDE', enterpriseId: second })],
    ['leaves too', (story) => leaves(story, second)],
    [
      'leaves during the dissolution',
      (story) => {
        story.decides({ subject: 'DISSOLVE' });
        leaves(story, second);
      },
    ],
  ])('can be dissolved by a coordinator once both have gone, if the other %s', (_how, loseSecond) => {
    const story = new ConsortiumStory({ members: 2 });
    leaves(story, first);
    loseSecond(story);
    expect(story.tries(consortia.CallOffConsortium, { reason }).refusal?.code).toBe('FOUNDERS_BOUND');
    const { events } = story.wait(90).does(consortia.CallOffConsortium, { reason });
    expect(events).toMatchObject([{ type: 'ConsortiumDissolved', data: { reason } }]);
    expect([story.owes(first), story.owes(second)]).toEqual([-20_000_00, -20_000_00]);
    story.pay(first, 20_000_00, { direction: 'OUT', book: story.id });
    expect(story.owes(first)).toBe(0);
  });
});

it('CorrectRegistration replaces the registration number of a consortium', () => {
  const story = new ConsortiumStory();
  story.does(consortia.CorrectRegistration, { registrationNumber: 'MT-17' });
  expect(story.consortium.registrationNumber).toBe('MT-17');
});

it('A transfer of shares can’t be put to a meeting once the seller has withdrawn its agreement', () => {
  const story = new ConsortiumStory();
  const buyerId = memberId(2);
  story.signs(buyerId, 1, { sellerId: first });
  story.does(consortia.AgreeToShareTransfer, { enterpriseId: first, buyerId }, delegateOf(first));
  story.does(consortia.AgreeToShareTransfer, { enterpriseId: first, buyerId, withdraws: true }, delegateOf(first));
  expect(story.calls([{ subject: 'TRANSFER', enterpriseId: buyerId }]).refusal?.code).toBe('SHARE_TRANSFER_NOT_AGREED');
});

describe('A meeting that is moved', () => {
  /** It begins in two days. `moves` shifts it from there. */
  function called() {
    const story = new ConsortiumStory();
    const meetingId = idIn(story.calls([{ subject: 'RESOLUTION', text: 'Open on Sundays?' }]), 'meetingId');
    const calledFor = later(story.world.now, days(8));
    const moves = (by: number, more: object = {}) => {
      const times = { startsAt: later(calledFor, by), endsAt: later(calledFor, by + 2 * hour) };
      return story.tries(consortia.MoveMeeting, { meetingId, ...times, ...more });
    };
    return { story: story.wait(6), meetingId, moves };
  }

  it('needs the whole notice period for another day or an earlier hour', () => {
    const { moves } = called();
    const codes = [days(1), -hour, days(5)].map((by) => moves(by).refusal?.code);
    expect(codes).toEqual(['SHORT_NOTICE', 'SHORT_NOTICE', undefined]);
  });

  it('needs the whole notice period for an earlier end, which leaves members less time to vote', () => {
    const { story, moves } = called();
    const endsAt = later(story.world.now, days(2) + 60_000);
    expect(moves(0, { endsAt }).refusal?.code).toBe('SHORT_NOTICE');
  });

  it('can get another place or a later hour without a new notice period', () => {
    const { story, meetingId, moves } = called();
    expect(moves(0).events).toEqual([]);
    moves(hour, { title: 'General meeting, town hall' });
    expect(story.consortium.meetings.get(meetingId)?.title).toBe('General meeting, town hall');
  });

  it('begins at the new time, with the proxies that were already given', () => {
    const { story, meetingId, moves } = called();
    story.does(consortia.GiveProxy, { meetingId, enterpriseId: first, holderId: memberId(2) }, delegateOf(first));
    moves(days(7));
    expect(story.wait(3).consortium.meetings.get(meetingId)?.opened).toBeUndefined();
    expect(story.wait(6).consortium.meetings.get(meetingId)?.proxies.size).toBe(1);
    expect(moves(days(30)).refusal?.code).toBe('MEETING_BEGAN');
  });
});

describe('A guaranteed debt that was recorded too low', () => {
  const guarantee = (debt: number) =>
    ({ subject: 'GUARANTEE', enterpriseId: first, supplierId, amount: etb(debt), part: '1' }) as const;

  function recordedAsRepaid() {
    const story = new ConsortiumStory({ rules: rulesWith({ GUARANTEES_UP_TO: '1' }) });
    story.grant(treasurer, 'COORDINATOR');
    story.decides(guarantee(9_000));
    const [guaranteeId = ''] = story.consortium.guarantees.keys();
    story.does(consortia.RecordGuaranteedDebt, { guaranteeId, debt: etb(0), evidence: paper });
    const corrects = (debt: number) =>
      story.tries(consortia.CorrectGuaranteedDebt, { guaranteeId, enterpriseId: first, debt: etb(debt) });
    return { story, guaranteeId, corrects };
  }

  it('can be corrected by two people, but not to more than the previously recorded debt', () => {
    const { story, guaranteeId, corrects } = recordedAsRepaid();
    expect(corrects(9_001).refusal?.code).toBe('DEBT_ROSE');
    corrects(8_000);
    expect(story.types().slice(-3)).toEqual(['ChangeProposed', 'ChangeApproved', 'GuaranteedDebtCorrected']);
    expect(story.consortium.guarantees.get(guaranteeId)).toMatchObject({ debt: etb(8_000), supplierId });
  });

  it('can’t be corrected upwards if all guarantees together would exceed their limit', () => {
    const { story, corrects } = recordedAsRepaid();
    story.decides(guarantee(75_000));
    expect(corrects(8_000).refusal?.code).toBe('GUARANTEES_TOO_HIGH');
  });
});
