import * as fc from 'fast-check';
import { days, Decimal, later } from '@jointly/kernel';
import { enterpriseStream } from '../../../../framework/streams';
import {
  delegateAppointed,
  secondTreasurer,
  testAssociation,
  treasurer,
  AssetStory,
  custodian,
  delegateOf,
  etb,
  memberId,
  monday,
  type AssetSetting,
} from '../../../../testing';
import { CorrectMeterReading, RecordHandOver, RecordMeterReading, RecordReturn } from '..';

const good = { condition: 'GOOD' } as const;

/** By the unit: 2 birr for each kilogram pressed. The meter shows 100 to begin with. */
const metered: AssetSetting = {
  meterUnit: 'kg',
  tariff: { basis: 'METER', member: { amount: '2', currency: 'ETB' } },
};

/** Member 1 used the press from ten to twelve and pressed from 100 to `closing`. */
function pressed(closing = '150', setting: AssetSetting = {}) {
  const story = new AssetStory({ ...metered, ...setting });
  const bookingId = story.book(1, monday('10:00'), monday('12:00'));
  story.at(monday('10:00')).does(RecordHandOver, { ...story.naming(bookingId), reading: '100', ...good }, custodian);
  story.at(monday('12:00')).does(RecordReturn, { ...story.naming(bookingId), reading: closing, ...good }, custodian);
  const { outReadingId, inReadingId } = story.booking(bookingId)!.usage!;
  return { story, bookingId, opening: outReadingId!, closing: inReadingId! };
}

const eventsOfType = (story: AssetStory, type: string) => story.world.log.filter((event) => event.type === type);

const corrects = (story: AssetStory, readingId: string, reading: string, actor = custodian) =>
  story.tries(CorrectMeterReading, { readingId, reading, reason: 'Misread.' }, actor);

describe('the meter of an asset', () => {
  it('bills a use by its opening and closing reading', () => {
    const { story } = pressed('150.5');
    expect(eventsOfType(story, 'UsageBilled')[0]!.data).toMatchObject({
      interval: { from: '100', to: '150.5' },
      quantity: { value: '50.5', unit: 'kg' },
      amount: { minor: 101_00, currency: 'ETB' },
    });
  });

  it('has a billed reading corrected only with the approval of a second person who does not act for the billed enterprise', () => {
    const { story, closing } = pressed();
    story.world.tell(
      enterpriseStream(testAssociation, memberId(1)),
      delegateAppointed(treasurer, { enterpriseId: memberId(1) }),
    );
    const { events } = corrects(story, closing, '101');
    expect(events[0]).toMatchObject({
      data: { correctedBy: custodian, reason: 'Misread.' },
      metadata: { actor: secondTreasurer },
    });
  });

  it('must be read at every hand-over and return, and an asset without one takes no reading', () => {
    const story = new AssetStory(metered);
    const bookingId = story.book(1, monday('10:00'), monday('12:00'));
    story.at(monday('10:00'));
    const handOver = (of: AssetStory, id: string, reading?: string) =>
      of.tries(RecordHandOver, { ...of.naming(id), ...good, ...(reading && { reading }) }, custodian).refusal?.code;
    expect(handOver(story, bookingId)).toBe('READING_NEEDED');
    const plain = new AssetStory();
    const other = plain.book(1, monday('10:00'), monday('12:00'));
    expect(handOver(plain.at(monday('10:00')), other, '100')).toBe('NO_METER');
    expect(plain.tries(RecordMeterReading, { reading: '1' }, custodian).refusal?.code).toBe('NO_METER');
    expect(handOver(story, bookingId, '100')).toBeUndefined();
    expect(story.tries(RecordReturn, { ...story.naming(bookingId), ...good }, custodian).refusal?.code).toBe(
      'READING_NEEDED',
    );
  });

  it('can’t be read before the asset is commissioned', () => {
    const story = new AssetStory({ ...metered, until: 'ACQUIRED' });
    expect(story.tries(RecordMeterReading, { reading: '1' }, custodian).refusal?.code).toBe('ASSET_NOT_AVAILABLE');
  });

  it('refuses a reading below the last one', () => {
    const { story } = pressed('150');
    const reads = (reading: string) => story.tries(RecordMeterReading, { reading }, custodian).refusal?.code;
    expect([reads('149.999999'), reads('150'), reads('151')]).toEqual(['READING_FALLS', undefined, undefined]);
  });

  it('refuses a reading whose bill would exceed the largest amount that the accounts can hold', () => {
    const story = new AssetStory(metered);
    const bookingId = story.book(1, monday('10:00'), monday('12:00'));
    story.at(monday('10:00')).does(RecordHandOver, { ...story.naming(bookingId), reading: '100', ...good }, custodian);
    const returned = (reading: string) =>
      story.tries(RecordReturn, { ...story.naming(bookingId), reading, ...good }, custodian).refusal;
    expect(returned('999999999999')).toMatchObject({ code: 'AMOUNT_TOO_LARGE', field: 'reading' });
    expect(returned('101')).toBeUndefined();
  });
});

describe('the correction of a meter reading', () => {
  it('bills the use again, charges or refunds the difference, and keeps the wrong reading on record', () => {
    const { story, bookingId, closing } = pressed('150');
    const { events } = corrects(story, closing, '160');
    expect(events.map(({ type }) => type)).toEqual(['MeterReadingCorrected', 'UsageBilled']);
    expect(events[0]!.data).toMatchObject({ was: '150', reading: '160', correctedBy: custodian });
    const amount = (birr: number) => ({ amount: etb(birr) });
    expect(events[1]!.data).toMatchObject({ ...amount(120), replaces: amount(100) });
    expect(corrects(story, closing, '140').events[1]!.data).toMatchObject({ ...amount(80), replaces: amount(120) });
    expect([story.booking(bookingId)?.bill, story.owes(memberId(1))]).toMatchObject([amount(80), 80_00]);
    expect(new Set(eventsOfType(story, 'UsageBilled').map(({ data }) => data['chargeId'])).size).toBe(3);
  });

  it('must lie between the readings before and after it', () => {
    const { story, opening, closing } = pressed('150');
    story.does(RecordMeterReading, { reading: '155' }, custodian);
    expect(corrects(story, opening, '150.1').refusal?.code).toBe('READING_ABOVE_NEXT');
    expect(corrects(story, closing, '155.1').refusal?.code).toBe('READING_ABOVE_NEXT');
    expect(corrects(story, closing, '99').refusal?.code).toBe('READING_FALLS');
    expect(corrects(story, opening, '99').refusal?.code).toBe('READING_FALLS');
    expect(corrects(story, opening, '150').refusal).toBeUndefined();
  });

  it('must name an existing reading and change its value', () => {
    const { story, closing } = pressed('150');
    expect(corrects(story, closing, '150').refusal?.code).toBe('NOTHING_TO_CORRECT');
    expect(corrects(story, 'reading_none', '150').refusal?.code).toBe('NOT_FOUND');
    expect(corrects(story, closing, '999999999999').refusal?.code).toBe('AMOUNT_TOO_LARGE');
  });

  it('bills nothing during the review period, and the later bill uses the corrected value', () => {
    const { story, closing } = pressed('150', { rules: { reviewDays: 2 } });
    expect(corrects(story, closing, '160').events.map(({ type }) => type)).toEqual(['MeterReadingCorrected']);
    story.at(later(monday('12:00'), days(2)));
    expect(eventsOfType(story, 'UsageBilled')[0]!.data).toMatchObject({ amount: { minor: 120_00 } });
  });

  it('is refused to the person who made the booking', () => {
    const { story, closing } = pressed('150');
    const delegate = delegateOf(memberId(1));
    story.grant(delegate, 'COORDINATOR');
    expect(corrects(story, closing, '140', delegate).refusal?.code).toBe('OWN_MATTER');
  });

  it('is refused if the use is too old to be billed again', () => {
    const { story, closing } = pressed('150');
    story.at(later(monday('12:00'), days(410)));
    story.does(RecordMeterReading, { reading: '150' }, custodian);
    expect(corrects(story, closing, '140').refusal?.code).toBe('NOT_FOUND');
  });
});

/** Uses one after another, each with what was pressed before it unseen and in it, and which readings are corrected how. */
const histories = fc.record({
  uses: fc.array(fc.tuple(fc.nat(20), fc.nat(50)), { minLength: 1, maxLength: 6 }),
  corrections: fc.array(fc.tuple(fc.nat(), fc.nat(400)), { maxLength: 12 }),
  minimum: fc.option(fc.integer({ min: 0, max: 60_00 })),
});

describe('for any readings and corrections,', () => {
  it('the metered intervals of uses never overlap, and bills match the readings', async () => {
    await fc.assert(
      fc.property(histories, ({ uses, corrections, minimum }) => {
        const minimumCharge = minimum === null ? {} : { minimumCharge: { minor: minimum, currency: 'ETB' } };
        const story = new AssetStory({ ...metered, tariff: { ...metered.tariff, ...minimumCharge } });
        const bookings = uses.map((_, hour) => story.book(1 + (hour % 3), hourOf(hour), hourOf(hour + 1)));
        let shown = 100;
        for (const [index, [unseen, inUse]] of uses.entries()) {
          const bookingId = bookings[index]!;
          const out = shown + unseen;
          const back = shown + unseen + inUse;
          story
            .at(hourOf(index))
            .does(RecordHandOver, { ...story.naming(bookingId), reading: String(out), ...good }, custodian);
          story
            .at(hourOf(index + 1))
            .does(RecordReturn, { ...story.naming(bookingId), reading: String(back), ...good }, custodian);
          shown = back;
        }
        for (const [which, reading] of corrections) {
          const { readings } = story.asset;
          corrects(story, readings.get(which % readings.size)!.readingId, String(reading));
        }
        for (const bookingId of bookings)
          expect(paidFor(story, bookingId)).toBe(owedBy(story, bookingId, minimum ?? 0));
        expectSeparate(bookings.map((id) => intervalOf(story, id)));
      }),
      { numRuns: 40 },
    );
  });
});

const hourOf = (hour: number) => later(monday('10:00'), hour * 3_600_000);

const of = (story: AssetStory, type: string, bookingId: string) =>
  eventsOfType(story, type).filter(({ data }) => data['bookingId'] === bookingId);

/** The first bill is of all, and each later one of what differs. */
function paidFor(story: AssetStory, bookingId: string): number {
  const minor = (amount: unknown) => (amount as { minor: number }).minor;
  return of(story, 'UsageBilled', bookingId).reduce((sum, { data }) => {
    const replaces = data['replaces'] as { amount: unknown } | undefined;
    return sum + minor(data['amount']) - (replaces ? minor(replaces.amount) : 0);
  }, 0);
}

/** By the readings as they stand in the end, at 2 birr. */
function owedBy(story: AssetStory, bookingId: string, minimum: number): number {
  const { outReadingId, inReadingId } = story.booking(bookingId)!.usage!;
  const value = (id?: string) => new Decimal(story.asset.readings.find(({ readingId }) => readingId === id)!.value);
  return Math.max(minimum, value(inReadingId).minus(value(outReadingId)).times(200).toNumber());
}

function intervalOf(story: AssetStory, bookingId: string): { from: string; to: string } {
  return of(story, 'UsageBilled', bookingId).at(-1)!.data['interval'] as { from: string; to: string };
}

function expectSeparate(intervals: readonly { readonly from: string; readonly to: string }[]): void {
  for (const [index, { from, to }] of intervals.entries()) {
    expect(Number(from)).toBeLessThanOrEqual(Number(to));
    const next = intervals[index + 1];
    if (next) expect(Number(to)).toBeLessThanOrEqual(Number(next.from));
  }
}
