import { days, later } from '@jointly/kernel';
import { allCommands } from '../../../catalogue/catalogue';
import { enterpriseStream } from '../../../framework/streams';
import { AssetStory, coordinator, custodian, delegateAppointed, delegateOf, etb, idIn } from '../../../testing';
import { memberId, paper, testAssociation, tomorrow, treasurer } from '../../../testing';
import { ApproveRunCost, CompleteRun, CorrectMeterReading, CorrectRunCost, CorrectUse } from '../commands';
import { ExcuseBooking, JoinRun, NameCustodians, RetireAsset, ScheduleRun } from '../commands';

const reading = { reading: '103', reason: 'Misread.' };
const tariff = { basis: 'METER', member: { amount: '500', currency: 'ETB' } } as const;

describe('an old booking', () => {
  it.each([
    [399, undefined],
    [401, 'NOT_FOUND'],
  ])('can have its meter reading corrected only for a limited time (tried after %d days)', (count, refusal) => {
    const story = new AssetStory({ meterUnit: 'h', tariff });
    const bookingId = story.uses(1, tomorrow(8), tomorrow(12), ['100', '104']);
    const readingId = story.booking(bookingId)!.usage!.inReadingId!;
    story.at(later(tomorrow(12), days(count)));
    expect(story.tries(CorrectMeterReading, { readingId, ...reading }, custodian).refusal?.code).toBe(refusal);
    expect(story.owes(story.members[0]!)).toBe(refusal ? 2000_00 : 1500_00);
  });

  it.each([
    [30, undefined],
    [35, 'NOT_FOUND'],
  ])('can have its no-show excused only for a limited time (tried after %d days)', (count, refusal) => {
    const story = new AssetStory();
    const bookingId = story.book(1, tomorrow(8), tomorrow(10));
    const named = story.naming(bookingId);
    story.at(tomorrow(12));
    story.at(later(tomorrow(12), days(count)));
    const excuse = { ...named, reason: 'The road was flooded.' };
    expect(story.tries(ExcuseBooking, excuse, custodian).refusal?.code).toBe(refusal);
    expect(story.owes(story.members[0]!)).toBe(refusal ? 100_00 : 0);
  });
});

it('the opening reading of a use that is billed by the hour can be corrected during the use', () => {
  const story = new AssetStory({ meterUnit: 'h' });
  const bookingId = story.book(1, tomorrow(8), tomorrow(12));
  story.handsOver(bookingId, tomorrow(8), { reading: '100' });
  const readingId = story.booking(bookingId)!.usage!.outReadingId!;
  expect(story.tries(CorrectMeterReading, { readingId, ...reading }, custodian).refusal).toBeUndefined();
});

const member = memberId(1);

function completeRun(story: AssetStory): string {
  const quantity = { value: '100', unit: 'kg' };
  const times = { start: tomorrow(8), end: tomorrow(12), joiningEndsAt: tomorrow(7) };
  const terms = { capacity: quantity, minimum: quantity, sharing: 'EQUAL', estimatedCost: etb(100) } as const;
  const runId = idIn(story.does(ScheduleRun, { title: 'Test pressing', ...times, ...terms }), 'runId');
  story.does(JoinRun, { runId, enterpriseId: member, quantity }, delegateOf(member));
  story.at(tomorrow(12)).does(CompleteRun, { runId, cost: etb(100) });
  return runId;
}

/** Each proposes something, and returns its approval and what the member owes afterwards. */
const proposals: Record<string, (story: AssetStory) => [approve: () => unknown, owed: number]> = {
  'a corrected reading'(story) {
    const bookingId = story.uses(1, tomorrow(8), tomorrow(12), ['100', '104']);
    const readingId = story.booking(bookingId)!.usage!.inReadingId!;
    const proposed = story.does(CorrectMeterReading, { readingId, ...reading }, custodian);
    return [() => story.world.approved(proposed), 1500_00];
  },
  'an excuse'(story) {
    const delegate = delegateAppointed(coordinator, { enterpriseId: member });
    story.world.tell(enterpriseStream(testAssociation, member), delegate);
    const named = story.naming(story.book(1, tomorrow(8), tomorrow(10)));
    const proposed = story.at(tomorrow(12)).does(ExcuseBooking, { ...named, reason: 'A flood.' }, custodian);
    return [() => story.world.approved(proposed), 0];
  },
  'corrected times'(story) {
    const named = story.naming(story.uses(1, tomorrow(8), tomorrow(12), ['100', '104']));
    const recorded = story.does(CorrectUse, { ...named, start: tomorrow(8), end: tomorrow(11), evidence: paper });
    const confirm = allCommands.find(({ type }) => type === 'ConfirmSharedAssetWord')!;
    const word = { wordId: idIn(recorded, 'wordId'), enterpriseId: member };
    return [() => story.does(confirm, word as never, treasurer), 2000_00];
  },
  'a run’s corrected cost'(story) {
    const runId = completeRun(story);
    story.does(CorrectRunCost, { runId, cost: etb(900) });
    return [() => story.does(ApproveRunCost, { runId }, treasurer), 900_00];
  },
};

describe.each([40, 500])('A change to a shared asset that has waited %d days for a second person', (dayCount) => {
  it.each(Object.entries(proposals))('still takes effect when it is approved: %s', (_name, propose) => {
    const story = new AssetStory({ meterUnit: 'h', tariff: { ...tariff, noShowFee: etb(100) } });
    const goToDay = (day: number) => story.at(later(tomorrow(12), days(day)));
    story.approvesChanges = false;
    const [approve, owed] = propose(story);
    // The first event after a quiet week removes old bookings. Here that is the approval.
    goToDay(dayCount - 9).does(NameCustodians, { custodians: [custodian] });
    goToDay(dayCount);
    approve();
    expect(story.owes(member)).toBe(owed);

    goToDay(1000).does(NameCustodians, { custodians: [custodian] });
    expect([story.asset.bookings.size, story.asset.runs.size]).toEqual([0, 0]);
  });
});

it('the cost of a joint run can still be corrected after 500 days without any event on the asset', () => {
  const story = new AssetStory();
  const runId = completeRun(story);
  story.does(RetireAsset, { reason: 'Worn out.' });
  story.at(later(tomorrow(12), days(500))).does(CorrectRunCost, { runId, cost: etb(900) });
  story.does(ApproveRunCost, { runId }, treasurer);
  expect(story.owes(member)).toBe(900_00);
});
