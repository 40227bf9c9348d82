// Asks before a grant is recorded twice.
import { graphql } from '../../api/graphql';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { askAboutRepeated, hasFigure } from '../corrections/repeated';
import { isNearlySame } from '../joint-actions/second-action';

const grantFields = graphql(`
  fragment RecordedGrants on Funding {
    outcome
    grants {
      grantor
      amount {
        amount
        currency
      }
    }
  }
`);

const document = graphql(
  `
    query GrantsOfAction($id: ID!) {
      node(id: $id) {
        ... on Campaign {
          fundings {
            ...RecordedGrants
          }
        }
        ... on SharedAsset {
          fundings {
            ...RecordedGrants
          }
        }
        ... on Consortium {
          fundings {
            ...RecordedGrants
          }
        }
      }
    }
  `,
  [grantFields],
);

export const askAboutSecondGrant: Ask = async (form, visit) => {
  const id = readText(form, 'actionId');
  const action = id ? (await visit.query(document, { id })).node : null;
  const fundings = action && 'fundings' in action ? action.fundings : [];
  // The grants of an attempt that failed are recorded again for the next one.
  const grants = fundings
    .filter(({ outcome }) => !outcome || outcome === 'REACHED')
    .flatMap((funding) => funding.grants);
  const sameGrants = grants.filter(
    ({ grantor, amount }) =>
      isNearlySame(grantor ?? '', readText(form, 'grantor')) && hasFigure(form, visit, 'amount.amount', amount.amount),
  );
  const [first] = sameGrants;
  return first ? askAboutRepeated(sameGrants.length, first.grantor, visit.format.money(first.amount)) : [];
};
