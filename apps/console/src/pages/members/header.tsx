import type { ComponentChildren } from 'preact';
import { Tabs } from '../../components';
import { useMemberVisit } from '../../visit';
import { withHeader, type Header } from '../../parts/page-content';
import type { PageContent } from '../../frame';

const seesSuppliers = (role: string): boolean => !['MEDIATOR', 'PROGRAMME', 'AUDITOR'].includes(role);

/** A page below the tabs of the members, their suppliers, buyers and their networks. */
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
  const lists = who.me?.roles.some(seesSuppliers) ? (['suppliers', 'buyers'] as const) : [];
  const tabs = [
    { href: linkTo('members'), label: t('common.members') },
    ...[...lists, 'networks' as const].map((list) => ({
      href: linkTo('members', list),
      label: t(`people.${list}.title`),
    })),
  ];
  return <Tabs label={t('navigation.to.members')} tabs={tabs} />;
}
