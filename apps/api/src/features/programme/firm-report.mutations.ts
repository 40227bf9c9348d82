// Firms report their yearly figures, such as jobs and sales, to their cluster. The totals of a year are then published.

import { programmeRefusal, PublishFirmTotals, ReportFirmFigures, WithdrawFirmReport } from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import { clusterShape, directory } from '@jointly/read-models';
import type { MutationHandler } from '../../core/commands/handler';
import { mutation } from '../../core/commands/mutation';
import { changedEntity } from '../../core/commands/payload';
import type { Identified } from '../../core/entities/entity-registry';
import { defineQuery } from '../../core/queries/query';
import type { YearArgs } from './firm-report.fields';
import { smallestGroup } from './training.fields';

const returns = [changedEntity(clusterShape, ({ data }) => data['clusterId'] as string)];

type ClusterYear = YearArgs & Identified;

const hasEnoughReports = defineQuery({
  waitsFor: [directory],
  latest: true,
  answer: async (_viewer, { id, year }: ClusterYear, models) =>
    (await models.directory.firmReports(id, year)).length >= smallestGroup,
});

/**
 * Publishes the totals of a year. Publishing ends the reporting for that year for good. So it is refused while there
 * are too few reports for any total to be shown.
 */
const publish: MutationHandler = async (work, data) => {
  // The command is tried first, so that only people who may publish learn that there are too few reports.
  await work.rehearsed().send(PublishFirmTotals, data);
  const clusterYear = { id: data['clusterId'] as string, year: data['year'] as number };
  if (!(await work.ask(hasEnoughReports, clusterYear)))
    throw new MalformedCommand([programmeRefusal('TOO_FEW_REPORTS')]);
  return work.send(PublishFirmTotals, data);
};

export const firmReportMutations = [
  mutation(ReportFirmFigures, { returns }),
  mutation(WithdrawFirmReport, { returns }),
  mutation(PublishFirmTotals, { returns, handle: publish }),
];
