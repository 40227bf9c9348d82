import * as domain from '@jointly/domain';
import { AssetStory, custodian, delegateOf, etb, idIn, january, memberId } from '@jointly/domain/testing';
import { foundBy } from './findings.fixture';

/** A press whose meter starts at 100, with one use a day. Each pair is the meter at the hand-over and at the return. */
function used(readings: readonly (readonly [string, string])[], story = new AssetStory({ meterUnit: 'h' })) {
  for (const [place, pair] of readings.entries())
    story.uses(1, january(6 + place, '08:00'), january(6 + place, '12:00'), pair);
  return story;
}

function correct(story: AssetStory, value: string, reading: string): void {
  const readingId = story.asset.readings.find((reading) => reading.value === value)?.readingId ?? '';
  const answer = story.does(domain.CorrectMeterReading, { readingId, reading, reason: 'Misread.' }, custodian);
  story.confirm(answer);
}

const unbookedIn = async (...asked: [AssetStory, Parameters<typeof foundBy>[2]?]) =>
  (await foundBy('UNBOOKED_USE', ...asked)).map(({ quantity, count }) => `${quantity?.value} in ${count}`);

describe('The audit finding that a machine ran without a booking (UNBOOKED_USE)', () => {
  it.each([
    ['100', '118', []],
    ['101', '119', []],
    ['102', '120', ['2 in 1']],
  ])(
    'reports only a gap above 1 after the reading 100: a next use from %s to %s gives %j',
    async (out, back, expected) => {
      expect(await unbookedIn(used([[out, back]]))).toEqual(expected);
    },
  );

  it('adds up small gaps between meter readings, and names the asset and both readings of each gap', async () => {
    const story = used([
      ['100', '104'],
      ['104.5', '108'],
      ['109', '112'],
    ]);
    const found = { quantity: { value: '1.5', unit: 'h' }, count: 2, parts: [{ title: 'Filter press' }] };
    expect(await foundBy('UNBOOKED_USE', story)).toMatchObject([{ ...found, sequences: { length: 4 } }]);
  });

  it('reports a rise of the meter that is read after the machine was returned', async () => {
    const story = new AssetStory({ meterUnit: 'h' });
    const bookingId = story.book(1, january(6, '08:00'), january(6, '12:00'));
    story.handsOver(bookingId, january(6, '08:00'), { reading: '100' }).wait(1);
    story.does(domain.RecordMeterReading, { reading: '102' }, custodian);
    story.takesBack(bookingId, january(6, '12:00'), { reading: '104' }).wait(1);
    story.does(domain.RecordMeterReading, { reading: '107' }, custodian);
    expect(await unbookedIn(story)).toEqual(['3 in 1']);
  });

  it('uses the corrected values when the meter readings before and after a gap are corrected', async () => {
    const story = used([
      ['100', '110'],
      ['119', '125'],
    ]);
    correct(story, '119', '110');
    expect(await unbookedIn(story)).toEqual([]);
    correct(story, '110', '104');
    expect(await unbookedIn(story)).toEqual(['6 in 1']);
  });

  it('is not reported for a machine that a member lends', async () => {
    const owner = { kind: 'ENTERPRISE', enterpriseId: memberId(2) } as const;
    const story = new AssetStory({ meterUnit: 'h', owner, until: 'REGISTERED' }).acquire({}).commission();
    expect(await unbookedIn(used([['150', '154']], story))).toEqual([]);
  });

  it('is not reported for a gap between meter readings in which a joint run took place', async () => {
    const story = used([['100', '104']]);
    const when = { start: january(8, '07:00'), end: january(8, '12:00'), joiningEndsAt: january(8, '01:00') };
    const quantity = { value: '100', unit: 'kg' };
    const terms = { title: 'Pressing day', capacity: quantity, sharing: 'EQUAL', estimatedCost: etb(300) } as const;
    const runId = idIn(story.does(domain.ScheduleRun, { ...when, ...terms }), 'runId');
    story.does(domain.JoinRun, { runId, enterpriseId: memberId(1), quantity }, delegateOf(memberId(1)));
    story.at(when.end).does(domain.CompleteRun, { runId, cost: etb(300) });
    story.uses(1, january(9, '08:00'), january(9, '12:00'), ['109', '112']);
    expect(await unbookedIn(story)).toEqual([]);
  });

  it('is shown to an auditor only within the limits of the permit', async () => {
    const story = used([
      ['110', '112'],
      ['115', '117'],
    ]);
    expect(await unbookedIn(story, { start: january(7, '00:00') })).toEqual(['3 in 1']);
    expect(await unbookedIn(story, { actions: [story.id] })).toEqual(['13 in 2']);
    expect(await unbookedIn(story, { actions: ['asset_other'] })).toEqual([]);
  });
});
