// The chapters of an asset's life in which entries are corrected, moved, withdrawn and rejected.
import * as commands from '@jointly/domain';
import {
  custodian,
  delegateOf,
  etb,
  idIn,
  january,
  kg,
  memberId,
  paper,
  price,
  treasurer,
  verifier,
  type AssetStory,
} from '@jointly/domain/testing';
import { daysAfter, ifSet, later } from '@jointly/kernel';

/** Wrong entries are corrected or withdrawn, and planned times are moved. No figure of January changes by it. */
export function mended(story: AssetStory): void {
  const hire = { basis: 'HIRE_RATE', per: 'HOUR', rate: price('6000'), source: 'Adama hire', evidence: paper } as const;
  const [corrects = ''] = story.asset.baselines.keys();
  const declared = story.does(commands.DeclareHireBaseline, { ...hire, quotedAt: january(1, '08:00'), corrects });
  story.does(commands.VerifyHireBaseline, { baselineId: idIn(declared, 'baselineId') }, verifier);

  const damageId = idIn(story.does(commands.ReportDamage, { summary: 'A dent' }, custodian), 'damageId');
  story.does(commands.WithdrawDamageReport, { damageId }, custodian);
  story.does(commands.IssueShare, { enterpriseId: memberId(3), shares: 5 });
  story.does(commands.WithdrawShare, { enterpriseId: memberId(3), shares: 5 });

  const start = january(31, '07:00');
  const end = january(31, '09:00');
  const inFebruary = (day: number) => ({ start: daysAfter(start, day), end: daysAfter(end, day) });
  const maintenanceId = idIn(
    story.does(commands.ScheduleMaintenance, { title: 'Oil change', ...inFebruary(2) }),
    'maintenanceId',
  );
  story.does(commands.MoveMaintenance, { maintenanceId, ...inFebruary(3) });
  story.does(commands.CompleteMaintenance, { maintenanceId }, custodian);
  story.does(commands.WithdrawMaintenanceRecord, { maintenanceId }, custodian);

  const runTimes = (day: number) => ({ ...inFebruary(day), joiningEndsAt: inFebruary(day).start });
  const terms = { title: 'Pressing day', capacity: kg(500), sharing: 'EQUAL', estimatedCost: etb(300) } as const;
  const runId = idIn(story.does(commands.ScheduleRun, { ...terms, ...runTimes(4) }), 'runId');
  story.does(commands.MoveRun, { runId, ...runTimes(5) });
  story.does(commands.CorrectRunTerms, { runId, capacity: kg(400), sharing: 'EQUAL', estimatedCost: etb(300) });
  const { kind, owner, meterUnit, shareCapital } = story.asset;
  story.does(commands.CorrectAssetDetails, { kind, owner, ...ifSet({ meterUnit, shareCapital }) });
}

/** A hire price, a price and the cost of a run are rejected while they wait for a second person. */
export function rejected(story: AssetStory): void {
  const hire = { basis: 'HIRE_RATE', per: 'HOUR', rate: price('60'), source: 'Adama hire', evidence: paper } as const;
  const declared = story.does(commands.DeclareHireBaseline, { ...hire, quotedAt: january(1, '08:00') });
  story.does(commands.RejectHireBaseline, { baselineId: idIn(declared, 'baselineId') }, verifier);
  story.does(commands.RecordAcquisition, { price: etb(60_000), salvage: etb(0), lifeYears: 10 });
  story.does(commands.RejectAssetPrice, {}, treasurer);
  const runId = story.asset.runs.findKey(({ completed }) => completed !== undefined) ?? '';
  story.does(commands.CorrectRunCost, { runId, cost: etb(9_000) });
  story.does(commands.RejectRunCost, { runId }, treasurer);
}

/** A use from the logbook is confirmed, disputed, upheld and withdrawn. A booking is extended, and a run is corrected. */
export function usesMended(story: AssetStory): void {
  const enterpriseId = memberId(1);
  const reason = 'See the logbook.';
  const inHours = (count: number) => later(january(31, '21:00'), count * 3_600_000);
  const { rules, rulesVersion, meterUnit, readings } = story.at(inHours(14)).asset;
  const reading = readings.last()?.value ?? '0';
  const meter = meterUnit && { firstReading: reading, lastReading: String(Number(reading) + 2) };
  const entry = { enterpriseId, startsAt: inHours(11), endsAt: inHours(13), ...meter };
  const use = story.naming(idIn(story.does(commands.RecordPastUse, entry), 'bookingId'));
  story.tell({ type: 'UseConfirmed', data: { assetId: story.id, ...use, start: entry.startsAt, end: entry.endsAt } });
  story.does(commands.DisputeUse, { ...use, reason }, delegateOf(enterpriseId));
  story.does(commands.UpholdUse, { ...use, reason });
  story.does(commands.WithdrawUse, { ...use, reason });

  story.does(commands.ChangeAccessRules, { rulesVersion, rules: { ...rules, approval: 'NONE', openingHours: [] } });
  const booking = story.naming(story.book(1, inHours(60), inHours(61)));
  story.does(commands.ExtendBooking, { ...booking, end: inHours(62) }, delegateOf(enterpriseId));

  const runId = story.asset.runs.findKey(({ completed }) => completed !== undefined) ?? '';
  const supplier = story.asset.runs.get(runId)?.bill?.supplierId ? {} : { supplierId: 'supplier_dealer' };
  story.does(commands.CorrectCompletedRun, { runId, ...supplier });
}
