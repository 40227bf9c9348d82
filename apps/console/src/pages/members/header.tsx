import type { ComponentProps } from 'preact';
import { PageHeader, Tabs } from '../../components';
import type { MemberVisit } from '../../visit';

const seesSuppliers = (role: string): boolean => !['MEDIATOR', 'PROGRAMME', 'AUDITOR'].includes(role);

export function MembersHeader({
  visit: { t, linkTo, who },
  ...header
}: ComponentProps<typeof PageHeader> & { readonly visit: MemberVisit }) {
  const tabs = [
    { href: linkTo('members'), label: t('people.members.title') },
    who.me?.roles.some(seesSuppliers) && { href: linkTo('members', 'suppliers'), label: t('people.suppliers.title') },
    { href: linkTo('members', 'networks'), label: t('people.networks.title') },
  ];
  return (
    <>
      <PageHeader {...header} />
      <Tabs label={t('navigation.to.members')} tabs={tabs} />
    </>
  );
}
