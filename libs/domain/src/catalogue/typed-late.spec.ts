// A member must never pay, or lose its good record, for what an officer did not type. In each case a member does its
// duty in time, and an officer enters that days later.
import { daysAfter, neutral, type NewFact } from '@jointly/kernel';
import { CloseSaleDeliveries } from '../kinds/joint-sale';
import { RecordPastUse, ReleaseBooking } from '../kinds/shared-asset';
import { AssetStory, custodian, delegateOf, memberId, paper, SaleStory, tomorrow, type Story } from '../testing';

const enterpriseId = memberId(1);
const start = tomorrow(10);
const end = tomorrow(12);
const logbookEntry = { enterpriseId, startsAt: start, endsAt: end };

/** Lists the results that count against the member. Stating a duty again removes its earlier results. */
function listMarks({ world }: Pick<Story, 'world'>) {
  let results: Extract<NewFact, { fact: 'obligationDischarged' }>[] = [];
  for (const fact of world.facts()) {
    if (fact.fact === 'obligationDue') results = results.filter(({ obligation }) => obligation !== fact.obligation);
    if (fact.fact === 'obligationDischarged')
      results = [...results.filter(({ id }) => !id || id !== fact.supersedes), fact];
  }
  return results.filter(
    ({ enterprise, outcome }) => enterprise === enterpriseId && outcome !== '1' && outcome !== neutral,
  );
}

const lateEntries: Record<string, (story: AssetStory, bookingId: string, hours: number) => unknown> = {
  'the hand-over and the return': (story, id, hours) =>
    story.at(end).wait(hours).handsOver(id, start).takesBack(id, end),
  'the return': (story, id, hours) => story.handsOver(id, start).at(end).wait(hours).takesBack(id, end),
  'the logbook': (story, _id, hours) => story.at(end).wait(hours).does(RecordPastUse, logbookEntry, custodian),
  'the logbook in place of the return': (story, id, hours) =>
    story.handsOver(id, start).at(end).wait(hours).does(RecordPastUse, logbookEntry, custodian),
};

describe.each([1, 20])('After a delay of %i days', (dayCount) => {
  it.each(Object.entries(lateEntries))('entering %s bills two hours, and leaves no mark', (_title, enter) => {
    const story = new AssetStory();
    enter(story, story.book(1, start, end), dayCount * 24);
    expect([story.owes(enterpriseId), listMarks(story)]).toEqual([400_00, []]);
  });

  it('a return that nobody has entered leaves no mark, unless it turns out to be late', () => {
    const story = new AssetStory();
    const bookingId = story.book(1, start, end);
    expect(listMarks(story.handsOver(bookingId, start).wait(dayCount * 24))).toEqual([]);
    expect(listMarks(story.takesBack(bookingId, story.world.now))).toHaveLength(1);
  });

  it.each([
    ['in time', 0],
    ['late', 1],
  ])('a payment with a receipt counts as made %s', (_title, markCount) => {
    const story = new AssetStory();
    story.uses(1, start, end);
    story.at(daysAfter(end, 31 + dayCount));
    story.pay(enterpriseId, 400_00, { paidAt: markCount ? story.world.now : end, evidence: paper });
    expect(listMarks(story)).toHaveLength(markCount);
  });

  it.each([
    ['in time', 0],
    ['late', 1],
  ])('a delivery to a sale counts as weighed %s', (_title, markCount) => {
    const story = new SaleStory().contracts(100);
    const inTime = story.wait(29).world.now;
    const late = story.wait(1 + dayCount).world.now;
    story.delivers(1, 100, { weighedAt: markCount ? late : inTime });
    story.does(CloseSaleDeliveries, {});
    expect(listMarks(story)).toHaveLength(markCount);
  });
});

it('A cancellation on paper counts by its own time, which the member can’t state itself', () => {
  const story = new AssetStory();
  const cancellation = { ...story.naming(story.book(1, start, end)), askedAt: story.world.now };
  story.at(tomorrow(9));
  expect(story.tries(ReleaseBooking, cancellation, delegateOf(enterpriseId)).refusal?.field).toBe('askedAt');
  story.does(ReleaseBooking, { ...cancellation, evidence: paper });
  expect([story.owes(enterpriseId), listMarks(story)]).toEqual([0, []]);
});
