import { PageHeader, Tabs } from '../../../components';
import { useMemberVisit } from '../../../visit';

/** The title and the tabs of the pages about all clusters. */
export function ProgrammeHeader() {
  const { t, linkTo } = useMemberVisit();
  return (
    <>
      <PageHeader back={[linkTo('clusters'), t('programme.title')]} title={t('programme.all.title')} />
      <Tabs
        label={t('programme.all.title')}
        tabs={[
          { href: linkTo('clusters', 'all'), label: t('programme.all.sideBySide') },
          { href: linkTo('clusters', 'all', 'selection'), label: t('programme.selection.title') },
          { href: linkTo('people', 'clusters'), label: t('people.clusters.title') },
        ]}
      />
    </>
  );
}
