import * as commands from '@jointly/domain';
import {
  AssetStory,
  custodian,
  delegateOf,
  etb,
  idIn,
  january,
  kg,
  memberId,
  paper,
  price,
  testAssociation,
  treasurer,
  verifier,
} from '@jointly/domain/testing';
import type { World } from '@jointly/domain/testing';
import { mended, rejected, usesMended } from './asset-mendings';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);
const slot = (day: number, from: string, until: string) => ({ start: january(day, from), end: january(day, until) });

/** Registers an asset on Monday 5 January. Uses are billed by its meter, and a custodian approves each booking. */
export const newPress = (world?: World): AssetStory =>
  new AssetStory(
    {
      until: 'REGISTERED',
      meterUnit: 'h',
      tariff: { basis: 'METER', member: price('5000') },
      shareCapital: { shares: 100, capPercent: 60 },
      rules: { approval: 'REQUIRED' },
    },
    world,
  );

/** The life of an asset in chapters. Together they contain every event type of shared assets. */
export const chapters: readonly ((story: AssetStory) => void)[] = [
  funded,
  (story) => story.acquire().commission(),
  ruled,
  booked,
  waited,
  used,
  brokenDown,
  maintained,
  ranJointly,
  shared,
  invoicedMonthly,
  mended,
  rejected,
  usesMended,
  (story) => story.does(commands.RetireAsset, { reason: 'Worn out.', salePrice: etb(500) }),
];

export function assetLife(world?: World): AssetStory {
  const story = newPress(world);
  for (const chapter of chapters) chapter(story);
  return story;
}

/** One of two pledges is withdrawn. With a grant, the target is reached all the same. */
function funded(story: AssetStory): void {
  const deadline = january(6, '00:00');
  story.opensFunding(900, deadline).pledges(1, 500);
  story.pledges(2, 500);
  story.does(commands.WithdrawPledge, { enterpriseId: second }, delegateOf(second));
  story.grants(400);
  story.world.now = deadline;
  story.world.tick(commands.fundingStream(testAssociation, story.id));
  story.pay(first, 500_00);
}

/** A booking is declined. The rules and the custodians change, and a price for comparison is verified. */
function ruled(story: AssetStory): void {
  const declined = story.naming(story.book(2, january(9, '10:00'), january(9, '12:00')));
  story.does(commands.DeclineBooking, { ...declined, reason: 'Not for seed.' }, custodian);
  const { rules, rulesVersion } = story.asset;
  story.does(commands.ChangeAccessRules, { rules: { ...rules, approval: 'NONE' }, rulesVersion });
  story.knows(verifier).does(commands.NameCustodians, { custodians: [custodian, verifier] });
  const hire = { basis: 'HIRE_RATE', per: 'HOUR', rate: price('6000'), evidence: paper } as const;
  const quoted = { source: 'Adama hire', quotedAt: january(1, '08:00') };
  const baselineId = idIn(story.does(commands.DeclareHireBaseline, { ...hire, ...quoted }), 'baselineId');
  story.does(commands.VerifyHireBaseline, { baselineId }, verifier);
}

/**
 * The third member books Friday and Saturday, and does not come on Friday. The second member holds a slot on Friday and
 * never confirms it.
 */
function booked(story: AssetStory): void {
  const series = {
    every: 'DAY',
    lastAt: january(10, '13:00'),
    onConflict: 'REFUSE',
    ...slot(9, '13:00', '14:00'),
  } as const;
  story.does(commands.RequestRecurringBooking, { enterpriseId: third, ...series }, delegateOf(third));
  const [missed] = story.asset.bookings.filter(({ enterpriseId }) => enterpriseId === third).keys();
  story.does(
    commands.RequestBooking,
    { hold: true, enterpriseId: second, ...slot(9, '10:00', '12:00') },
    delegateOf(second),
  );
  story.at(january(9, '15:00'));
  story.does(commands.ExcuseBooking, { ...story.naming(missed!), reason: 'Flood' }, custodian);
}

/** The third member releases Saturday. The first member gets it from the waiting list, and the second does not. */
function waited(story: AssetStory): void {
  const { start, end } = slot(10, '13:00', '14:00');
  const promoted = story.waits(1, start, end);
  story.waits(2, start, end);
  const [bookingId] = [...story.asset.bookings].find(([, one]) => one.seriesId && one.status === 'CONFIRMED')!;
  const given = { bookingId, enterpriseId: third, andFollowing: true, reason: 'Ill' };
  story.does(commands.ReleaseBooking, given, delegateOf(third));
  story.does(commands.ConfirmBooking, story.naming(promoted), delegateOf(first));
  story.at(end);
}

/**
 * One member returns the asset in time and another one late. A reading and the time of a return are corrected, and a
 * damage is reported.
 */
function used(story: AssetStory): void {
  const bookingId = story.uses(1, january(12, '07:00'), january(12, '09:00'), ['100', '102']);
  const late = story.book(3, january(12, '09:00'), january(12, '10:00'));
  story.handsOver(late, january(12, '09:00'), { reading: '102' });
  story.takesBack(late, january(12, '16:00'), { reading: '103' });
  story.does(commands.RecordMeterReading, { reading: '103' }, custodian);
  const readingId = story.booking(bookingId)!.usage!.inReadingId!;
  story.does(commands.CorrectMeterReading, { readingId, reading: '101.5', reason: 'Misread' }, custodian);
  story.does(commands.ReportDamage, { bookingId, summary: 'Screw is bent' }, custodian);
  const times = { ...slot(12, '09:00', '15:00'), usedMinutes: 360, lateMinutes: 300 };
  const consent = { how: 'CONFIRMED_ON_BEHALF', wordId: 'word_1', recordedBy: treasurer };
  story.tell({ type: 'UseCorrected', data: { assetId: story.id, ...story.naming(late), ...times, consent } });
  story.tell({ type: 'UseCorrectedFromLogbook', data: { assetId: story.id, ...story.naming(late), ...times } });
}

/** A breakdown takes longer than was first expected. */
function brokenDown(story: AssetStory): void {
  story.book(1, january(16, '07:00'), january(16, '09:00'));
  const down = { expectedEndAt: january(16, '12:00'), cause: 'BREAKDOWN', note: 'No power' } as const;
  story.at(january(16, '05:00')).does(commands.ReportDowntime, down, custodian);
  story.does(commands.ReportDowntime, { ...down, expectedEndAt: january(16, '14:00') }, custodian);
  story.at(january(16, '11:00')).does(commands.EndDowntime, {}, custodian);
}

/** Maintenance is planned twice. One of the dates is cancelled. */
function maintained(story: AssetStory): void {
  story.does(commands.SetMaintenancePlan, { everyUnits: '2', lastReading: '100' });
  const [cancelled, done] = [19, 20].map((day) => {
    const planned = { title: 'Oil change', ...slot(day, '07:00', '09:00') };
    return idIn(story.does(commands.ScheduleMaintenance, planned), 'maintenanceId');
  });
  story.does(commands.CancelMaintenance, { maintenanceId: cancelled! });
  const completed = { maintenanceId: done!, reading: '103', note: 'New filter' };
  story.at(january(20, '08:00')).does(commands.CompleteMaintenance, completed, custodian);
}

/** Two joint runs are scheduled. One is cancelled, and the other costs far more than estimated. */
function ranJointly(story: AssetStory): void {
  const schedules = (day: number) => {
    const when = { ...slot(day, '07:00', '12:00'), joiningEndsAt: january(day, '01:00') };
    const terms = { capacity: kg(500), sharing: 'EQUAL', estimatedCost: etb(300) } as const;
    return idIn(story.does(commands.ScheduleRun, { title: 'Pressing day', ...when, ...terms }), 'runId');
  };
  story.does(commands.CancelRun, { runId: schedules(21) });
  const runId = schedules(22);
  for (const enterpriseId of [first, second])
    story.does(commands.JoinRun, { runId, enterpriseId, quantity: kg(100) }, delegateOf(enterpriseId));
  story.does(commands.LeaveRun, { runId, enterpriseId: second }, delegateOf(second));
  story.does(commands.JoinRun, { runId, enterpriseId: second, quantity: kg(100) }, delegateOf(second));
  story.tell({ type: 'RunPlaceLapsed', data: { assetId: story.id, runId, enterpriseId: second } });
  story.at(january(22, '12:00')).does(commands.CompleteRun, { runId, cost: etb(900) });
  story.does(commands.ApproveRunCost, { runId }, treasurer);
}

/** Ownership shares are issued and transferred. One cost is voided, and another one needs approval. */
function shared(story: AssetStory): void {
  story.does(commands.IssueShare, { enterpriseId: first, shares: 30 });
  story.does(commands.TransferShare, { enterpriseId: first, to: second, shares: 10 }, delegateOf(first));
  const cost = { category: 'ENERGY', variable: true, amount: etb(60) } as const;
  const [, twice] = [1, 2].map(() => idIn(story.does(commands.RecordAssetCost, cost, treasurer), 'costId'));
  story.does(commands.VoidAssetCost, { costId: twice!, reason: 'Recorded twice.' }, treasurer);
  const repair = { category: 'MAINTENANCE', variable: false, amount: etb(1_500) } as const;
  const costId = idIn(story.does(commands.RecordAssetCost, repair, treasurer), 'costId');
  story.does(commands.ApproveAssetCost, { costId });
}

/** A member's report of a breakdown is dismissed, and its use is invoiced at the end of the month. */
function invoicedMonthly(story: AssetStory): void {
  const { rules, rulesVersion } = story.asset;
  story.does(commands.ChangeAccessRules, { rules: { ...rules, isInvoicedMonthly: true }, rulesVersion });
  const bookingId = story.book(1, january(23, '07:00'), january(23, '08:00'));
  story.handsOver(bookingId, january(23, '07:00'), { reading: '103' });
  story.does(commands.ReportBreakdown, { ...story.naming(bookingId), summary: 'It rattles' }, delegateOf(first));
  story.does(commands.EndDowntime, {}, custodian);
  story.takesBack(bookingId, january(23, '08:00'), { reading: '104' }).at(january(31, '22:00'));
}
