// Stores what the search for unusual patterns (findings) needs to know of joint actions that were recorded afterwards.
// Only the latest approved version of such a record is kept. `observation` reads and writes one stored summary.
// A "paper" is an uploaded file, and a "price alone" is what a member would have paid without the others.
import { compact, maxBy, sumBy } from 'es-toolkit';
import {
  pricePerUnit,
  splitTitle,
  type RecordedActionEvent,
  type RecordPart,
  type RecordVersion,
} from '@jointly/domain';
import { Decimal, isIdOf, localMonth, sumDecimalsBy, type Instant } from '@jointly/kernel';
import { wholeAssociation, type Recorded } from '@jointly/projections';
import { toStep, withStep, type PaperUse, type PastAction } from '../observed';
import { observation, type Tables } from '../tables';
import { namePeriod } from './periods';
import { findLimitsKept, readRules } from './purchases';

/** Notes up to when the association's own book is closed. */
export function observeClosing({ type, data }: Recorded, { closings }: Tables): void {
  if (isIdOf(data['book'] as string | undefined, 'consortium')) return;
  const closed = closings.get(wholeAssociation)?.yearEnds ?? [];
  if (type === 'YearClosed') closings.put(wholeAssociation, { yearEnds: [...closed, data['yearEndsAt'] as Instant] });
  if (type === 'YearReopened') closings.put(wholeAssociation, { yearEnds: closed.slice(0, -1) });
}

export function observeRecord(event: Recorded<RecordedActionEvent>, tables: Tables): void {
  if (event.type !== 'JointActionRecorded' && event.type !== 'RecordedActionWithdrawn') return;
  const { known: earlier, put } = observation(tables, 'record', event.data.recordId);
  const described =
    event.type === 'JointActionRecorded'
      ? describeRecord(event.data, earlier, tables)
      : earlier && { ...earlier, bought: undefined, papers: [] };
  if (!described) return;
  const closedUntil = tables.closings.get(wholeAssociation)?.yearEnds.at(-1) ?? '';
  const changesClosedYear = compact([earlier, described]).some(({ happenedAt }) => happenedAt < closedUntil);
  const record = {
    ...described,
    ...toStep(event),
    monthName: namePeriod('records', event.recordedAt, localMonth, tables),
    isInClosedYear: changesClosedYear || Boolean(earlier?.isInClosedYear),
  };
  put(record);
  replacePaperUses(record, earlier?.papers ?? [], tables);
}

function describeRecord(version: RecordVersion, earlier: PastAction | undefined, tables: Tables) {
  const { recordId: id, title, happenedAt, total: value, evidence = version.receipt, comparisonEvidence } = version;
  const papers = compact([
    evidence && ({ as: 'BILL', sha256: evidence.sha256 } as const),
    comparisonEvidence && ({ as: 'BASELINE', sha256: comparisonEvidence.sha256 } as const),
  ]);
  const rules = readRules(tables);
  // `limits` has only the limits that the total stays within.
  const limits = findLimitsKept(value, rules);
  const needsSealedBids = Boolean(rules.sealedBidsAbove?.minor) && !limits.SEALED_BIDS;
  // If a member entered the record (`splitBy`), the name of its goods is encrypted, and `splitTitle` stands in for it.
  const hasSealedGoods = Boolean(version.splitBy ?? earlier?.hasSealedGoods) && title === splitTitle;
  const bought = {
    supplierId: version.supplierId,
    limits,
    needsSealedBids,
    ...describePrices(version, hasSealedGoods),
  };
  return {
    id,
    title,
    happenedAt,
    value,
    papers,
    bought: version.kind === 'SALE' || version.isDebtOnly ? undefined : bought,
    ...(hasSealedGoods && { hasSealedGoods }),
  };
}

/**
 * Finds the highest price alone of any member, and the average price paid. Goods without quantities or with an
 * encrypted name count as one piece. Their unit is the record's id, so that they are compared with no other record.
 */
function describePrices({ recordId, unit = '', parts, total }: RecordVersion, hasSealedGoods: boolean) {
  const countsAsOnePiece = hasSealedGoods || parts.every(({ quantity }) => quantity === undefined);
  function priceOf(group: readonly RecordPart[], minorOf: (part: RecordPart) => number) {
    const quantity = countsAsOnePiece ? new Decimal(1) : sumDecimalsBy(group, (part) => part.quantity ?? 0);
    const minor = sumBy(group, minorOf);
    return minor > 0 && quantity.gt(0) ? pricePerUnit(new Decimal(minor), quantity, total.currency) : undefined;
  }
  const groups = countsAsOnePiece ? [parts] : parts.map((part) => [part]);
  const pricesAlone = compact(groups.map((group) => priceOf(group, ({ alone }) => alone?.minor ?? 0)));
  return {
    unit: countsAsOnePiece ? recordId : unit,
    priceAlone: maxBy(pricesAlone, ({ amount }) => Number(amount)),
    pricePaid: priceOf(parts, ({ amount, subsidy, fee }) => amount.minor + subsidy.minor - (fee?.minor ?? 0)),
  };
}

/** A paper that a correction keeps is used once. One that it drops, or whose record is withdrawn, is free again. */
function replacePaperUses(record: Omit<PastAction, 'kind'>, earlierPapers: PastAction['papers'], tables: Tables): void {
  const { id, sequence, at, papers } = record;
  for (const { sha256 } of [...earlierPapers, ...papers]) {
    const { known, put } = observation(tables, 'paper', sha256);
    const otherUses: readonly PaperUse[] = known?.uses.filter(({ actionId }) => actionId !== id) ?? [];
    const ownUses = papers
      .filter((paper) => paper.sha256 === sha256)
      .map((paper) => ({ sequence, at, as: paper.as, thing: id, actionId: id }));
    put({ sha256, uses: ownUses.reduce((uses, use) => withStep(uses, use), otherUses) });
  }
}
