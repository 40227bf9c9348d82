import { graphql } from '../../api/graphql';
import { LinkButton, MenuLink } from '../../components';
import { currentMandates } from '../../parts/members/current-mandates';
import { findOwnFirm } from '../../parts/suggestions/suggestion';
import { firmShown, isClosed, isViewer, type MemberVisit } from '../../visit';

const document = graphql(`
  query MayStart($firm: ID!) {
    enterprise(id: $firm) {
      membership
      mandates {
        person {
          id
        }
        scopes
        end
        endedAt
      }
    }
  }
`);

export const mayMembersStart = ({ who }: MemberVisit): boolean => Boolean(who.association?.rules?.membersMayStart);

/**
 * Shows the buttons with which a member splits an expense or suggests a joint action. The association's rules have to
 * allow that, and the viewer's mandate has to let them make commitments for the firm.
 */
export async function loadStartButtons(visit: MemberVisit) {
  const { t, who, linkAs } = visit;
  const firm = findOwnFirm(visit);
  if (!firm || !mayMembersStart(visit) || isClosed(visit)) return null;
  const { enterprise } = await visit.query(document, { firm: firm.id });
  if (enterprise?.membership !== 'MEMBER') return null;
  const ownMandates = currentMandates(visit, enterprise).filter(({ person }) => isViewer(who, person));
  if (!ownMandates.some(({ scopes }) => scopes.includes('COMMIT'))) return null;
  const links = [
    { href: linkAs(firm.id, 'splits', 'new'), label: t('split.start') },
    { href: linkAs(firm.id, 'suggestions', 'new'), label: t('suggestion.start') },
  ];
  // On the officers' Home, these are rare steps.
  if (!firmShown(visit)) return links.map((link) => <MenuLink {...link} />);
  return links.map(({ href, label }) => <LinkButton href={href}>{label}</LinkButton>);
}
