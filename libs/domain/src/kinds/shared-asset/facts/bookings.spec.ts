import { neutral } from '@jointly/kernel';
import {
  AssetStory,
  custodian,
  delegateOf,
  etb,
  idIn,
  memberId,
  monday,
  paper,
  price,
  testAssociation,
  verifier,
  type AssetSetting,
} from '../../../testing';
import * as commands from '../commands';

const first = memberId(1);
const second = memberId(2);
const hours = (value: string) => ({ value, unit: 'h' });
const slot = (from: string, until: string) => ({ start: monday(from), end: monday(until) });

/** Member 1 has the press from ten to twelve, and may give it back free of charge until nine. */
class BookedPress extends AssetStory {
  readonly bookingId: string;

  constructor({ rules, ...setting }: AssetSetting = {}) {
    super({ rules: { cutOffHours: 1, ...rules }, ...setting });
    this.bookingId = this.book(1, monday('10:00'), monday('12:00'));
  }

  get part() {
    return { kind: 'sharedAsset', id: this.id, part: this.bookingId };
  }

  releases(time: string): this {
    this.at(monday(time)).does(commands.ReleaseBooking, this.naming(this.bookingId), delegateOf(first));
    return this;
  }

  excuses(): this {
    const reason = 'The road was flooded.';
    this.does(commands.ExcuseBooking, { ...this.naming(this.bookingId), reason }, custodian);
    return this;
  }

  fetched(): this {
    return this.handsOver(this.bookingId, monday('10:10'));
  }

  back(time: string): this {
    return this.takesBack(this.bookingId, monday(time));
  }

  breaks(time: string): this {
    const down = { expectedEndAt: monday('22:00'), cause: 'BREAKDOWN' } as const;
    this.at(monday(time)).does(commands.ReportDowntime, down, custodian);
    return this;
  }

  /** What became of its duty to bring the asset back. */
  get returns() {
    const owed = this.facts('obligationDue').find((due) => due.of === 'RETURN')!;
    return this.facts('obligationDischarged').filter(({ obligation }) => obligation === owed.obligation);
  }
}

const missed = () => new BookedPress().at(monday('11:00'));

describe('the analytics facts of a booking', () => {
  it('record every booking request as an intention to use the asset', () => {
    const story = new AssetStory({ rules: { approval: 'REQUIRED' } });
    const asked = [story.book(1, monday('10:00'), monday('12:00')), story.book(1, monday('14:00'), monday('16:00'))];
    const waiting = { enterpriseId: second, ...slot('10:00', '12:00') };
    asked.push(
      idIn(story.does(commands.RequestBooking, { ...waiting, orWait: true }, delegateOf(second)), 'bookingId'),
    );
    const action = { kind: 'sharedAsset', id: story.id };
    expect(story.facts('responded')).toMatchObject([
      { enterprise: first, response: 'JOINED', action },
      { enterprise: second, response: 'JOINED', action },
    ]);
    expect(story.facts('intended').map(({ action, quantity }) => [action, quantity])).toEqual(
      asked.map((part) => [{ ...action, part }, hours('2')]),
    );
    expect(story.facts('committed', 'obligationDue')).toEqual([]);
  });

  it('record a commitment, the amount at risk and the obligation to show up, once it is confirmed', () => {
    const story = new BookedPress();
    const { part: action, bookingId: obligation } = story;
    const [committed, exposure, due] = story.facts('committed', 'exposure', 'obligationDue');
    expect(committed).toMatchObject({
      enterprise: first,
      value: etb(400),
      quantity: hours('2'),
      binding: true,
      action,
    });
    expect(exposure).toMatchObject({ value: etb(400), secured: etb(0) });
    const weighed = { value: etb(400) };
    expect(due).toMatchObject({
      obligation,
      of: 'BOOKING',
      counterparty: testAssociation,
      dueAt: monday('10:00'),
      ...weighed,
    });
  });

  it.each<[string, (story: BookedPress) => BookedPress, string, string, string]>([
    ['released in time, as nothing to judge', (story) => story.releases('08:59'), 'NEUTRAL', '1', '08:59'],
    [
      'released late, as missed in part, by the rules of its time',
      (story) => story.releases('09:30'),
      '0',
      '0.5',
      '09:30',
    ],
    ['displaced, as nobody’s fault', (story) => story.breaks('09:30'), 'NEUTRAL', '1', '09:30'],
  ])('record %s, and the end of its commitment', (_what, ends, outcome, share, seen) => {
    const story = ends(new BookedPress());
    const [made, takenBack] = story.facts('committed');
    expect(takenBack).toMatchObject({ binding: false, supersedes: made!.id, value: etb(0) });
    expect(story.facts('exposure').at(-1)).toMatchObject({ value: etb(0) });
    const { part: action, bookingId: obligation } = story;
    expect(story.facts('obligationDischarged')).toMatchObject([
      { obligation, share, observedAt: monday(seen), action, outcome },
    ]);
  });

  it('record nothing for a booking that was not binding yet', () => {
    const asked: AssetSetting = { rules: { approval: 'REQUIRED' } };
    const ended = [new BookedPress(asked).releases('08:30'), new BookedPress(asked).breaks('08:30')];
    expect(ended.map((story) => story.booking(story.bookingId)!.status)).toEqual(['RELEASED', 'DISPLACED']);
    for (const story of ended) expect(story.facts('committed', 'exposure', 'obligationDischarged')).toEqual([]);
  });

  it('record a no-show as a broken obligation, while the commitment stays', () => {
    const story = missed();
    expect(story.facts('obligationDischarged')).toMatchObject([{ outcome: '0', observedAt: monday('10:30') }]);
    expect(story.facts('committed')).toHaveLength(1);
  });

  it('record an excused no-show as neutral, in place of the broken obligation', () => {
    const story = missed().wait(72).excuses();
    const [broken, neutral] = story.facts('obligationDischarged');
    expect(broken).toMatchObject({ outcome: '0' });
    const instead = { outcome: 'NEUTRAL', share: '1', supersedes: broken!.id, observedAt: monday('10:30') };
    expect(neutral).toMatchObject({ obligation: story.bookingId, ...instead });
    expect(story.facts('committed')).toHaveLength(1);
  });

  it('record an excused late release as neutral, while the commitment stays withdrawn', () => {
    const story = new BookedPress().releases('09:30').excuses();
    const [late, neutral] = story.facts('obligationDischarged');
    expect(neutral).toMatchObject({ outcome: 'NEUTRAL', supersedes: late!.id, observedAt: monday('09:30') });
    expect(story.facts('committed').map(({ binding }) => binding)).toEqual([true, false]);
  });

  it.each([
    ['', missed],
    [', excused or not', () => missed().excuses()],
  ])(
    'record the booking as kept when its hand-over is entered late, and add the duty to return the asset%s',
    (_what, input) => {
      const story = input();
      const before = story.facts('obligationDischarged').at(-1)!;
      story.fetched();
      const kept = { outcome: '1', supersedes: before.id, observedAt: monday('10:10') };
      expect(story.facts('obligationDischarged').at(-1)).toMatchObject({ obligation: story.bookingId, ...kept });
      expect(story.facts('obligationDue').map((due) => due.of)).toEqual(['BOOKING', 'RETURN']);
      expect(story.facts('committed')).toMatchObject([{ binding: true }]);
    },
  );

  it('record a user’s obligations as owed to the member that owns the asset', () => {
    const story = new BookedPress({ owner: { kind: 'ENTERPRISE', enterpriseId: second } });
    story.fetched().back('12:00').uses(2, monday('12:00'), monday('14:00'));
    expect(story.facts('obligationDue')).toMatchObject([
      { enterprise: first, of: 'BOOKING', counterparty: second, betweenMembers: true },
      { enterprise: first, of: 'RETURN', counterparty: second, betweenMembers: true },
    ]);
    expect(story.facts('obligationDischarged').map(({ enterprise }) => enterprise)).toEqual([first, first]);
  });
});

describe('the analytics facts of a use of an asset', () => {
  const used = () => new BookedPress().fetched();

  it('record that the booking was kept, and that the asset has to come back', () => {
    const story = used();
    expect(story.facts('obligationDischarged')).toMatchObject([
      { obligation: story.bookingId, outcome: '1', observedAt: monday('10:10') },
    ]);
    expect(story.facts('obligationDue')[1]).toMatchObject({ of: 'RETURN', dueAt: monday('12:00'), value: etb(400) });
  });

  it.each<[string, string, string]>([
    ['12:00', '1', '12:00'],
    ['13:00', '0.75', '13:00'],
    ['16:00', '0', '16:00'],
    ['19:00', '0', '16:00'],
  ])('record a return at %s, with a grace period of four hours, with the outcome %s', (time, outcome, seen) => {
    expect(used().back(time).returns.at(-1)).toMatchObject({ outcome, observedAt: monday(seen) });
  });

  it('record a missing return as broken once the asset has come back after its grace period', () => {
    const story = used().at(monday('17:00'));
    const missing = { outcome: '0', observedAt: monday('16:00') };
    expect(story.returns).toMatchObject([{ outcome: neutral }]);
    expect(story.back('19:00').returns).toMatchObject([
      { outcome: neutral },
      { ...missing, supersedes: story.returns[0]!.id },
    ]);
  });

  it('record the real time of the return, if only its entry was late', () => {
    const [missing, back] = used().at(monday('17:00')).back('13:00').returns;
    expect(back).toMatchObject({ outcome: '0.75', observedAt: monday('13:00'), supersedes: missing!.id });
  });

  it('record no blame for a late return that a breakdown caused', () => {
    const story = used().breaks('11:00').at(monday('15:00'));
    story.does(commands.EndDowntime, {}, custodian);
    expect(story.back('15:30').returns).toMatchObject([{ outcome: 'NEUTRAL' }]);
    expect(used().breaks('11:00').at(monday('16:00')).returns).toMatchObject([{ outcome: 'NEUTRAL' }]);
  });

  it('record a late return as late, if the breakdown came only after the asset was due back', () => {
    expect(used().breaks('13:00').back('14:00').returns).toMatchObject([{ outcome: '0.5' }]);
    expect(used().breaks('18:00').back('20:00').returns.at(-1)).toMatchObject({ outcome: '0' });
  });

  it('record no new outcome when damage is reported', () => {
    const story = used().back('12:00');
    const before = story.facts('obligationDischarged');
    story.does(commands.ReportDamage, { bookingId: story.bookingId, summary: 'Bent.' }, custodian);
    expect(story.facts('obligationDischarged')).toEqual(before);
  });

  const quoted = { source: 'Price list', quotedAt: monday('08:00'), evidence: paper };
  const declares = (story: AssetStory, baseline: object) => {
    const data = { ...quoted, per: 'HOUR', ...baseline } as never;
    const baselineId = idIn(story.does(commands.DeclareHireBaseline, data), 'baselineId');
    story.does(commands.VerifyHireBaseline, { baselineId }, verifier);
    return baselineId;
  };

  it('record the saving against each baseline, and record it again when the bill is corrected', () => {
    const story = new AssetStory({ meterUnit: 'h', tariff: { basis: 'METER' } });
    declares(story, { basis: 'HIRE_RATE', rate: price('350') });
    const wear = { price: etb(4400), salvage: etb(0), lifeYears: 1, capitalRate: '0', fixedPerYear: etb(0) };
    const ownership = { ...wear, variablePerUnit: price('10'), annualUnits: '10' };
    declares(story, { basis: 'OWN_OWNERSHIP', ownership });
    const bookingId = story.uses(1, monday('10:00'), monday('12:00'), ['100', '102']);
    const realised = { stage: 'REALISED', jointCost: etb(400) };
    const input = story.facts('saving');
    expect(input).toMatchObject([
      { ...realised, basis: 'HIRE_RATE', class: 'HARD', baselineCost: etb(700) },
      { ...realised, basis: 'OWN_OWNERSHIP', class: 'SOFT', baselineCost: etb(900) },
    ]);
    const { inReadingId } = story.booking(bookingId)!.usage!;
    const correction = { readingId: inReadingId!, reading: '101.5', reason: 'Misread.' };
    story.does(commands.CorrectMeterReading, correction, custodian);
    const action = { kind: 'sharedAsset', id: story.id, part: bookingId };
    expect(story.facts('saving').slice(2)).toMatchObject(
      input.map(({ id, basis }) => ({ supersedes: id, basis, jointCost: etb(300), action })),
    );
  });

  it('record a baseline when a second person has verified it', () => {
    const story = new AssetStory();
    const baseline = declares(story, { basis: 'HIRE_RATE', rate: price('350') });
    const action = { kind: 'sharedAsset', id: story.id };
    expect(story.facts('baselineLocked')).toMatchObject([{ baseline, class: 'HARD', action }]);
  });
});
