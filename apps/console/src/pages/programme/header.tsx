import type { ComponentChildren } from 'preact';
import { Menu, PageHeader, Tabs } from '../../components';
import type { MemberVisit } from '../../visit';

export interface Named {
  readonly id: string;
  readonly name: string;
}

/** The cluster of a page, among all. */
export interface Chosen extends Named {
  readonly others: readonly Named[];
}

interface HeaderProps {
  readonly visit: MemberVisit;
  readonly cluster: Chosen;
  /** Whether the viewer may see totals of all members. */
  readonly seesTotals: boolean;
  readonly badge?: ComponentChildren;
  readonly actions?: ComponentChildren;
}

/** The title and the tabs of a cluster's pages. */
export function ClusterHeader({
  visit: { t, linkTo, address },
  cluster: { id, name, others },
  seesTotals,
  badge,
  actions,
}: HeaderProps) {
  const tabs = [
    {
      href: linkTo('clusters', id),
      label: t('programme.tabs.plan'),
      isCurrent: address.pathname.split('/').length <= 4,
    },
    { href: linkTo('clusters', id, 'organisation'), label: t('programme.tabs.organisation') },
    seesTotals && { href: linkTo('clusters', id, 'cycle'), label: t('programme.cycle.title') },
    seesTotals && { href: linkTo('clusters', id, 'report'), label: t('programme.report.title') },
  ];
  const switcher = others.length > 0 && (
    <Menu label={t('programme.otherClusters')}>
      {others.map((one) => (
        <a href={linkTo('clusters', one.id)}>{one.name}</a>
      ))}
    </Menu>
  );
  return (
    <>
      <PageHeader title={t('programme.title')} note={name} badge={badge} actions={[switcher, actions]} />
      <Tabs label={t('programme.title')} tabs={tabs} />
    </>
  );
}
