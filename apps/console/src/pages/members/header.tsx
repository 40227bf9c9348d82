import type { ComponentProps } from 'preact';
import { PageHeader, Tabs } from '../../components';
import { useMemberVisit } from '../../visit';

const seesSuppliers = (role: string): boolean => !['MEDIATOR', 'PROGRAMME', 'AUDITOR'].includes(role);

export function MembersHeader({ ...header }: ComponentProps<typeof PageHeader>) {
  const { t, linkTo, who } = useMemberVisit();
  const tabs = [
    { href: linkTo('members'), label: t('common.members') },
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
