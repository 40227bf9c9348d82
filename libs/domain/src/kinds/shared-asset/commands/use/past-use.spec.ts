import { instant } from '@jointly/kernel';
import { enterpriseStream } from '../../../../framework/streams';
import { AssetStory, custodian, delegateAppointed, delegateOf, etb, idIn, january } from '../../../../testing';
import { memberId, monday, price, testAssociation, tomorrow, type AssetSetting } from '../../../../testing';
import { DisputeUse, RecordPastUse, UpholdUse, WithdrawUse } from '..';

const first = memberId(1);
const second = memberId(2);
const entry = { enterpriseId: first, startsAt: tomorrow(8), endsAt: tomorrow(10) };
const reason = 'It was entered twice.';

function withEntry(setting: AssetSetting = {}, more = {}) {
  const story = new AssetStory(setting).at(january(8, '08:00'));
  const bookingId = idIn(story.does(RecordPastUse, { ...entry, ...more }, custodian), 'bookingId');
  return { story, bookingId, use: story.naming(bookingId) };
}

const listInvoices = ({ world }: AssetStory) =>
  world.log.filter(({ type }) => type === 'UsesInvoiced').map(({ data }) => data);
const invoice = (enterpriseId: string, total: number) => ({ enterpriseId, memberInvoice: { total: etb(total) } });

describe('A past use of an asset that is entered from its logbook', () => {
  it('is billed at once, and does not affect the member’s reliability score', () => {
    const { story } = withEntry();
    const duties = story.world.facts().filter((fact) => fact.fact === 'obligationDue' && fact.of !== 'PAYMENT');
    expect([story.owes(first), duties]).toEqual([400_00, []]);
  });

  it('can date from before the asset was commissioned, and is then billed at the asset’s first tariff', () => {
    const story = new AssetStory({ until: 'ACQUIRED' }).at(january(8, '08:00'));
    story.commission();
    story.does(RecordPastUse, entry, custodian);
    expect(story.owes(first)).toBe(400_00);
  });

  it.each([
    [{ startsAt: tomorrow(9), endsAt: tomorrow(11) }, 'USE_OVERLAPS'],
    [{ startsAt: tomorrow(12), endsAt: tomorrow(11) }, 'ENDS_BEFORE_IT_STARTS'],
    [{ startsAt: january(2, '08:00'), endsAt: january(2, '09:00') }, 'USE_TOO_LONG_AGO'],
    [{ startsAt: january(9, '08:00'), endsAt: january(9, '09:00') }, 'OCCURRED_IN_THE_FUTURE'],
    [{ corrects: 'booking_none' }, 'NOT_FOUND'],
  ])('is refused for the input %j, with the code %s', (change, code) => {
    expect(withEntry().story.tries(RecordPastUse, { ...entry, ...change }, custodian).refusal?.code).toBe(code);
  });

  it('is billed by its meter readings, which must fit between the earlier and later readings', () => {
    const byMeter = { meterUnit: 'h', tariff: { basis: 'METER', member: price('10') } } as const;
    const { story } = withEntry(byMeter, { firstReading: '105', lastReading: '108' });
    const earlier = { enterpriseId: second, startsAt: tomorrow(2), endsAt: tomorrow(4) };
    const enter = (readings: object) =>
      story.tries(RecordPastUse, { ...earlier, ...readings }, custodian).refusal?.code;
    expect(enter({})).toBe('READING_NEEDED');
    expect(enter({ firstReading: '99', lastReading: '104' })).toBe('READING_FALLS');
    expect(enter({ firstReading: '100', lastReading: '106' })).toBe('READING_ABOVE_NEXT');
    expect(enter({ firstReading: '100', lastReading: '105' })).toBeUndefined();
    expect([story.owes(first), story.owes(second), story.asset.readings.last()?.value]).toEqual([30_00, 50_00, '108']);
  });

  it('can’t be disputed again by the member once a custodian has upheld it', () => {
    const { story, use } = withEntry();
    story.does(DisputeUse, { ...use, reason: 'We were closed.' }, delegateOf(first));
    expect(story.tries(UpholdUse, { ...use, reason }, delegateOf(first)).refusal?.code).toBe('NOT_PERMITTED');
    story.does(UpholdUse, { ...use, reason: 'You signed the logbook.' }, custodian);
    expect(story.tries(DisputeUse, use, delegateOf(first)).refusal?.code).toBe('USE_WAS_DISPUTED');
  });

  it.each([
    ['the user', {}, first],
    ['the owner', { owner: { kind: 'ENTERPRISE', enterpriseId: second } }, second],
  ] as const)('waits for a second person if the custodian acts for %s', (_who, setting, enterpriseId) => {
    const story = new AssetStory(setting).at(january(8, '08:00'));
    story.approvesChanges = false;
    story.world.tell(enterpriseStream(testAssociation, enterpriseId), delegateAppointed(custodian, { enterpriseId }));
    const proposed = story.does(RecordPastUse, entry, custodian);
    expect(story.owes(first)).toBe(0);
    story.world.approved(proposed);
    expect(story.owes(first)).toBe(400_00);
  });
});

describe('A booked use that is corrected by a logbook entry for the same member', () => {
  const listResults = (story: AssetStory) => {
    const results = story.facts('obligationDischarged');
    const standing = results.filter(({ id }) => !id || !results.some(({ supersedes }) => supersedes === id));
    return standing.map(({ outcome }) => outcome);
  };

  it('ends with the same bill as a use that was recorded correctly from the start', () => {
    const story = new AssetStory();
    const right = new AssetStory();
    right.uses(1, tomorrow(8), tomorrow(10));
    const corrects = story.book(1, tomorrow(8), tomorrow(10));
    story.handsOver(corrects, tomorrow(8)).takesBack(corrects, tomorrow(11));
    story.does(RecordPastUse, { ...entry, corrects }, custodian);
    expect([...story.asset.bookings.keys()]).toEqual([corrects]);
    expect([story.owes(first), listResults(story)]).toEqual([400_00, listResults(right)]);
    expect(story.tries(RecordPastUse, { ...entry, corrects }, custodian).refusal?.code).toBe('NOTHING_TO_CORRECT');
  });

  it('is billed by its corrected readings', () => {
    const story = new AssetStory({ meterUnit: 'h', tariff: { basis: 'METER', member: price('10') } });
    const corrects = story.book(1, tomorrow(8), tomorrow(10));
    story.handsOver(corrects, tomorrow(8), { reading: '100' }).takesBack(corrects, tomorrow(10), { reading: '130' });
    story.does(RecordPastUse, { ...entry, firstReading: '100', lastReading: '103', corrects }, custodian);
    expect([story.owes(first), story.booking(corrects)?.status]).toEqual([30_00, 'BILLED']);
  });
});

describe('A wrongly recorded use of an asset', () => {
  const monthly = { rules: { isInvoicedMonthly: true } };

  it('is invoiced only to the right member if it is corrected before the monthly invoice', () => {
    const { story, bookingId: corrects } = withEntry(monthly);
    story.does(RecordPastUse, { ...entry, enterpriseId: second, corrects }, custodian);
    expect(listInvoices(story.at(instant('2026-02-02T08:00:00Z')))).toMatchObject([invoice(second, 400)]);
  });

  it('is invoiced with its corrected time, although its amount stays', () => {
    const story = new AssetStory({ ...monthly, tariff: { basis: 'BOOKING' } });
    const corrects = story.uses(1, entry.startsAt, entry.endsAt);
    story.wait(24 * 8).does(RecordPastUse, { ...entry, endsAt: tomorrow(9), corrects }, custodian);
    const lines = [{ name: expect.stringContaining('11:00–12:00') }];
    expect(listInvoices(story.at(instant('2026-02-02T08:00:00Z')))).toMatchObject([{ memberInvoice: { lines } }]);
  });

  it('is credited to the wrong member and invoiced to the right one, even months after its invoice', () => {
    const { story, bookingId: corrects } = withEntry(monthly);
    story
      .at(instant('2026-06-02T08:00:00Z'))
      .does(RecordPastUse, { ...entry, enterpriseId: second, corrects }, custodian);
    story.at(instant('2026-07-02T08:00:00Z'));
    expect(listInvoices(story)).toMatchObject([invoice(first, 400), invoice(first, -400), invoice(second, 400)]);
  });

  it('is charged to the right member at once if it is corrected after the monthly invoice', () => {
    const { story, bookingId: corrects } = withEntry(monthly);
    const now = instant('2026-02-02T08:00:00Z');
    story.at(now).does(RecordPastUse, { ...entry, enterpriseId: second, corrects }, custodian);
    const [issued, note] = listInvoices(story.at(now)).map((data) => data['memberInvoice'] as { billingId: string });
    expect(note).toMatchObject({ corrects: issued?.billingId, total: etb(-400) });
    expect([story.owes(first), story.owes(second)]).toEqual([0, 400_00]);
    expect(story.at(instant('2026-03-02T08:00:00Z')).owes(second)).toBe(400_00);
  });

  it('gets a credit note and a new invoice as soon as it is corrected, while a new use waits for the monthly invoice', () => {
    const { story, bookingId: corrects } = withEntry(monthly);
    const now = instant('2026-02-02T08:00:00Z');
    story.at(now).does(RecordPastUse, { ...entry, startsAt: tomorrow(11), endsAt: tomorrow(14) }, custodian);
    const shorter = idIn(
      story.does(RecordPastUse, { ...entry, endsAt: tomorrow(9), corrects }, custodian),
      'bookingId',
    );
    expect(listInvoices(story.at(now))).toMatchObject([400, -400, 200].map((total) => invoice(first, total)));
    expect(listInvoices(story)[1]).toMatchObject({ memberInvoice: { lines: [{ isCorrection: true }] } });
    expect(story.owes(first)).toBe(200_00);
    story.does(WithdrawUse, { ...story.naming(shorter), reason }, custodian);
    expect(story.at(now).owes(first)).toBe(0);
    expect(story.at(instant('2026-03-02T08:00:00Z')).owes(first)).toBe(600_00);
  });

  it('appears only with its corrected amount on the monthly invoice if it was not invoiced yet', () => {
    const { story, bookingId: corrects } = withEntry(monthly);
    story.does(RecordPastUse, { ...entry, endsAt: tomorrow(9), corrects }, custodian);
    expect(listInvoices(story.at(january(9, '08:00')))).toEqual([]);
    expect(listInvoices(story.at(instant('2026-02-02T08:00:00Z')))).toMatchObject([invoice(first, 200)]);
  });

  it('is credited at once when it is withdrawn after its invoice, and the asset’s owner earns nothing from it', () => {
    const { story, use } = withEntry({ ...monthly, owner: { kind: 'ENTERPRISE', enterpriseId: second } });
    const now = instant('2026-02-02T08:00:00Z');
    story.at(now).does(RecordPastUse, { ...entry, startsAt: tomorrow(11), endsAt: tomorrow(12) }, custodian);
    story.does(WithdrawUse, { ...use, reason }, custodian);
    expect([story.at(now).owes(first), story.owes(second)]).toEqual([0, 0]);
    expect(story.at(instant('2026-03-02T08:00:00Z')).owes(first)).toBe(200_00);
  });

  it('appears on invoices with the billed time, not the booked time', () => {
    const story = new AssetStory(monthly);
    const bookingId = story.book(1, monday('10:00'), monday('12:00'));
    story.handsOver(bookingId, monday('10:05')).takesBack(bookingId, monday('14:00'));
    story.at(instant('2026-02-02T08:00:00Z')).does(WithdrawUse, { ...story.naming(bookingId), reason }, custodian);
    // The asset’s clock is three hours ahead of the story’s.
    const lines = [{ name: '2026-01-05 13:00–17:00' }];
    const invoices = listInvoices(story.at(instant('2026-03-02T08:00:00Z')));
    expect(invoices).toMatchObject([{ memberInvoice: { lines } }, { memberInvoice: { lines } }]);
  });

  it('loses its bill and its meter readings when it is withdrawn', () => {
    const { story, use } = withEntry({ meterUnit: 'h' }, { firstReading: '100', lastReading: '9999' });
    story.does(WithdrawUse, { ...use, reason }, custodian);
    expect([story.owes(first), story.asset.readings.last()?.value]).toEqual([0, '100']);
    expect(story.tries(WithdrawUse, { ...use, reason }, custodian).refusal?.code).toBe('NOT_RETURNED');
  });

  it('is withdrawn only after a second person approves, if its hand-over was recorded', () => {
    const story = new AssetStory();
    story.approvesChanges = false;
    const use = story.naming(story.uses(1, tomorrow(8), tomorrow(10)));
    const proposed = story.does(WithdrawUse, { ...use, reason }, custodian);
    expect(story.owes(first)).toBe(400_00);
    story.world.approved(proposed);
    expect(story.owes(first)).toBe(0);
  });
});
