import { days, later, orThrow } from '@jointly/kernel';
import type { Nodes, WithId } from '../../actor';
import { paper } from '../../evidence';
import type { Member, Scene } from '../../founding';
import {
  accessRules,
  at,
  book,
  collectCharges,
  registerSharedAsset,
  slot,
  useAsset,
  workdays,
  declareHireRate,
  type AssetInPlay,
  type Sharing,
  type When,
} from './asset';

/** The UTC offset of Atuntaqui. */
const offset = '-05:00';
const dollars = (amount: string) => ({ amount, currency: 'USD' });

/** The steps of the progress bar, without those for admitting the members. */
export const cuttingTableSteps = 17;

/**
 * Six garment makers use a machine of their chamber of commerce for three weeks. One member gets a time from the
 * waitlist, and one misses its booking. A wrong meter reading is corrected, and the machine breaks down once. In the
 * end the members pay for their hours.
 */
export async function shareCuttingTable(scene: Scene): Promise<Sharing> {
  const { cast, clock } = scene;
  const play = { ...scene, offset, assetId: await setUpCuttingTable(scene) };
  const [imbabura, norte, natabuela, andrade, roque, punto] = cast.members as [
    Member,
    Member,
    Member,
    Member,
    Member,
    Member,
  ];
  const monday = slot(play, '03-10', '08:00', '12:00');
  const tuesday = slot(play, '03-11', '08:00', '12:00');
  const wednesday = slot(play, '03-12', '08:00', '12:00');
  const friday = slot(play, '03-14', '08:00', '11:00');

  const [firstMonday, , thirdMonday] = await bookThreeMondays(play, imbabura, monday);
  const releasedBookingId = await book(play, norte, tuesday);
  const waitlistedBookingId = await book(play, punto, { ...tuesday, orWait: true });
  const wednesdayBookingId = await book(play, natabuela, wednesday);
  const missedBookingId = await book(play, roque, slot(play, '03-13', '08:00', '10:00'));
  await book(play, andrade, friday);

  await clock.passTo(at(play, '03-08', '09:00'));
  await norte.by.do('releaseBooking', { bookingId: releasedBookingId });
  await punto.by.do('confirmBooking', { bookingId: waitlistedBookingId });

  await useAsset(play, orThrow(firstMonday, 'the first weekly booking'), monday, { before: '1240.5', after: '1244.2' });
  await useAsset(play, waitlistedBookingId, tuesday, { before: '1244.2', after: '1247.8' });
  // The custodian recorded 1258.2 by mistake.
  await useAsset(play, wednesdayBookingId, wednesday, { before: '1247.8', after: '1258.2' });
  await correctLastReading(play, '1251.5');
  await breakDown(play);
  await excuseNoShow(play, roque, missedBookingId);

  // The breakdown has displaced Andrade's booking on Friday and the second of the three Mondays.
  const replacement = slot(play, '03-18', '08:00', '11:00');
  const replacementBookingId = await book(play, andrade, replacement);
  await useAsset(play, replacementBookingId, replacement, { before: '1251.5', after: '1254' });
  const lastMonday = slot(play, '03-24', '08:00', '12:00');
  await useAsset(play, orThrow(thirdMonday, 'the third weekly booking'), lastMonday, {
    before: '1254',
    after: '1257.6',
  });
  await recordCosts(play);
  await collectCharges(play, [imbabura], 2);
  await collectCharges(play, [punto, natabuela, andrade]);
  return { cast, assets: { 'the cutting table': play.assetId } };
}

async function setUpCuttingTable(scene: Scene): Promise<string> {
  const { cast, clock } = scene;
  const { coordinator } = cast.by;
  const assetId = await registerSharedAsset(cast, {
    title: 'Automatic cutting table',
    kind: 'EQUIPMENT',
    owner: { kind: 'INSTITUTION', name: 'Cámara de Comercio de Antonio Ante' },
    meterUnit: 'h',
    rules: accessRules({ nonMembers: true, openingHours: workdays('07:00', '19:00') }),
  });
  const freeLoan = { price: dollars('0.00'), salvage: dollars('0.00'), lifeYears: 10 };
  await coordinator.do('recordAcquisition', { assetId, ...freeLoan, evidence: paper('Agreement with the chamber') });
  await coordinator.do('commissionAsset', { assetId, reading: '1240.5' });
  await coordinator.do('setTariff', {
    assetId,
    startsAt: clock.now,
    basis: 'METER',
    member: dollars('9'),
    nonMember: dollars('14'),
    minimumCharge: dollars('5.00'),
    noShowFee: dollars('10.00'),
    lateReleaseFee: dollars('5.00'),
  });
  await declareHireRate(scene, {
    assetId,
    per: 'METER',
    rate: dollars('22'),
    source: 'Price lists of two cutting services in Ibarra',
    evidence: paper('Price lists of cutting services'),
  });
  return assetId;
}

/**
 * A member that did not come disputes the no-show. Two people who are not involved agree: the fee stays, but the
 * no-show no longer counts against the member.
 */
async function excuseNoShow({ cast }: AssetInPlay, { by, enterpriseId }: Member, bookingId: string): Promise<void> {
  const { coordinator, treasurer, agent, verifier } = cast.by;
  for (const mediator of [agent, verifier]) {
    const role = { personId: await mediator.person(), role: 'MEDIATOR' };
    await coordinator.propose('grantRole', role, treasurer, mediator);
  }
  const claim = {
    enterpriseId,
    lineId: bookingId,
    reason: 'NOT_AT_FAULT',
    statement: 'The road from Cotacachi was cut.',
  };
  const disputeId = await by.create('openDispute', claim, 'disputeId');
  const outcome = { disputeId, excused: true, grounds: 'It was cut from Wednesday night on.' };
  await agent.propose('proposeDisputeOutcome', outcome, verifier);
}

const ownBookingsQuery = `query OwnBookings($id: ID!) {
  sharedAsset(id: $id) {
    bookings(first: 50) { nodes { id series { id } } }
  }
}`;

/** Books the same time on three Mondays, and returns the ids of the bookings. */
async function bookThreeMondays(
  { assetId }: AssetInPlay,
  { by, enterpriseId }: Member,
  first: When,
): Promise<readonly string[]> {
  const series = {
    assetId,
    enterpriseId,
    ...first,
    every: 'WEEK',
    lastAt: later(first.start, days(14)),
    onConflict: 'REFUSE',
  };
  const seriesId = await by.create('requestRecurringBooking', series, 'seriesId');
  const { bookings } = await by.read<{ bookings: Nodes<WithId & { series: WithId | null }> }>(ownBookingsQuery, {
    id: assetId,
  });
  return bookings.nodes.filter(({ series }) => series?.id === seriesId).map(({ id }) => id);
}

const lastReadingQuery = `query LastReading($id: ID!) {
  sharedAsset(id: $id) { readings(first: 1) { nodes { id } } }
}`;

/** Corrects the wrong reading, and with it the bill. */
async function correctLastReading({ assetId, cast, step }: AssetInPlay, reading: string): Promise<void> {
  const { inspector, treasurer } = cast.by;
  const { readings } = await inspector.read<{ readings: Nodes<WithId> }>(lastReadingQuery, { id: assetId });
  const readingId = orThrow(readings.nodes[0], 'the last reading').id;
  await inspector.propose('correctMeterReading', { readingId, reading, reason: 'A 1 was read as an 8' }, treasurer);
  step();
}

/**
 * The machine is down from Friday morning to Monday night. Members with bookings in this time lose them and are offered
 * other times.
 */
async function breakDown(play: AssetInPlay): Promise<void> {
  const { assetId, cast, clock, step } = play;
  await clock.passTo(at(play, '03-14', '07:00'));
  await cast.by.inspector.do('reportDowntime', {
    assetId,
    expectedEndAt: at(play, '03-17', '18:00'),
    cause: 'BREAKDOWN',
    note: 'The blade’s motor overheats',
  });
  await clock.passTo(at(play, '03-17', '17:00'));
  await cast.by.inspector.do('endDowntime', { assetId });
  step();
}

async function recordCosts({ assetId, cast }: AssetInPlay): Promise<void> {
  const { treasurer } = cast.by;
  const recordCost = (category: string, amount: string, { variable }: { variable: boolean }) =>
    treasurer.do('recordAssetCost', { assetId, category, variable, amount: dollars(amount) });
  await recordCost('ENERGY', '24.00', { variable: true });
  await recordCost('MAINTENANCE', '60.00', { variable: false });
}
