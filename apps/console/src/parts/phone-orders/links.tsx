// Leads from a joint action's page to its orders by phone, and says if some were not confirmed in time.
import { createContext, type ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import { graphql } from '../../api/graphql';
import { Notice } from '../../components';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query PhoneOrderLinks($id: ID!) {
    node(id: $id) {
      __typename
      ... on JointAction {
        phoneOrders {
          kind
          isOpen
          lapsedCount
        }
      }
    }
  }
`);

export const PhoneOrderLinks = createContext<ComponentChildren>(null);

export const PhoneOrdersHere = () => useContext(PhoneOrderLinks);

export async function loadPhoneOrderLinks({ t, query, linkTo }: MemberVisit, folder: string, id: string) {
  const { node } = await query(document, { id });
  const sheets = node && 'phoneOrders' in node ? node.phoneOrders : [];
  return sheets.map(({ kind, isOpen, lapsedCount: count }) => {
    const link = <a href={linkTo(folder, id, 'phone', kind.toLowerCase())}>{t('phone.title', { kind })}</a>;
    if (count > 0)
      return (
        <Notice tone="wait">
          {t('phone.lapsed', { count })} {link}
        </Notice>
      );
    return (
      isOpen && (
        <p class="no-print">
          {t('phone.prompt')} {link}
        </p>
      )
    );
  });
}
