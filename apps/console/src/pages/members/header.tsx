import type { ComponentChildren } from 'preact';
import { Tabs } from '../../components';
import { useMemberVisit } from '../../visit';
import { withHeader, type Header } from '../../parts/page-content';
import type { PageContent } from '../../frame';

const seesSuppliers = (role: string): boolean => !['MEDIATOR', 'PROGRAMME', 'AUDITOR'].includes(role);

/** A page below the tabs of the members, their suppliers and their networks. */
export const membersPage = (header: Header, content: ComponentChildren): PageContent =>
  withHeader(
    header,
    <>
      <MembersTabs />
      {content}
    </>,
  );

function MembersTabs() {
  const { t, linkTo, who } = useMemberVisit();
  const tabs = [
    { href: linkTo('members'), label: t('common.members') },
    who.me?.roles.some(seesSuppliers) && { href: linkTo('members', 'suppliers'), label: t('people.suppliers.title') },
    { href: linkTo('members', 'networks'), label: t('people.networks.title') },
  ];
  return <Tabs label={t('navigation.to.members')} tabs={tabs} />;
}
