import { days, later, type DomainEvent, type PersonId } from '@jointly/kernel';
import {
  AssetStory,
  clusterCreated,
  coordinator,
  custodian,
  delegateOf,
  easyRules,
  given,
  memberId,
  memberPress,
  monday,
  oilCluster,
  personRegistered,
  press,
  associationWith,
  supplierId,
  filterPressId,
  treasurer,
  type AssetSetting,
} from '../../../../testing';
import {
  ApproveAssetPrice,
  RequestBooking,
  ChangeAccessRules,
  CommissionAsset,
  NameCustodians,
  RecordAcquisition,
  RecordAssetCost,
  RecordHandOver,
  RecordReturn,
  RegisterAsset,
  RetireAsset,
} from '..';
import { assetPhase } from '../../state/phase';
import type { AccessRules, Opening } from '../../events/schemas';

const etb = (birr: number) => ({ minor: birr * 100, currency: 'ETB' });

function registering(more: object = {}, others: Record<string, readonly DomainEvent[]> = {}) {
  const data = {
    clusterId: oilCluster,
    title: 'Filter press',
    kind: 'EQUIPMENT' as const,
    owner: { kind: 'INSTITUTION' as const, name: 'Chamber of Commerce of Addis Ababa' },
    custodians: [custodian],
    rules: easyRules,
    ...more,
  };
  const keeper = { [`custodian ${custodian}`]: [personRegistered(custodian)] };
  const known = {
    association: associationWith(),
    cluster: [clusterCreated],
    firm: associationWith(),
    ...keeper,
    ...others,
  };
  return given().known(known).when(RegisterAsset, data);
}

describe('an asset', () => {
  it('is registered with its owner, who need not be among its users', () => {
    const { events, refusal } = registering();
    expect(refusal).toBeUndefined();
    expect(events[0]!.data).toMatchObject({
      owner: { kind: 'INSTITUTION' },
      currency: 'ETB',
      timeZone: 'Africa/Addis_Ababa',
      rulesVersion: 1,
    });
  });

  it('can have its own time zone, but not an unknown one', () => {
    expect(registering({ timeZone: 'America/Managua' }).events[0]!.data).toMatchObject({ timeZone: 'America/Managua' });
    registering({ timeZone: 'Mars/Olympus' }).refuses('UNKNOWN_TIME_ZONE');
  });

  it('can be owned only by a registered enterprise', () => {
    const owner = { kind: 'ENTERPRISE', enterpriseId: press };
    const nobody = registering({ owner }, { firm: [] });
    nobody.refuses('NOT_FOUND');
    expect(nobody.refusal?.field).toBe('owner.enterpriseId');
    expect(registering({ owner }, { firm: memberPress() }).refusal).toBeUndefined();
  });

  it('needs a number of shares if shareholders own it', () => {
    registering({ owner: { kind: 'SHAREHOLDERS' } }).refuses('SHARE_CAPITAL_NEEDED');
    const shareCapital = { shares: 100, capPercent: 20 };
    expect(registering({ owner: { kind: 'SHAREHOLDERS' }, shareCapital }).refusal).toBeUndefined();
  });

  it('needs a limit on holdings that allows at least one share', () => {
    registering({ shareCapital: { shares: 3, capPercent: 10 } }).refuses('SHARE_CAP_TOO_LOW');
    expect(registering({ shareCapital: { shares: 3, capPercent: 34 } }).refusal).toBeUndefined();
  });

  it('can be registered only by a coordinator, and only in an existing cluster', () => {
    registering({}, { cluster: [] }).refuses('NOT_FOUND');
    registering({}, { association: [associationWith()[0]!] }).refuses('NOT_PERMITTED');
  });
});

describe('the access rules of an asset', () => {
  const opening = (start: string, end: string, weekday: Opening['weekday'] = 'MO'): Opening => ({
    weekday,
    start,
    end,
  });

  it.each<[string, Partial<AccessRules>]>([
    ['a shortest booking that is longer than the longest', { minimumMinutes: 90, maximumMinutes: 60 }],
    ['a quota below the shortest booking', { minimumMinutes: 90, quota: { period: 'DAY', minutes: 60 } }],
    ['hours that end before they begin', { openingHours: [opening('18:00', '08:00')] }],
    ['hours of one day that overlap', { openingHours: [opening('08:00', '12:00'), opening('11:59', '18:00')] }],
  ])('are refused as contradictory with %s', (_, rules) => {
    registering({ rules: { ...easyRules, ...rules } }).refuses('ACCESS_RULES_CONTRADICT');
  });

  it('accept opening hours that adjoin on one day, or recur on another weekday', () => {
    const openingHours = [opening('08:00', '12:00'), opening('12:00', '24:00'), opening('09:00', '11:00', 'TU')];
    expect(registering({ rules: { ...easyRules, openingHours } }).refusal).toBeUndefined();
  });

  it('can be changed only from their current version, and not to contradictory ones', () => {
    const story = new AssetStory();
    const rules = { ...easyRules, cutOffHours: 48 };
    expect(story.tries(ChangeAccessRules, { rules, rulesVersion: 2 }).refusal?.code).toBe('STALE_RULES');
    story.does(ChangeAccessRules, { rules, rulesVersion: 1 });
    expect(story.asset).toMatchObject({ rules: { cutOffHours: 48 }, rulesVersion: 2 });
    const worse = { ...easyRules, minimumMinutes: 2000 };
    expect(story.tries(ChangeAccessRules, { rules: worse, rulesVersion: 2 }).refusal?.code).toBe(
      'ACCESS_RULES_CONTRADICT',
    );
  });
});

describe('custodians', () => {
  it('must be registered people, and lose their rights when they are replaced', () => {
    const story = new AssetStory();
    const other = 'person_other' as PersonId;
    const nobody = story.tries(NameCustodians, { custodians: [custodian, other] }).refusal;
    expect(nobody).toMatchObject({ code: 'NOT_FOUND', field: 'custodians.1' });
    story.knows(other).does(NameCustodians, { custodians: [other] });
    const bookingId = story.book(1, monday('10:00'), monday('12:00'));
    story.at(monday('10:00'));
    const handOver = (by: PersonId) =>
      story.tries(RecordHandOver, { ...story.naming(bookingId), condition: 'GOOD' }, by).refusal?.code;
    expect([handOver(custodian), handOver(other)]).toEqual(['NOT_PERMITTED', undefined]);
  });
});

describe('an acquired asset', () => {
  const worth = { price: etb(100), salvage: etb(10), lifeYears: 5 };

  it('is owed to its supplier only after a second person approves, if the price is above one person’s limit', () => {
    const story = new AssetStory({ until: 'REGISTERED' });
    const records = (birr: number) =>
      story.tries(RecordAcquisition, { ...worth, price: etb(birr), granted: etb(900), supplierId }).refusal;
    const approves = (actor: PersonId) => story.tries(ApproveAssetPrice, {}, actor).refusal?.code;
    expect([records(9_000_000), records(101), story.owes(supplierId)]).toEqual([undefined, undefined, 0]);
    expect(story.tries(CommissionAsset, {}).refusal?.code).toBe('NOT_ACQUIRED');
    expect([coordinator, custodian, treasurer, treasurer].map(approves)).toEqual([
      'SAME_PERSON',
      'NOT_PERMITTED',
      undefined,
      'NOT_FOUND',
    ]);
    expect(story.owes(supplierId)).toBe(-1_001_00);
  });

  it('can be booked only once it is commissioned', () => {
    const story = new AssetStory({ until: 'REGISTERED', meterUnit: 'h' });
    const commission = (reading?: string) =>
      story.tries(CommissionAsset, reading === undefined ? {} : { reading }).refusal?.code;
    expect(assetPhase(story.asset, false)).toBe('PROPOSED');
    expect(commission('5')).toBe('NOT_ACQUIRED');
    story.does(RecordAcquisition, worth);
    expect(() => story.book(1, monday('10:00'), monday('12:00'))).toThrow('ASSET_NOT_AVAILABLE');
    expect(commission()).toBe('READING_NEEDED');
    expect(commission('5')).toBeUndefined();
    expect(assetPhase(story.asset, false)).toBe('AVAILABLE');
    expect(story.asset.readings.last()?.value).toBe('5');
    expect(commission('6')).toBe('ALREADY_COMMISSIONED');
  });

  it('needs a price in its currency, which may be zero, and a salvage value no higher than the price', () => {
    const code = (more: object) =>
      new AssetStory({ until: 'REGISTERED' }).tries(RecordAcquisition, { ...worth, ...more }).refusal?.code;
    expect(code({ price: { minor: 5, currency: 'XOF' } })).toBe('WRONG_CURRENCY');
    expect(code({ salvage: etb(101) })).toBe('SALVAGE_ABOVE_PRICE');
    expect(code({ price: etb(10 ** 12) })).toBe('AMOUNT_TOO_LARGE');
    expect(code({ price: etb(0), salvage: etb(0) })).toBeUndefined();
  });
});

describe('retiring an asset', () => {
  const reason = 'Worn out.';
  const retires = (story: AssetStory) => story.tries(RetireAsset, { reason });
  const used = (setting: AssetSetting = {}) => {
    const story = new AssetStory(setting);
    const bookingId = story.book(1, monday('10:00'), monday('12:00'));
    story.at(monday('10:00')).does(RecordHandOver, { ...story.naming(bookingId), condition: 'GOOD' }, custodian);
    return { story: story.at(monday('12:00')), bookingId };
  };

  it('turns a member’s advance payment for it into credit that is free for other bills', () => {
    const story = new AssetStory();
    story.pay(memberId(1), 50_00, { advanceFor: { kind: 'sharedAsset', id: story.id } });
    const isBound = () => story.account(memberId(1)).items.some(({ bound }) => bound === true);
    expect(isBound()).toBe(true);
    retires(story);
    expect([isBound(), story.owes(memberId(1))]).toEqual([false, -50_00]);
  });

  it('displaces all future bookings and ends the waitlist', () => {
    const story = new AssetStory();
    const far = later(monday('10:00'), days(60));
    const bookingId = story.book(1, far, later(far, 7_200_000));
    const waits = { enterpriseId: memberId(2), start: far, end: later(far, 7_200_000) };
    story.does(RequestBooking, { ...waits, orWait: true }, delegateOf(memberId(2)));
    const { events } = retires(story);
    expect(events.map(({ type }) => type)).toEqual([
      'AssetDepreciated',
      'AssetRetired',
      'BookingDisplaced',
      'WaitlistLeft',
    ]);
    expect(events[2]!.data).toMatchObject({ bookingId, cause: 'RETIREMENT', alternatives: [] });
    expect(story.asset.waitlist.size).toBe(0);
    expect(() => story.book(1, monday('10:00'), monday('12:00'))).toThrow('ASSET_RETIRED');
  });

  it('is refused while it is in use or has an open funding', () => {
    const { story, bookingId } = used();
    expect(retires(story).refusal?.code).toBe('ASSET_IN_HAND');
    story.does(RecordReturn, { ...story.naming(bookingId), condition: 'GOOD' }, custodian);
    story.opensFunding(5, later(story.world.now, days(1)));
    expect(retires(story).refusal?.code).toBe('FUNDING_OPEN');
    story.wait(24);
    expect(retires(story).refusal).toBeUndefined();
    expect(assetPhase(story.asset, false)).toBe('RETIRED');
  });

  it('still lets past uses be billed and costs be recorded', () => {
    const { story, bookingId } = used({ rules: { reviewDays: 3 } });
    story.does(RecordReturn, { ...story.naming(bookingId), condition: 'GOOD' }, custodian);
    retires(story);
    story.wait(72);
    expect(story.booking(bookingId)?.status).toBe('BILLED');
    story.does(RecordAssetCost, { category: 'OTHER', variable: false, amount: etb(1) }, treasurer);
    expect(story.tries(NameCustodians, { custodians: [custodian] }).refusal?.code).toBe('ASSET_RETIRED');
  });

  it('is refused for an unknown asset', () => {
    given()
      .known({ association: associationWith() })
      .when(RetireAsset, { assetId: filterPressId, reason })
      .refuses('NOT_FOUND');
  });
});
