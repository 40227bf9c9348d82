// The results for a development agent or the agency: a cluster's totals by quarter, without any member's money.
// Only the agency has `visibleUntil`, the end of the last finished quarter. A ratio is `k` out of `n`. `saved` is the
// proven saving, and `softSaved` the estimated one.
import { orThrow } from '@jointly/kernel';
import { readChoice } from '../../address/parameters';
import { graphql } from '../../api/graphql';
import { Menu, nameQuarter, PrintButton, Report, Table, Tabs } from '../../components';
import type { PageContent } from '../../frame';
import { isZero } from '../../parts/money/amounts';
import { withHeader } from '../../parts/page-content';
import { loadFollowedClusters, NoCluster } from '../../parts/programme/followed-clusters';
import { IncompleteSums } from '../../parts/programme/incomplete-sums';
import { AllToVisit, inactivityFields } from '../../parts/programme/members-to-visit';
import { hasFigures, quarterFields, QuarterFigures, type Quarter } from '../../parts/programme/quarter-figures';
import { QuarterRule } from '../../parts/programme/quarter-rule';
import { describeRatio } from '../../parts/results/headline';
import { usualYearsOfAgents } from '../../parts/results/usual-period';
import { useMemberVisit, withParameter, type MemberVisit } from '../../visit';

const document = graphql(
  `
    query ResultsByQuarter($id: ID!, $last: Int!) {
      hasIncompleteSums(clusterId: $id)
      cluster(id: $id) {
        quarters(last: $last) {
          ...QuarterFigures
        }
        inactivity {
          ...InactivityFields
        }
      }
    }
  `,
  [quarterFields, inactivityFields],
);

const offeredYears = ['1', '2', '5', '10'];

export async function resultsByQuarter(visit: MemberVisit): Promise<PageContent> {
  const { t } = visit;
  const title = t('results.title');
  const { clusters, chosen = clusters[0] } = await loadFollowedClusters(visit);
  if (!chosen) return withHeader({ title }, <NoCluster />);
  const years = readChoice(visit, 'years', offeredYears) ?? String(usualYearsOfAgents);
  const data = await visit.query(document, { id: chosen.id, last: 4 * Number(years) });
  const { quarters, inactivity } = orThrow(data.cluster, 'a followed cluster');
  const switcher = clusters.length > 1 && (
    <Menu label={t('programme.otherClusters')}>
      {clusters.map(({ id, name }) => id !== chosen.id && <a href={withParameter(visit, 'cluster', id)}>{name}</a>)}
    </Menu>
  );
  return withHeader(
    { title, note: chosen.name, actions: [switcher, <PrintButton />] },
    <>
      <YearTabs chosen={years} />
      <Report>
        <QuarterRule until={chosen.visibleUntil} />
        {data.hasIncompleteSums && <IncompleteSums />}
        <QuarterFigures quarters={quarters ?? []} />
        {quarters && hasFigures(quarters) && (
          <QuarterTable quarters={quarters} isAgency={Boolean(chosen.visibleUntil)} />
        )}
        {inactivity && (
          <div id="to-visit">
            <AllToVisit of={inactivity} />
          </div>
        )}
      </Report>
    </>,
  );
}

function YearTabs({ chosen }: { readonly chosen: string }) {
  const visit = useMemberVisit();
  const tabs = offeredYears.map((years) => ({
    label: visit.t('quarters.years', { count: Number(years) }),
    href: withParameter(visit, 'years', years),
    isCurrent: years === chosen,
  }));
  return <Tabs label={visit.t('results.periods.label')} tabs={tabs} />;
}

function QuarterTable({ quarters, isAgency }: { readonly quarters: readonly Quarter[]; readonly isAgency: boolean }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const ratioColumn = (label: string, name: 'participants' | 'kept') => ({
    label,
    value: (quarter: Quarter) => quarter[name]?.k,
    cell: (quarter: Quarter) => (quarter[name] ? describeRatio(visit, quarter[name]) : t('quarters.withheld')),
  });
  return (
    <Table
      id="quarters"
      title={t('quarters.title')}
      rows={quarters.toReversed()}
      pageSize={Infinity}
      columns={{
        quarter: {
          label: t('chart.by.quarter'),
          day: 'start',
          cell: ({ start }) => nameQuarter(visit, start),
          note: ({ isOver }) => !isOver && t('quarters.running'),
        },
        actions: { label: t('programme.report.actionsInQuarter'), value: 'actions' },
        participants: ratioColumn(t('programme.report.tookPartInQuarter'), 'participants'),
        kept: ratioColumn(t('programme.report.keptInQuarter'), 'kept'),
        estimated: quarters.some(({ softSaved }) => softSaved && !isZero(softSaved)) && {
          label: t('results.estimated'),
          value: 'softSaved',
        },
        saved: {
          label: t(isAgency ? 'programme.report.savingsRecorded' : 'programme.report.savedInQuarter'),
          value: 'saved',
          cell: ({ saved }) => (saved ? format.exact(saved) : t('quarters.withheld')),
          place: 'key',
        },
      }}
    />
  );
}
