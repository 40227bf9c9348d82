// Members report their figures of a year, and the cluster publishes the totals once.
import {
  accept,
  described,
  optional,
  recordAs,
  streamId,
  type Aggregate,
  type Command,
  type Policy,
  type Refusal,
} from '@jointly/kernel';
import {
  determineConsent,
  requiresMandate,
  requiresMembership,
  type AssociationLookups,
  type MemberLookups,
} from '../../authority';
import { clusterExists, type ClusterLookups } from '../lookups';
import { requireExisting } from '../../framework/existing';
import { enterpriseOfCommand, withCluster, withEnterprise } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { clusterIdSchema, enterpriseIdSchema, objectSchema, type FieldValues } from '../../framework/schemas';
import { evidenceSchema } from '../../parts/evidence';
import { clusterCommand } from '../commands';
import { localTime } from '../../parts/time-zone';
import { firmFigureFields, reportYearSchema, type FirmReportEvent } from './events';
import { plannersOnly } from '../plan/commands';
import { refusal } from '../refusals';
import { publishedYear, type Cluster } from '../state';
import { commandsIn } from '../../framework/commands-in';

const category = 'firmReport';

/** The years of which the firm has a report. */
type Years = readonly number[];
type Lookups = MemberLookups & ClusterLookups;

const reportFields = {
  clusterId: described(clusterIdSchema, 'The cluster of the enterprise.'),
  enterpriseId: enterpriseIdSchema,
  year: reportYearSchema,
  evidence: optional(evidenceSchema, 'The enterprise’s signed paper, if a coordinator records this on its behalf.'),
};
type ReportInput = FieldValues<typeof reportFields>;

/**
 * Refuses a year that is not over, or whose totals are already published. Totals are published only once, since the
 * difference between two totals would reveal the figures of a firm that reported in between.
 */
function yearRefusal(
  { records }: Cluster,
  { data: { year }, now }: Command<{ year: number }>,
  { association }: AssociationLookups,
) {
  const { timeZone } = requireExisting(association.state);
  const currentYear = localTime(now, timeZone).year;
  if (year >= currentYear) return refusal('REPORT_YEAR_NOT_OVER', { year: String(year) });
  return records.has(publishedYear(year)) ? refusal('REPORTS_CLOSED', { year: String(year) }) : undefined;
}

const reportsAreOpen: Policy<ReportInput, Years, Lookups> = (command, _years, known) =>
  requireExisting(known.enterprise.state).clusterId === command.data.clusterId
    ? yearRefusal(requireExisting(known.cluster.state), command, known)
    : noSuch('member of this cluster', 'enterpriseId');

const { command: reportCommand } = commandsIn<Years, FirmReportEvent, Lookups, ReportInput>({
  stream: ({ association, data }) => streamId(category, association, data.enterpriseId),
  onBehalfOf: enterpriseOfCommand,
  lookups: (command) => ({ ...withEnterprise(command), ...withCluster(command) }),
  input: (fields) => objectSchema({ ...reportFields, ...fields }),
  // Reports have no scope of their own in a mandate. A delegate who may commit the firm may also report for it.
  allowed: [requiresMandate('COMMIT'), clusterExists, reportsAreOpen],
});

function figuresRefusal(
  { jobs, women, young, sales, exports }: FieldValues<typeof firmFigureFields>,
  currency: string,
): Refusal | undefined {
  for (const [field, amount] of Object.entries({ sales, exports })) {
    if (amount && amount.currency !== currency) return refusal('WRONG_CURRENCY', { currency, field });
    if (amount && amount.minor < 0) return refusal('AMOUNT_NOT_POSITIVE', { field });
  }
  const parts = [
    { field: 'women', part: women, whole: jobs },
    { field: 'young', part: young, whole: jobs },
    { field: 'exports', part: exports?.minor, whole: sales?.minor },
  ];
  const partAboveWhole = parts.find(({ part = 0, whole = 0 }) => part > whole);
  return partAboveWhole && refusal('PART_ABOVE_WHOLE', { field: partAboveWhole.field });
}

export const ReportFirmFigures = reportCommand({
  type: 'ReportFirmFigures',
  description:
    'A member reports its jobs, sales and practices of a finished year, or corrects that report. Only the member, coordinators and treasurers see it. One person is enough: it is the member’s own affair.',
  fields: firmFigureFields,
  rules: [
    requiresMembership,
    ({ data }, _years, { association }) => figuresRefusal(data, requireExisting(association.state).currency),
  ],
  decide(command, _years, known) {
    const { evidence: _, ...data } = command.data;
    return accept({
      type: 'FirmFiguresReported',
      data: { ...data, consent: determineConsent(command, known, 'COMMIT') },
    });
  },
});

export const WithdrawFirmReport = reportCommand({
  type: 'WithdrawFirmReport',
  description:
    'A member withdraws its report of a year, before the totals are published. One person is enough: it is the member’s own affair.',
  rules: [({ data }, years) => (years.includes(data.year) ? undefined : noSuch('report', 'year'))],
  decide(command, _years, known) {
    const { evidence: _, ...data } = command.data;
    return accept({
      type: 'FirmReportWithdrawn',
      data: { ...data, consent: determineConsent(command, known, 'COMMIT') },
    });
  },
});

export const firmReports: Aggregate<Years, FirmReportEvent> = {
  category,
  initial: [],
  evolve: (years, { type, data: { year } }) => {
    const otherYears = years.filter((reportedYear) => reportedYear !== year);
    return type === 'FirmFiguresReported' ? [...otherYears, year] : otherYears;
  },
  commands: [ReportFirmFigures, WithdrawFirmReport],
};

export const PublishFirmTotals = clusterCommand({
  type: 'PublishFirmTotals',
  description:
    'A coordinator, a development agent or the commission publishes the totals of the firms’ reports of a year. It needs three reports. It can’t be taken back, since two totals of one year would reveal a firm. One person is enough: the totals are computed, and name no firm.',
  fields: { year: reportYearSchema },
  allowed: plannersOnly,
  rules: [yearRefusal],
  decide: recordAs('FirmTotalsPublished'),
});
