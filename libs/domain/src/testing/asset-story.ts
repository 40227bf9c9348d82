import {
  commandId,
  days,
  instant,
  later,
  latest,
  type DomainEvent,
  type EnterpriseId,
  type Instant,
  type PersonId,
  type StreamId,
} from '@jointly/kernel';
import type { RuleSettings } from '../party-states/association/rules';
import { CloseFunding, OpenFunding, Pledge, RecordGrant, type FundingHistory, type Funding } from '../funding';
import * as assets from '../kinds/shared-asset';
import type { AccessRules, Asset, Booking, Opening, Owner, TariffTerms } from '../kinds/shared-asset';
import { fundingStream, personStream, sharedAssetStream, sharingOutStream, supplierStream } from '../framework/streams';
import { delegateOf, etb, memberId, price, treasurer } from './cast';
import { oilCluster, paper, personRegistered, supplierRegistered } from './parties';
import { Story } from './story';
import type { PersonState } from '../party-states/person/state';
import type { Pool } from '../sharing-out/state';
import { coordinator, idIn, testAssociation, unkeyedHash, type Answer, type World } from './world';

/** The id of a story's first asset. It follows from the first command, whose idempotency key is "0". */
export const filterPressId = assets.newAssetId(
  commandId(unkeyedHash, testAssociation, coordinator, assets.RegisterAsset.type, '0'),
);

const hours = (count: number): number => count * 3_600_000;

export const custodian = 'person_custodian' as PersonId;

/** Matches the ledger accounts with the asset's income and costs, but not the one with its value. */
export const incomeAndCostAccounts = new RegExp(`^(?!asset).*:sharedAsset:${filterPressId}$`);

/** The supplier who sold the asset. */
const dealer = 'supplier_dealer';

/**
 * A time of day in January 2026, in UTC. Stories begin on Monday the 5th at 8:00 in UTC, which is 11:00 in Addis Ababa.
 */
export const january = (day: number, time: string): Instant =>
  instant(`2026-01-${String(day).padStart(2, '0')}T${time}:00Z`);
export const monday = (time: string): Instant => january(5, time);
/** A time on the day after the story begins. */
export const tomorrow = (hour: number): Instant => later(monday('00:00'), hours(24 + hour));

/** Opening hours from 8:00 to 18:00 in Addis Ababa, which is 5:00 to 15:00 in UTC. */
export const workdays: readonly Opening[] = (['MO', 'TU', 'WE', 'TH', 'FR'] as const).map((weekday) => ({
  weekday,
  start: '08:00',
  end: '18:00',
}));

/** The asset is always open. A booking takes one hour to one day and needs no approval. There is no quota. */
export const easyRules: AccessRules = {
  approval: 'NONE',
  nonMembers: false,
  openingHours: [],
  minimumMinutes: 60,
  maximumMinutes: 1440,
  horizonDays: 90,
  holdMinutes: 120,
  approvalHours: 24,
  cutOffHours: 24,
  noShowMinutes: 30,
  lateReleaseOutcome: '0.5',
  returnGraceHours: 4,
  reviewDays: 0,
};

export interface AssetSetting {
  readonly members?: number;
  readonly owner?: Owner;
  /** The book of the consortium that owns the asset. */
  readonly book?: string;
  readonly rules?: Partial<AccessRules>;
  readonly association?: Partial<RuleSettings>;
  /** What differs from `hourlyTariff`. Null for an asset without a tariff. */
  readonly tariff?: Partial<TariffTerms> | null;
  readonly timeZone?: string;
  readonly meterUnit?: string;
  readonly shareCapital?: { readonly shares: number; readonly capPercent: number };
  /** The asset's phase at the start of the test. Absent if members can already use it. */
  readonly until?: 'REGISTERED' | 'ACQUIRED';
}

/** An hour costs members 200 and others 300. A no-show costs 100, and a late release 50. */
export const hourlyTariff = {
  basis: 'HOUR',
  member: price('200'),
  nonMember: price('300'),
  noShowFee: etb(100),
  lateReleaseFee: etb(50),
} as const;

/**
 * Members share a filter press, which cost 600,000 and will be worth 60,000 after ten years. `does` sends a command
 * that must be accepted, and `tries` one that may be refused.
 */
export class AssetStory extends Story<'assetId' | 'actionId'> {
  /** Empty until the asset is registered. */
  readonly id: string = '';

  constructor(
    private readonly setting: AssetSetting = {},
    world?: World,
  ) {
    super({ ...setting, rules: setting.association ?? {} }, world);
    this.knows(custodian);
    this.id = this.register();
    if (setting.until !== 'REGISTERED') this.acquire();
    if (setting.until === undefined) this.commission();
  }

  /** These ids are added to every command of the story. */
  override get named() {
    return { assetId: this.id, actionId: this.id };
  }

  override get stream(): StreamId {
    return sharedAssetStream(testAssociation, this.id);
  }

  get asset(): Asset {
    return this.world.state(this.stream);
  }

  booking(bookingId: string): Booking | undefined {
    return this.asset.bookings.get(bookingId);
  }

  /** The ids by which commands name a booking. */
  naming(bookingId: string): { bookingId: string; enterpriseId: EnterpriseId } {
    return { bookingId, enterpriseId: this.booking(bookingId)?.enterpriseId ?? memberId(1) };
  }

  /** Moves the clock and records the deadlines that have passed. */
  at(time: Instant): this {
    this.world.now = time;
    this.world.tick(this.stream);
    this.world.tick(fundingStream(testAssociation, this.id));
    return this;
  }

  wait(hourCount: number): this {
    return this.at(later(this.world.now, hours(hourCount)));
  }

  /** Adds events to the asset's stream without a command. */
  tell(...events: readonly DomainEvent[]): this {
    this.world.tell(this.stream, ...events);
    return this;
  }

  /** Books the asset for a member, given by its number. Returns the booking's id. */
  book(member: number, start: Instant, end: Instant, more: object = {}): string {
    const enterpriseId = memberId(member);
    const asked = { enterpriseId, start, end, ...more };
    return idIn(this.does(assets.RequestBooking, asked, delegateOf(enterpriseId)), 'bookingId');
  }

  /** Asks for a time that is taken, and so puts the member on the waiting list. Returns the booking's id. */
  waits(member: number, start: Instant, end: Instant): string {
    const enterpriseId = memberId(member);
    return idIn(
      this.does(assets.RequestBooking, { orWait: true, enterpriseId, start, end }, delegateOf(enterpriseId)),
      'bookingId',
    );
  }

  /** Records a hand-over at `time`. The clock is moved there unless it is later already. */
  handsOver(bookingId: string, time: Instant, more: object = {}): this {
    const data = { ...this.naming(bookingId), condition: 'GOOD' as const, ...more };
    this.at(latest(time, this.world.now)).does(assets.RecordHandOver, data, custodian, time);
    return this;
  }

  /** Records a return in the same way. */
  takesBack(bookingId: string, time: Instant, more: object = {}): this {
    const data = { ...this.naming(bookingId), condition: 'GOOD' as const, ...more };
    this.at(latest(time, this.world.now)).does(assets.RecordReturn, data, custodian, time);
    return this;
  }

  /** Books the asset and uses it as booked. `reading` holds the meter's values at the hand-over and at the return. */
  uses(member: number, start: Instant, end: Instant, reading: readonly [string, string] | [] = []): string {
    const bookingId = this.book(member, start, end);
    const [out, back] = reading.map((value) => ({ reading: value }));
    this.handsOver(bookingId, start, out).takesBack(bookingId, end, back);
    return bookingId;
  }

  get pool(): Pool {
    return this.world.state(sharingOutStream(testAssociation, this.id));
  }

  get fund(): FundingHistory {
    return this.world.state(fundingStream(testAssociation, this.id));
  }

  /** The latest attempt to fund it. */
  get funding(): Funding {
    return this.fund.fundings.last()!;
  }

  /** A coordinator opens a funding with this target and deadline. */
  opensFunding(birr: number, closesAt = later(this.world.now, days(10))): this {
    this.does(OpenFunding, { target: etb(birr), closesAt });
    return this;
  }

  /** A member, given by its number, pledges an amount. */
  pledges(member: number, birr: number, actor = delegateOf(memberId(member))): Answer {
    return this.tries(Pledge, { enterpriseId: memberId(member), amount: etb(birr) }, actor);
  }

  /** Records a grant by a ministry. In the end it is repaid before any member gets money back. */
  grants(birr: number, more: object = {}): Answer {
    const grant = { grantor: 'Ministry of Industry', goesBack: 'FIRST', evidence: paper } as const;
    return this.does(RecordGrant, { ...grant, amount: etb(birr), ...more });
  }

  /** Each member pledges the same amount, and all pledges are called at once. */
  funds(birr: number): this {
    this.opensFunding(birr * this.members.length);
    for (const member of this.members.keys()) this.pledges(member + 1, birr);
    this.does(CloseFunding, {});
    return this;
  }

  /** Records the cost. A treasurer approves it if it is above the coordinator's limit. */
  acquire(bought: object = { price: etb(600_000), salvage: etb(60_000), supplierId: dealer }): this {
    this.world.tell(supplierStream(testAssociation, dealer), supplierRegistered(dealer));
    this.does(assets.RecordAcquisition, { price: etb(0), salvage: etb(0), lifeYears: 10, ...bought });
    if (this.asset.recorded) this.does(assets.ApproveAssetPrice, {}, treasurer);
    return this;
  }

  /** Members can use the asset from now on and pay by its tariff. */
  commission(): this {
    const { meterUnit, tariff = {} } = this.setting;
    this.does(assets.CommissionAsset, meterUnit === undefined ? {} : { reading: '100' });
    if (tariff) this.does(assets.SetTariff, { ...hourlyTariff, ...tariff });
    return this;
  }

  /** Registers a person in the association. */
  knows(person: PersonId): this {
    const stream = personStream(testAssociation, person);
    if (this.world.state<PersonState>(stream).status === 'ABSENT') this.world.tell(stream, personRegistered(person));
    return this;
  }

  private register(): string {
    const { book, rules, timeZone, meterUnit, shareCapital } = this.setting;
    const registration = {
      clusterId: oilCluster,
      title: 'Filter press',
      kind: 'EQUIPMENT' as const,
      owner: this.setting.owner ?? { kind: book === undefined ? ('ASSOCIATION' as const) : ('CONSORTIUM' as const) },
      ...(book !== undefined && { book }),
      custodians: [custodian],
      rules: { ...easyRules, ...rules },
      ...(timeZone !== undefined && { timeZone }),
      ...(meterUnit !== undefined && { meterUnit }),
      ...(shareCapital && { shareCapital: { ...shareCapital } }),
    };
    return idIn(this.does(assets.RegisterAsset, registration), 'assetId');
  }
}
