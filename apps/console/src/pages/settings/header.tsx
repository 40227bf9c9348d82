import type { ComponentProps } from 'preact';
import { PageHeader, Tabs } from '../../components';
import { mayAudit, isCoordinator, useMemberVisit } from '../../visit';

export function SettingsHeader({ ...header }: ComponentProps<typeof PageHeader>) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const tabs = [
    { href: linkTo('people'), label: t('people.officers.title') },
    { href: linkTo('people', 'settings'), label: t('people.settings.title') },
    { href: linkTo('people', 'codes'), label: t('people.codes.title') },
    { href: linkTo('people', 'lost-phone'), label: t('lostPhone.title') },
    isCoordinator(visit) && { href: linkTo('people', 'messages'), label: t('people.messages.title') },
    { href: linkTo('people', 'clusters'), label: t('people.clusters.title') },
    mayAudit(visit) && { href: linkTo('people', 'keys'), label: t('keys.title') },
  ];
  return (
    <>
      <PageHeader {...header} />
      <Tabs label={t('navigation.to.people')} tabs={tabs} />
    </>
  );
}
