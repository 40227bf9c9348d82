import type { ComponentChildren } from 'preact';
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Tabs } from '../../components';
import { uses } from '../../components/shell/sections';
import type { MemberVisit } from '../../visit';
import { withHeader, type Header } from '../../parts/page-content';
import type { PageContent } from '../../frame';

const document = graphql(`
  query MemberTabs($seesSuppliers: Boolean!) {
    buyers: suppliers(first: 1, isBuyer: true) @include(if: $seesSuppliers) {
      nodes {
        id
      }
    }
    suppliers(first: 1, isBuyer: false) @include(if: $seesSuppliers) {
      nodes {
        id
      }
    }
    networks(first: 1) {
      nodes {
        id
      }
    }
  }
`);

const rolesWithoutSuppliers = ['MEDIATOR', 'PROGRAMME', 'AUDITOR'];

/**
 * Builds a page with tabs above its content. Members always have a tab, and suppliers have one if the viewer may see
 * them. Networks have a tab once there are some. Buyers have one unless the association only buys.
 */
export async function membersPage(
  visit: MemberVisit,
  header: Header,
  content: ComponentChildren,
): Promise<PageContent> {
  const { t, linkTo, who } = visit;
  const seesSuppliers = Boolean(who.me?.roles.some((role) => !rolesWithoutSuppliers.includes(role)));
  const data = await visit.query(document, { seesSuppliers });
  const tab = (list: 'suppliers' | 'buyers' | 'networks') => ({
    href: linkTo('members', list),
    label: t(`people.${list}.title`),
  });
  const hasEntries = (list: 'suppliers' | 'buyers' | 'networks') =>
    Boolean(unlessWithheld(() => data[list]?.nodes.length));
  const isOnBuyers = visit.address.pathname.endsWith('/buyers');
  const onlyBuys = hasEntries('suppliers') && !hasEntries('buyers') && !uses(visit, 'sales');
  const tabs = [
    { href: linkTo('members'), label: t('common.members') },
    seesSuppliers && tab('suppliers'),
    seesSuppliers && (isOnBuyers || !onlyBuys) && tab('buyers'),
    hasEntries('networks') && tab('networks'),
  ];
  return withHeader(header, [<Tabs label={t('navigation.to.members')} tabs={tabs} />, content]);
}
