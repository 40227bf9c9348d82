// The API of firms' reports, and of their totals.
import { ArgsType, Field, Int } from '@nestjs/graphql';
import { programmeRefusal, PublishFirmTotals, ReportFirmFigures, WithdrawFirmReport } from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import { directory, firmReportShape } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import type { MutationHandler } from '../../core/commands/mutations';
import { objectType } from '../../core/graphql/output';
import { changedEntity } from '../../core/queries/entities';
import { fieldOf } from '../../core/queries/fields';
import { defineQuery } from '../../core/queries/queries';
import { Cluster } from '../parties/association.resolver';
import { firmTotalsShape, totalsOf } from './firm-totals';
import { clusterOf } from './programme.queries';
import { smallestGroup } from './training.queries';

@ArgsType()
class YearArgs {
  @Field(() => Int, { description: 'The calendar year, such as 2025.' })
  year!: number;
}

type OfYear = YearArgs & { readonly id: string };

const reports = defineQuery({
  waitsFor: [directory.name],
  answer: async (viewer, { id, year }: OfYear, models) => {
    const all = await models.directory.firmReports(id, year);
    const own = viewer.seesMembers ? undefined : await viewer.ownEnterprises(models.directory);
    return all.filter(({ enterpriseId }) => !own || own.includes(enterpriseId));
  },
});

const totals = defineQuery({
  waitsFor: [directory.name],
  answer: async (_viewer, { id }: { readonly id: string }, models) => {
    const { currency } = (await models.directory.association())!;
    const years = (await clusterOf(id, models)).publishedYears.toSorted((one, other) => other - one);
    return Promise.all(
      years.map(async (year) => totalsOf(year, await models.directory.firmReports(id, year), currency)),
    );
  },
});

const hasEnough = defineQuery({
  waitsFor: [directory.name],
  latest: true,
  answer: async (_viewer, { id, year }: OfYear, models) =>
    (await models.directory.firmReports(id, year)).length >= smallestGroup,
});

/** Publishing ends the reporting for good, so it is refused while it would show nothing. */
const publish: MutationHandler = async (work, data) => {
  await work.rehearsed().send(PublishFirmTotals, data);
  if (!(await work.ask(hasEnough, { id: data['clusterId'] as string, year: data['year'] as number })))
    throw new MalformedCommand([programmeRefusal('TOO_FEW_REPORTS')]);
  return work.send(PublishFirmTotals, data);
};

const returns = [changedEntity('Cluster', ({ data }) => data['clusterId'] as string)];

export const firmReportResolvers = [
  mutation(ReportFirmFigures, { returns }),
  mutation(WithdrawFirmReport, { returns }),
  mutation(PublishFirmTotals, { returns, handle: publish }),
  fieldOf(Cluster, 'firmReports', reports, {
    type: [objectType(firmReportShape)],
    args: YearArgs,
    cost: 300,
    description:
      'What its firms reported about a year. Coordinators and treasurers get all reports, and others only their own.',
  }),
  fieldOf(Cluster, 'firmTotals', totals, {
    type: [objectType(firmTotalsShape)],
    cost: 500,
    description:
      'The published totals of its firms’ reports, the latest year first. Everybody in the association may see them.',
  }),
];
