// A member has answered "Me too" to the suggestion of a fair or a shared machine, and officers are now raising the
// money. This form on Home makes the member's pledge. It is one button if the `share` is known, and otherwise asks for
// an amount.
import { graphql } from '../../api/graphql';
import { Form } from '../../components';
import type { SuggestedForm } from '../suggestions/opened.query';
import { PledgeFields } from './contribution';
import { JoinButton } from './join';
import { dealInWords, describeTarget } from '../deals/deal';
import { describeFair, fairDealFields } from '../deals/fair';
import { fundingFields } from './query';

const document = graphql(
  `
    query SuggestedFunding($id: ID!) {
      node(id: $id) {
        __typename
        ... on Campaign {
          ...FairDealFields
          fundings {
            ...FundingFields
          }
        }
        ... on SharedAsset {
          fundings {
            ...FundingFields
          }
        }
      }
    }
  `,
  [fundingFields, fairDealFields],
);

export const suggestedPledge: SuggestedForm = async (visit, firm, id, { maximumTotal: share }) => {
  const { query, t, format } = visit;
  const { node } = await query(document, { id });
  const fundings = node && 'fundings' in node ? node.fundings : [];
  const funding = fundings.at(-1);
  if (!funding) return null;
  const action = { id, fundings, currency: funding.target.currency, viewerActions: [] };
  if (!share)
    return (
      <Form
        mutation="pledge"
        values={{ actionId: id, enterpriseId: firm.id }}
        unguarded="confirmsShown"
        submit={t('funding.pledgeFor', { firm: firm.name })}
        look="plain"
      >
        <p>{describeTarget(visit, funding.target)}</p>
        <PledgeFields action={action} funding={funding} pledge={undefined} />
      </Form>
    );
  const deal = node?.__typename === 'Campaign' && describeFair(visit, node);
  const terms = deal
    ? [dealInWords(visit, deal), deal.note, deal.deadline]
    : [describeTarget(visit, funding.target), t('funding.pledgeTerms', { day: format.lastDay(funding.closesAt) })];
  return (
    <>
      <p>{terms.join(' ')}</p>
      <JoinButton firm={firm} action={action} share={share} look="primary" />
    </>
  );
};
