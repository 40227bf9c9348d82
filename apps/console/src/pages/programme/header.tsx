import type { ComponentChildren } from 'preact';
import { LinkButton, Menu, PageHeader, Tabs } from '../../components';
import { isCoordinator, useMemberVisit, type MemberVisit } from '../../visit';
import { EditLink } from '../../parts/texts/editable';
import { QuarterRule } from '../../parts/programme/quarter-rule';
import { linkToReport, type PlannedCluster } from '../../parts/programme/report-links';
import { IncompleteSums } from '../../parts/programme/incomplete-sums';

export interface Named {
  readonly id: string;
  readonly name: string;
}

/** The cluster that a page is about, with the other clusters to which the viewer can switch. */
export interface ChosenCluster extends Named, PlannedCluster {
  readonly others: readonly Named[];
  /** Whether the viewer has a role over all clusters. */
  readonly seesAll: boolean;
  /** Whether the viewer sees its totals, at least by quarter. */
  readonly isFollowed: boolean;
  /** For the agency: the end of the last finished quarter. */
  readonly visibleUntil: string | null;
  readonly hasIncompleteSums: boolean;
}

/** The roles that may change the plan. `CDA` is a cluster development agent. */
const plannerRoles = ['COORDINATOR', 'CDA', 'COMMISSION'];

export const mayPlan = ({ who }: MemberVisit): boolean =>
  (who.me?.roles ?? []).some((role) => plannerRoles.includes(role));

interface HeaderProps {
  readonly cluster: ChosenCluster;
  readonly badge?: ComponentChildren;
  readonly actions?: ComponentChildren;
}

/** The title and the tabs of a cluster's pages. */
export function ClusterHeader({ cluster: chosen, badge, actions }: HeaderProps) {
  const { id, name, others, seesAll, hasIncompleteSums } = chosen;
  const visit = useMemberVisit();
  const { t, linkTo, address } = visit;
  const seesNetwork = chosen.isFollowed && !chosen.visibleUntil;
  const tabs = [
    {
      href: linkTo('clusters', id),
      label: t('common.overview'),
      // The paths of the other tabs have one more segment, after the cluster's id.
      isCurrent: address.pathname.split('/').length <= 4,
    },
    { href: linkTo('clusters', id, 'organisation'), label: t('programme.tabs.organisation') },
    { href: linkTo('clusters', id, 'firms'), label: t('programme.firms.title') },
    seesNetwork && { href: linkTo('clusters', id, 'network'), label: t('programme.network.title') },
    chosen.isFollowed && { href: linkTo('clusters', id, 'cycle'), label: t('programme.cycle.title') },
    chosen.isFollowed && { href: linkToReport(visit, chosen), label: t('programme.report.title') },
  ];
  const switcher = others.length > 0 && (
    <Menu label={t('programme.otherClusters')}>
      {others.map((cluster) => (
        <a href={linkTo('clusters', cluster.id)}>{cluster.name}</a>
      ))}
    </Menu>
  );
  const allClustersLink = seesAll && (
    <LinkButton href={linkTo('clusters', 'all')}>{t('programme.all.title')}</LinkButton>
  );
  return (
    <>
      <PageHeader
        title={t('programme.title')}
        note={name}
        badge={badge}
        actions={[isCoordinator(visit) && <EditLink id={id} />, switcher, allClustersLink, actions]}
      />
      <Tabs label={t('programme.title')} tabs={tabs} />
      {hasIncompleteSums && <IncompleteSums />}
      <QuarterRule until={chosen.visibleUntil} />
    </>
  );
}
