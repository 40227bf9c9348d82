// The association's own record, which every member may see.
import { Int } from '@nestjs/graphql';
import { Max, Min } from 'class-validator';
import { uniq } from 'es-toolkit';
import { localTime } from '@jointly/domain';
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
import { inspect } from '../../core/rights/inspect';

class YearArgs {
  @OptionalArg(Int, 'The calendar year, such as 2026. Absent for the year of the last finished quarter.')
  @Min(2000)
  @Max(2200)
  year?: number | null;
}

/** So many months from the first of a month on. January is month 0. */
function monthSpan(timeZone: string, year: number, month: number, months: number): Period {
  // June is in the same year in every time zone, so the local January is found from it.
  const january = localTime(instant(Date.UTC(year, 5)), timeZone).with({ month: 1, day: 1 });
  const beginOf = (after: number): Instant => instant(january.add({ months: after }).startOfDay().epochMilliseconds);
  return { from: beginOf(month), until: beginOf(month + months) };
}

async function findCases(period: Period, models: ReadModels): Promise<Observed[]> {
  const { associationRecord, promptness } = models;
  const items = await promptness.cases(period);
  const invoices = items.filter(({ of }) => of === 'suppliersPaid');
  const membersOf = await associationRecord.someCommitted(invoices.flatMap(({ actionId }) => actionId ?? []));
  const parties = uniq(items.map(({ partyId }) => partyId));
  const members = new Set<string>(idsOf(await models.directory.enterprisesById(parties)));
  return [
    ...invoices.map((invoice) => ({ ...invoice, members: membersOf(invoice.actionId ?? '') })),
    ...items.filter(({ partyId }) => members.has(partyId)).map((item) => ({ ...item, members: [item.partyId] })),
    ...(await associationRecord.orders(period)),
    ...(await associationRecord.betweenMembers(period)),
    ...(await associationRecord.answers(period)),
  ];
}

async function computeLoyalty(timeZone: string, year: number, models: ReadModels) {
  const years = [monthSpan(timeZone, year, -12, 12), monthSpan(timeZone, year, 0, 12)] as const;
  return yearRecord(
    await models.indicators.participants(years[0]),
    await models.associationRecord.stakes(years[0]),
    years,
  );
}

export const record = defineField('Query', 'associationRecord', {
  description: 'How the association kept its word to members and suppliers in one year. Every member may see it.',
  type: associationRecordShape,
  args: YearArgs,
  cost: 3_000,
  waitsFor: [facts, accounts, directory],
  async answer(viewer, asked, models): Promise<AssociationRecord> {
    // An auditor gets the quarters within the permit's period.
    const { start, end } = viewer.isAuditing ? await inspect(viewer, { at: 'FIGURES' }, models) : {};
    const { timeZone } = await requireAssociation(models);
    const now = models.clock.now();
    const isShown = ({ from, until }: Period): boolean =>
      until <= now && from >= (start ?? from) && until <= (end ?? until);
    const year = asked.year ?? localTime(now, timeZone).subtract({ months: 3 }).year;
    const quarters = [0, 3, 6, 9].map((month) => monthSpan(timeZone, year, month, 3)).filter(isShown);
    const cases = quarters.length > 0 ? await findCases(monthSpan(timeZone, year, 0, 12), models) : [];
    // Loyalty compares the year with the one before, so both must be over and within the permit.
    const loyalty = isShown(monthSpan(timeZone, year, -12, 24))
      ? await computeLoyalty(timeZone, year, models)
      : { returning: null, growingStakes: null };
    return { year, quarters: quarters.map((quarter) => quarterRecord(cases, quarter)), ...loyalty };
  },
});
