// The settings page that lists and adds clusters. A cluster is a group of members with the same trade and area. A joint
// action is for the members of one cluster.
import { Card, EmptyState, Form, Input, MenuLink, Table } from '../../components';
import type { PageContent } from '../../frame';
import { isCoordinator, type MemberVisit } from '../../visit';
import { loadClusters } from '../../parts/pickers/clusters';
import { settingsPage } from './header';

export async function clusters(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo } = visit;
  const title = t('people.clusters.title');
  return settingsPage(
    { title, note: t('people.clusters.help') },
    <>
      <Table
        name={title}
        rows={await loadClusters(visit)}
        columns={{
          name: { label: t('common.name'), value: 'name', href: (cluster) => linkTo('clusters', cluster.id) },
          sector: { label: t('people.clusters.sector'), value: 'sector' },
          territory: { label: t('people.clusters.territory'), value: 'territory' },
        }}
        menu={({ id }) => isCoordinator(visit) && <MenuLink href={linkTo('edit', id)} label={t('mend.edit')} />}
        empty={<EmptyState icon="flag" title={t('people.clusters.empty')} />}
      />
      {isCoordinator(visit) && (
        <Card title={t('people.clusters.new')}>
          <Form mutation="createCluster" submit={t('people.clusters.add')}>
            <Input name="name" size={32} />
            <Input name="sector" label={t('people.clusters.sector')} size={32} />
            <Input name="territory" label={t('people.clusters.territory')} size={32} />
            <Input name="stage" options={t.labels('code', ['PRE_CLUSTER', 'UNDERPERFORMING', 'PERFORMING'])} />
          </Form>
        </Card>
      )}
    </>,
  );
}
