// The statement of an asset for a period: how much it was used, and whether that covered its cost.
import {
  computed,
  costRecovery,
  costRecoveryShape,
  count,
  utilisation,
  utilisationShape,
  type CostAccount,
  type Period,
  type PeriodOfPieces,
} from '@jointly/indicators';
import { depreciation, findStartOfSharing, openings } from '@jointly/domain';
import {
  Decimal,
  earliest,
  ifSet,
  instantSchema,
  latest,
  money,
  described,
  sumMinor,
  type Money,
} from '@jointly/kernel';
import type { LogTime } from '../facts';
import { defineDocument, type DocumentOf } from '../document';
import type { AssetDocument, LedgerRow } from './documents';
import type { AssetDetails } from './file-documents';
import type { BookedTime, PeriodOfAsset } from './period-of-asset';

export const statementShape = defineDocument('AssetStatement', 'The statement of an asset for a period.', {
  start: described(instantSchema, 'The period’s begin.'),
  end: described(instantSchema, 'The period’s end, exclusive.'),
  asOf: computed.asOf,
  sequence: computed.sequence,
  utilisation: described(utilisationShape, 'How its time was used.'),
  costRecovery: described(costRecoveryShape, 'Whether use covered its cost.'),
  bookings: described(count, 'From so many bookings.'),
  uses: described(count, 'From so many uses.'),
  runs: described(count, 'From so many joint runs.'),
});
export type AssetStatement = DocumentOf<typeof statementShape>;

/**
 * Computes the statement. A period that has not ended counts with all its hours and all its depreciation, but a use
 * that has not ended counts only until now. For figures up to now, ask for a period that ends now.
 */
export function buildStatement(
  asset: AssetDocument,
  details: AssetDetails,
  periodData: PeriodOfAsset,
  at: LogTime,
): AssetStatement {
  const { period, bookings, maintenance, downtime, ledger } = periodData;
  // A joint run takes all pieces.
  const allRuns = periodData.runs.map((run) => ({
    ...run,
    ...ifSet({ pieces: details.openings.findLast(({ from }) => from <= run.from)?.pieces }),
  }));
  const runs = allRuns.filter(({ completed }) => completed);
  const uses = bookings
    .flatMap(({ used, member }) => (used ? [{ ...used, member }] : []))
    .filter(({ from, until }) => from < period.until && until > period.from);
  const bookedTimes = [...bookings.flatMap(({ taken }) => taken ?? []), ...allRuns];
  const openTimes = openingTimes(asset, details, period, uses);
  const dueBookings = countDueBookings(bookings, period);
  const usage = utilisation(
    { open: openTimes, maintenance, downtime, booked: bookedTimes, uses, runs, bookings: dueBookings },
    period,
  );
  const account = { ...sumLedger(ledger, asset), depreciation: depreciationDuring(asset, period) };
  return {
    start: period.from,
    end: period.until,
    ...at,
    utilisation: usage,
    // The participants of joint runs pay for them, so the price of an hour of use is computed without their hours.
    costRecovery: costRecovery({ ...account, usedHours: new Decimal(usage.usedHours).minus(usage.usedByRuns) }),
    bookings: dueBookings.due,
    uses: uses.length,
    runs: runs.length,
  };
}

/**
 * Returns the times in which the asset was open within the period, between its commissioning and its retirement. Each
 * version of the opening hours applies until the next version begins. Where members may keep the asset overnight, the
 * nights of their uses count too. Otherwise one weekend could have more used hours than its week has available ones.
 */
function openingTimes(
  asset: AssetDocument,
  { openings: versions }: AssetDetails,
  period: Period,
  uses: readonly Period[],
): PeriodOfPieces[] {
  const { rules, timeZone, commissionedAt, retiredAt } = asset;
  if (commissionedAt === null) return [];
  const first = latest(commissionedAt, period.from);
  const last = earliest(retiredAt ?? period.until, period.until);
  return versions.flatMap(({ from, hours, canBeKeptOvernight, pieces }, index) => {
    // The first opening hours apply from commissioning on.
    const start = index === 0 ? first : latest(from, first);
    const end = earliest(versions[index + 1]?.from ?? last, last);
    if (start >= end) return [];
    const openSlots = openings({ rules: { ...rules, openingHours: [...hours] }, timeZone }, { start, end });
    const openTimes = [...openSlots].map((slot) => ({ from: slot.start, until: slot.end }));
    const keptTimes = (canBeKeptOvernight ? uses : []).map((use) => ({
      from: latest(use.from, start),
      until: earliest(use.until, end),
    }));
    const times = [...openTimes, ...keptTimes.filter((time) => time.from < time.until)];
    return times.map((time) => ({ ...time, ...ifSet({ pieces }) }));
  });
}

/** Counts the bookings that began within the period and were used or missed (`due`), and the missed ones among them. */
function countDueBookings(bookings: readonly BookedTime[], { from, until }: Period): { due: number; missed: number } {
  const dueBookings = bookings.filter(({ start, status, used, wasBooked }) => {
    const beganInPeriod = start >= from && start < until;
    const wasUsedOrMissed = used !== undefined || status === 'NO_SHOW';
    return wasBooked && beganInPeriod && wasUsedOrMissed;
  });
  return { due: dueBookings.length, missed: dueBookings.filter(({ status }) => status === 'NO_SHOW').length };
}

function sumLedger(
  ledger: readonly LedgerRow[],
  { currency, meterUnit }: AssetDocument,
): Omit<CostAccount, 'depreciation' | 'usedHours'> {
  const sum = (rows: readonly LedgerRow[]): Money => money(sumMinor(rows), currency);
  const rowsOfKind = (kind: LedgerRow['kind']): LedgerRow[] => ledger.filter((row) => row.kind === kind);
  const usage = rowsOfKind('USE');
  const units = usage.reduce((total, row) => total.plus(row.units ?? 0), new Decimal(0));
  return {
    // `member` is 1 for income from members and 0 for income from others.
    usageIncomeOfMembers: sum(usage.filter(({ member }) => member === 1)),
    usageIncomeOfOthers: sum(usage.filter(({ member }) => member === 0)),
    feeIncome: sum(rowsOfKind('FEE')),
    runIncome: sum(rowsOfKind('RUN_INCOME')),
    runCosts: sum(rowsOfKind('RUN_COST')),
    fixedCosts: sum(rowsOfKind('FIXED_COST')),
    variableCosts: sum(rowsOfKind('VARIABLE_COST')),
    usedUnits: meterUnit === undefined ? null : units,
  };
}

/** Depreciation between the start of sharing and the retirement. */
function depreciationDuring(asset: AssetDocument, { from, until }: Period): Money {
  const { acquisition, registeredAt, retiredAt, currency } = asset;
  if (!acquisition) return money(0, currency);
  const start = latest(from, findStartOfSharing({ acquisition, registeredAt }));
  const end = earliest(retiredAt ?? until, until);
  return start < end ? depreciation(acquisition, start, end) : money(0, currency);
}
