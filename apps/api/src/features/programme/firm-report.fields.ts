// The API of firms' reports, and of their totals.
import { Int } from '@nestjs/graphql';
import { mapAsync } from 'es-toolkit';
import { ratio, ratioShape } from '@jointly/indicators';
import { clusterShape, directory, firmReportShape } from '@jointly/read-models';
import { Arg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { firmTotalsShape, sumFirmReports } from './firm-totals';
import { requireCluster } from './cluster-actions';
import { nullIfHidden } from './period.args';

export class YearArgs {
  @Arg(Int, 'The calendar year, such as 2025.')
  year!: number;
}

export const reports = defineField(clusterShape, 'firmReports', {
  description:
    'What its firms reported about a year. Coordinators and treasurers get all reports, and others only their own.',
  type: [firmReportShape],
  args: YearArgs,
  cost: 300,
  waitsFor: [directory],
  async answer(viewer, { id, year }, models) {
    const firmReports = await models.directory.firmReports(id, year);
    if (viewer.seesMembers) return [...firmReports];
    const ownEnterprises = await viewer.ownEnterprises();
    return firmReports.filter(({ enterpriseId }) => ownEnterprises.includes(enterpriseId));
  },
});

export const reportingFirms = defineField(clusterShape, 'reportingFirms', {
  description: `How many of its members have reported about a year. ${nullIfHidden}`,
  type: ratioShape,
  nullable: true,
  args: YearArgs,
  cost: 300,
  waitsFor: [directory],
  async answer(viewer, { id, year }, models) {
    if (!viewer.seesTotals) return null;
    const { firms, members } = await sumFirmReports(id, year, models);
    return ratio(firms, members);
  },
});

export const totals = defineField(clusterShape, 'firmTotals', {
  description:
    'The published totals of its firms’ reports, the latest year first. Everybody in the association may see them.',
  type: [firmTotalsShape],
  cost: 500,
  waitsFor: [directory],
  async answer(_viewer, { id }, models) {
    const years = (await requireCluster(id, models)).publishedYears.toSorted((left, right) => right - left);
    return mapAsync(years, (year) => sumFirmReports(id, year, models));
  },
});
