import { graphql } from '../../api/graphql';
import { Form, Hidden } from '../../components';
import type { SuggestedForm } from '../suggestions/opened.query';
import { PledgeFields } from './contribution';
import { SinceLastChange } from './pledge-forms';
import { fundingFields } from './query';

const document = graphql(
  `
    query SuggestedFunding($id: ID!) {
      node(id: $id) {
        __typename
        ... on Campaign {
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
  [fundingFields],
);

export const suggestedPledge: SuggestedForm = async ({ query, t, format }, firm, id, { maximumTotal: share }) => {
  const { node } = await query(document, { id });
  const fundings = node && 'fundings' in node ? node.fundings : [];
  const funding = fundings.at(-1);
  if (!funding) return null;
  const action = { id, fundings, currency: funding.target.currency, viewerActions: [] };
  const submit = share
    ? t('suggestion.opened.pledge', { total: format.money(share) })
    : t('funding.pledgeFor', { firm: firm.name });
  return (
    <Form
      mutation="pledge"
      values={{ actionId: id, enterpriseId: firm.id }}
      unguarded="confirmsShown"
      submit={submit}
      look="plain"
    >
      <p>{t('suggestion.opened.target', { total: format.money(funding.target) })}</p>
      {share ? (
        <>
          <small>
            {t('suggestion.opened.equalShare')} {t('funding.pledgeTerms', { day: format.lastDay(funding.closesAt) })}
          </small>
          <Hidden values={{ 'amount.amount': format.typed(share.amount), 'amount.currency': share.currency }} />
          <SinceLastChange action={action} />
        </>
      ) : (
        <PledgeFields action={action} funding={funding} pledge={undefined} />
      )}
    </Form>
  );
};
