import type { ComponentChildren } from 'preact';
import { version } from '@jointly/version';
import { Tabs } from '../../components';
import { uses } from '../../components/shell/sections';
import { mayAudit, isCoordinator, useMemberVisit } from '../../visit';
import { withHeader, type Header } from '../../parts/page-content';
import type { PageContent } from '../../frame';

/** A page below the tabs of the settings. */
export const settingsPage = (header: Header, content: ComponentChildren): PageContent =>
  withHeader(
    header,
    <>
      <SettingsTabs />
      {content}
      <p>
        <small>{`Jointly ${version}`}</small>
      </p>
    </>,
  );

function SettingsTabs() {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const tabs = [
    { href: linkTo('people'), label: t('people.officers.title') },
    { href: linkTo('people', 'settings'), label: t('people.settings.title') },
    { href: linkTo('people', 'codes'), label: t('people.codes.title') },
    { href: linkTo('people', 'lost-phone'), label: t('lostPhone.title') },
    isCoordinator(visit) && { href: linkTo('people', 'messages'), label: t('people.messages.title') },
    uses(visit, 'clusters') && { href: linkTo('people', 'clusters'), label: t('people.clusters.title') },
    mayAudit(visit) && { href: linkTo('people', 'keys'), label: t('keys.title') },
    mayAudit(visit) && { href: linkTo('people', 'leaving'), label: t('leaving.title') },
  ];
  return <Tabs label={t('navigation.to.people')} tabs={tabs} />;
}
