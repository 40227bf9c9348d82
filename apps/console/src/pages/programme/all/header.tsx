import { PageHeader, Tabs } from '../../../components';
import { useMemberVisit } from '../../../visit';

/** The title and the tabs of the pages about all clusters. A role that `isLimited` gets no selection. */
export function ProgrammeHeader({ isLimited }: { readonly isLimited?: boolean }) {
  const { t, linkTo } = useMemberVisit();
  return (
    <>
      <PageHeader back={[linkTo('clusters'), t('programme.title')]} title={t('programme.all.title')} />
      <Tabs
        label={t('programme.all.title')}
        tabs={[
          { href: linkTo('clusters', 'all'), label: t('programme.all.sideBySide') },
          !isLimited && { href: linkTo('clusters', 'all', 'selection'), label: t('programme.selection.title') },
          { href: linkTo('people', 'clusters'), label: t('people.clusters.title') },
        ]}
      />
    </>
  );
}
