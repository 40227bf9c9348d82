import { instant, type Instant } from '@jointly/kernel';
import { proposalSelection, type Proposing } from '../../actor';
import type { Cast, Member, Scene } from '../../founding';
import { pay, buildMemberPayments } from '../payments';
import { itemsOf, readOpenItems } from '../questions';

/** A scene in which members use one shared asset. */
export interface AssetInPlay extends Scene {
  readonly assetId: string;
  /** The UTC offset of the asset's time zone. */
  readonly offset: string;
}

/** An association and the assets that it shares. */
export interface Sharing {
  readonly cast: Cast;
  /** The assets' ids by name. */
  readonly assets: Readonly<Record<string, string>>;
}

type Fields = Readonly<Record<string, unknown>>;

/** Access rules for a workshop. `overrides` replaces some of them. */
export const accessRules = (overrides: Fields = {}) => ({
  approval: 'NONE',
  nonMembers: false,
  openingHours: [],
  minimumMinutes: 60,
  maximumMinutes: 600,
  horizonDays: 60,
  holdMinutes: 1_440,
  approvalHours: 72,
  cutOffHours: 24,
  noShowMinutes: 60,
  lateReleaseOutcome: '0.5',
  returnGraceHours: 4,
  reviewDays: 0,
  ...overrides,
});

/** Monday to Friday, from one time of day until another. */
export const workdays = (start: string, end: string) =>
  ['MO', 'TU', 'WE', 'TH', 'FR'].map((weekday) => ({ weekday, start, end }));

export async function registerSharedAsset(cast: Cast, asset: Fields, by = cast.by.coordinator): Promise<string> {
  const custodians = [await cast.by.inspector.person()];
  return by.create('registerAsset', { clusterId: cast.clusterId, custodians, ...asset }, 'assetId');
}

/**
 * Records what it would cost to hire such an asset elsewhere. The agent declares the rate, and the verifier checks it.
 */
export function declareHireRate({ cast: { by }, clock }: Scene, rate: Fields): Promise<void> {
  return by.agent.propose('declareHireBaseline', { basis: 'HIRE_RATE', quotedAt: clock.in(-7), ...rate }, by.verifier);
}

/** Converts a day of 2025 and a local time, such as "03-10" and "08:00", to an instant. */
export const at = ({ offset }: Pick<AssetInPlay, 'offset'>, day: string, time: string): Instant =>
  instant(`2025-${day}T${time}:00${offset}`);

/** A period within one day, in local time. */
export const slot = (play: Pick<AssetInPlay, 'offset'>, day: string, from: string, until: string) => ({
  start: at(play, day, from),
  end: at(play, day, until),
});

/** Books the asset for a member, and returns the id of the booking. */
export async function book(play: AssetInPlay, member: Member, when: When): Promise<string> {
  return (await request(play, member, when)).bookingId;
}

export interface When {
  readonly start: Instant;
  readonly end: Instant;
  /** Joins the waitlist if the time is taken. */
  readonly orWait?: boolean;
}

/** Requests a booking. The answer includes the proposal if somebody has to approve it. */
export async function request(
  { assetId, step }: AssetInPlay,
  { by, enterpriseId }: Member,
  when: When,
): Promise<Proposing & { readonly bookingId: string }> {
  const booking = { assetId, enterpriseId, ...when };
  const payload = await by.do<Proposing & { readonly bookingId: string }>(
    'requestBooking',
    booking,
    `bookingId ${proposalSelection}`,
  );
  step();
  return payload;
}

/**
 * Plays one use of the asset. The inspector, who is its custodian, hands it over at the start of the booking and takes
 * it back at the end. `readings` is only for an asset with a meter.
 */
export async function useAsset(
  { cast, clock, step }: AssetInPlay,
  bookingId: string,
  when: When,
  readings?: { readonly before: string; readonly after: string },
): Promise<void> {
  const { inspector } = cast.by;

  await clock.passTo(when.start);
  await inspector.do('recordHandOver', { bookingId, condition: 'GOOD', reading: readings?.before });
  await clock.passTo(when.end);
  await inspector.do('recordReturn', { bookingId, condition: 'GOOD', reading: readings?.after });
  step();
}

/** Waits until each of these members has `count` open charges for the asset, and records that the member pays them. */
export async function collectCharges(play: AssetInPlay, members: readonly Member[], count = 1): Promise<void> {
  for (const { enterpriseId } of members) {
    const openItems = await readOpenItems(
      play.cast,
      { actionId: play.assetId },
      (items) => itemsOf(items, enterpriseId).length >= count,
    );
    await pay(play, buildMemberPayments(itemsOf(openItems, enterpriseId)));
    play.step();
  }
}
