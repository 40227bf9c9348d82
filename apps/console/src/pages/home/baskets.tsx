import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { LinkButton } from '../../components';
import { uses } from '../../components/shell/sections';
import type { Firm, MemberVisit } from '../../visit';

const document = graphql(`
  query HomeBaskets($firm: ID!) {
    enterprise(id: $firm) {
      basketOverview {
        open {
          status
        }
        ordered {
          status
        }
      }
    }
  }
`);

/** Leads to the member's baskets, if it has any that are not billed yet. */
export async function loadBasketsButton(visit: MemberVisit, firm: Firm) {
  const data = uses(visit, 'rounds') ? await visit.query(document, { firm: firm.id }) : undefined;
  const { open = [], ordered = [] } = unlessWithheld(() => data?.enterprise?.basketOverview) ?? {};
  if (open.length + ordered.length === 0) return null;
  return (
    <LinkButton href={visit.linkAs(firm.id, 'rounds', 'baskets')} icon="basket">
      {visit.t('pickup.ownBaskets')}
    </LinkButton>
  );
}
