// The association's own record, which every member may see: how it kept its word to members and suppliers in each
// quarter of a year, and how loyal its members were.
import { Int } from '@nestjs/graphql';
import { Max, Min } from 'class-validator';
import { uniq } from 'es-toolkit';
import { findJudgingTime, localTime } from '@jointly/domain';
import {
  associationRecordShape,
  quarterRecord,
  yearRecord,
  type AssociationRecord,
  type Observed,
  type Period,
} from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { idsOf, instant, type Instant } from '@jointly/kernel';
import { accounts, directory, facts } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { requireAssociation } from '../../core/queries/states';
import { findPart } from '../../core/rights/taking-part';

class YearArgs {
  @OptionalArg(Int, 'The calendar year, such as 2026. Absent for the year of the last finished quarter.')
  @Min(2000)
  @Max(2200)
  year?: number | null;
}

/** A calendar year in the association's time zone. */
interface LocalYear {
  readonly year: number;
  readonly timeZone: string;
}

/** The period of `count` months that begins with the month `first`. January is 0, and the January before is -12. */
function monthSpan({ year, timeZone }: LocalYear, { first, count }: { first: number; count: number }): Period {
  // The local 1 January is found from a day in June, because June is in the same year in every time zone.
  const dayInJune = instant(Date.UTC(year, 5));
  const january = localTime(dayInJune, timeZone).with({ month: 1, day: 1 });
  const startOfMonth = (monthsAfterJanuary: number): Instant =>
    instant(january.add({ months: monthsAfterJanuary }).startOfDay().epochMilliseconds);
  return { from: startOfMonth(first), until: startOfMonth(first + count) };
}

const wholeYear = { first: 0, count: 12 };
const yearBefore = { first: -12, count: 12 };
const bothYears = { first: -12, count: 24 };
const quartersOfYear = [0, 3, 6, 9].map((first) => ({ first, count: 3 }));

/** Finds the cases that the record counts, such as payments, orders and answers, with the members concerned. */
async function findCases(period: Period, models: ReadModels): Promise<Observed[]> {
  const { associationRecord, promptness } = models;
  const time = await models.indicators.time();
  // A case `counts` if it was settled in time. Any other case is left out if it fell due while the association was
  // closed, since no payment could be recorded then. `findJudgingTime` moves only the times within such a closure.
  const items = (await promptness.cases(period)).filter(({ at, counts }) => counts || findJudgingTime(at, time) === at);
  const invoices = items.filter(({ of: caseKind }) => caseKind === 'suppliersPaid');
  // A supplier's invoice concerns the members that committed in its joint action. A ratio is shown only if it concerns
  // enough members, so `someCommitted` finds just that many.
  const listCommittedMembers = await associationRecord.someCommitted(
    invoices.flatMap(({ actionId }) => actionId ?? []),
  );
  const parties = uniq(items.map(({ partyId }) => partyId));
  const members = new Set<string>(idsOf(await models.directory.enterprisesById(parties)));
  return [
    ...invoices.map((invoice) => ({ ...invoice, members: listCommittedMembers(invoice.actionId ?? '') })),
    ...items.filter(({ partyId }) => members.has(partyId)).map((item) => ({ ...item, members: [item.partyId] })),
    ...(await associationRecord.orders(period)),
    ...(await associationRecord.betweenMembers(period)),
    ...(await associationRecord.answers(period)),
  ];
}

async function computeLoyalty(localYear: LocalYear, models: ReadModels) {
  const previousYear = monthSpan(localYear, yearBefore);
  const presentYear = monthSpan(localYear, wholeYear);
  // Coming back means committing again, and a record contains no commitment.
  const participants = await models.periods.participants(previousYear, { countsRecords: false });
  const stakes = await models.associationRecord.stakes(previousYear);
  return yearRecord(participants, stakes, [previousYear, presentYear]);
}

export const record = defineField('Query', 'associationRecord', {
  description: 'How the association kept its word to members and suppliers in one year. Every member may see it.',
  type: associationRecordShape,
  args: YearArgs,
  cost: 3_000,
  waitsFor: [facts, accounts, directory],
  async answer(viewer, args, models): Promise<AssociationRecord> {
    // An auditor gets the quarters within the permit's period.
    const { limit } = await findPart(viewer, models);
    const { start, end } = (limit && viewer.permit?.scope) ?? {};
    const { timeZone } = await requireAssociation(models);
    const now = models.clock.now();
    const isShown = ({ from, until }: Period): boolean => {
      const isOver = until <= now;
      const startsWithinPermit = !start || from >= start;
      const endsWithinPermit = !end || until <= end;
      return isOver && startsWithinPermit && endsWithinPermit;
    };
    const year = args.year ?? localTime(now, timeZone).subtract({ months: 3 }).year;
    const localYear = { year, timeZone };
    const quarters = quartersOfYear.map((months) => monthSpan(localYear, months)).filter(isShown);
    const cases = quarters.length > 0 ? await findCases(monthSpan(localYear, wholeYear), models) : [];
    // Loyalty compares the year with the one before, so both must be over and within the permit.
    const loyalty = isShown(monthSpan(localYear, bothYears))
      ? await computeLoyalty(localYear, models)
      : { returning: null, growingStakes: null };
    return { year, quarters: quarters.map((quarter) => quarterRecord(cases, quarter)), ...loyalty };
  },
});
