import { later } from '@jointly/kernel';
import { allCommands } from '../../../../catalogue/catalogue';
import {
  AssetStory,
  coordinator,
  custodian,
  delegateOf,
  etb,
  hourlyTariff,
  idIn,
  memberId,
  monday,
  paper,
  price,
  treasurer,
  type AssetSetting,
} from '../../../../testing';
import { CorrectUse, EndDowntime, ReportDowntime, RetireAsset, SetTariff, findUseToCorrect } from '..';

/** Member 1 had the press from ten to twelve, for 200 an hour. By mistake, its return was recorded for two o'clock. */
function backAtTwo(setting: AssetSetting = {}) {
  const story = new AssetStory(setting);
  const bookingId = story.book(1, monday('10:00'), monday('12:00'));
  story.handsOver(bookingId, monday('10:00')).takesBack(bookingId, monday('14:00'));
  return { story, bookingId };
}

const corrects = (story: AssetStory, bookingId: string, from: string, until: string, actor = coordinator) => {
  const use = { ...story.naming(bookingId), start: monday(from), end: monday(until) };
  return story.tries(CorrectUse, { ...use, evidence: paper }, actor);
};

function confirms(story: AssetStory, wordId: string, actor = treasurer) {
  const confirm = allCommands.find(({ type }) => type === 'ConfirmSharedAssetWord')!;
  return story.tries(confirm, { wordId, enterpriseId: memberId(1) } as never, actor);
}

const corrected = (story: AssetStory, bookingId: string, from: string, until: string) =>
  confirms(story, idIn(corrects(story, bookingId, from, until), 'wordId'));

describe('A correction of the times of a use', () => {
  it('changes the bill once another person has confirmed it, and can be corrected back', () => {
    const { story, bookingId } = backAtTwo();
    const wordId = idIn(corrects(story, bookingId, '10:00', '12:00'), 'wordId');
    expect(story.owes(memberId(1))).toBe(800_00);
    expect(confirms(story, wordId, coordinator).refusal?.code).toBe('SAME_PERSON');
    expect(confirms(story, wordId).events).toMatchObject([
      { type: 'UseCorrected', data: { end: monday('12:00'), usedMinutes: 120, lateMinutes: 0 } },
      { type: 'UsageBilled', data: { amount: etb(400), replaces: { amount: etb(800) } } },
    ]);
    expect(story.owes(memberId(1))).toBe(400_00);
    corrected(story, bookingId, '09:00', '14:00');
    expect(story.owes(memberId(1))).toBe(1000_00);
  });

  it('shows the second person the recorded times and the bill, before and after', () => {
    const { story, bookingId } = backAtTwo();
    const firstId = idIn(corrects(story, bookingId, '10:00', '12:00'), 'wordId');
    const seen = (wordId: string) => findUseToCorrect(story.asset, wordId, story.world.now);
    const recorded = { start: monday('10:00'), end: monday('14:00') };
    expect(seen(firstId)).toEqual({ ...recorded, amount: etb(800), correctedAmount: etb(400) });
    // A second correction replaces the one that waits.
    const secondId = idIn(corrects(story, bookingId, '10:00', '13:00'), 'wordId');
    expect(seen(firstId)).toBeUndefined();
    expect(seen(secondId)).toEqual({ ...recorded, amount: etb(800), correctedAmount: etb(600) });
    confirms(story, secondId);
    expect(seen(secondId)).toBeUndefined();
  });

  it('changes the amount that is billed later, if the use is not billed yet', () => {
    const { story, bookingId } = backAtTwo({ rules: { reviewDays: 1 } });
    expect(corrected(story, bookingId, '10:00', '12:00').events.map(({ type }) => type)).toEqual(['UseCorrected']);
    expect(story.wait(24).booking(bookingId)?.bill).toMatchObject({ amount: etb(400) });
  });

  it('is still possible once the asset is retired, since its bills stay owed', () => {
    const { story, bookingId } = backAtTwo();
    const wordId = idIn(corrects(story, bookingId, '10:00', '12:00'), 'wordId');
    story.does(RetireAsset, { reason: 'Worn out.' }, coordinator);
    confirms(story, wordId);
    expect(story.owes(memberId(1))).toBe(400_00);
    corrected(story, bookingId, '10:00', '13:00');
    expect(story.owes(memberId(1))).toBe(600_00);
  });

  it('uses the tariff of the corrected hand-over, also a month later', () => {
    const story = new AssetStory({ rules: { reviewDays: 10 } });
    story.does(SetTariff, { ...hourlyTariff, member: price('100'), startsAt: monday('09:30') });
    const bookingId = story.uses(1, monday('10:00'), monday('12:00'));
    story.wait(35 * 24);
    expect(story.owes(memberId(1))).toBe(200_00);
    corrected(story, bookingId, '09:00', '12:00');
    expect(story.owes(memberId(1))).toBe(600_00);
  });

  it('rates the punctuality of the return again in the analytics', () => {
    const { story, bookingId } = backAtTwo();
    corrected(story, bookingId, '10:00', '12:00');
    corrected(story, bookingId, '10:00', '13:00');
    const returns = story
      .facts('obligationDischarged')
      .filter(({ obligation }) => obligation === `${bookingId}_return`);
    expect(returns).toMatchObject([
      { outcome: '0.5' },
      { outcome: '1', supersedes: returns[0]!.id },
      { outcome: '0.75', supersedes: returns[1]!.id },
    ]);
  });

  it('leaves a recorded time unchanged, seconds included, if the same minute is entered again', () => {
    const story = new AssetStory();
    const bookingId = story.book(1, monday('10:00'), monday('12:00'));
    const handedOverAt = later(monday('10:00'), 20_000);
    story.handsOver(bookingId, handedOverAt).takesBack(bookingId, later(monday('12:00'), 20_000));
    const same = corrects(story, bookingId, '10:00', '12:00');
    expect(same.refusal).toMatchObject({ code: 'NOTHING_TO_CORRECT', field: 'end' });
    corrected(story, bookingId, '10:00', '11:00');
    expect(story.booking(bookingId)?.usage).toMatchObject({ handedOverAt, returnedAt: monday('11:00') });
  });

  it.each([
    ['ends before it starts', '12:00', '11:00', 'ENDS_BEFORE_IT_STARTS'],
    ['ends in the future', '10:00', '18:30', 'OCCURRED_IN_THE_FUTURE'],
    ['overlaps the next use', '10:00', '15:30', 'ASSET_IN_HAND'],
    ['overlaps the use before', '08:30', '12:00', 'ASSET_IN_HAND'],
  ])('is refused if the use then %s', (_what, from, until, code) => {
    const story = new AssetStory();
    story.uses(2, monday('08:00'), monday('09:00'));
    const bookingId = story.uses(1, monday('10:00'), monday('11:00'));
    story.uses(3, monday('15:00'), monday('16:00'));
    expect(corrects(story, bookingId, from, until).refusal?.code).toBe(code);
  });

  it('is refused while the asset is in use', () => {
    const story = new AssetStory();
    const bookingId = story.book(1, monday('10:00'), monday('12:00'));
    story.handsOver(bookingId, monday('10:00')).at(monday('11:00'));
    expect(corrects(story, bookingId, '10:00', '10:30').refusal?.code).toBe('NOT_RETURNED');
  });

  it('bills no time in which the asset was out of service', () => {
    const story = new AssetStory();
    const bookingId = story.book(1, monday('10:00'), monday('14:00'));
    story.handsOver(bookingId, monday('10:00')).takesBack(bookingId, monday('11:00'));
    story.at(monday('11:30')).does(ReportDowntime, { expectedEndAt: monday('20:00'), cause: 'BREAKDOWN' }, custodian);
    story.at(monday('13:00')).does(EndDowntime, {}, custodian);
    story.at(monday('15:00'));
    corrected(story, bookingId, '10:00', '14:00');
    expect(story.owes(memberId(1))).toBe(500_00);
    corrected(story, bookingId, '10:00', '12:00');
    expect(story.owes(memberId(1))).toBe(300_00);
  });

  it('is possible if the asset broke down during the use, and is still out of service', () => {
    const story = new AssetStory();
    const bookingId = story.book(1, monday('10:00'), monday('12:00'));
    story.handsOver(bookingId, monday('10:00')).at(monday('10:30'));
    story.does(ReportDowntime, { expectedEndAt: monday('20:00'), cause: 'BREAKDOWN' }, custodian);
    story.takesBack(bookingId, monday('11:30'));
    expect(story.owes(memberId(1))).toBe(100_00);
    corrected(story, bookingId, '09:30', '11:30');
    expect(story.owes(memberId(1))).toBe(200_00);
    corrected(story, bookingId, '09:30', '10:15');
    expect(story.owes(memberId(1))).toBe(150_00);
  });

  it('can be made only by a coordinator who does not act for the member', () => {
    const { story, bookingId } = backAtTwo();
    const delegate = delegateOf(memberId(1));
    expect(corrects(story, bookingId, '10:00', '12:00', delegate).refusal?.code).toBe('NOT_PERMITTED');
    story.grant(delegate, 'COORDINATOR');
    expect(corrects(story, bookingId, '10:00', '12:00', delegate).refusal?.code).toBe('OWN_MATTER');
  });
});
