import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Notice } from '../../components';
import { useVisit } from '../../visit';
import { findingInWords } from './findings';

export const warningFields = graphql(`
  fragment WarningFields on Proposal {
    warnings {
      rule
      variant
      subject
      count
      parts {
        title
      }
      amount {
        amount
        currency
      }
      limit {
        amount
        currency
      }
      price {
        amount
        currency
      }
      usualPrice {
        amount
        currency
      }
    }
  }
`);

/** What an auditor would find after an approval, for the person who approves. */
export function Warnings({ of: { warnings } }: { readonly of: ResultOf<typeof warningFields> }) {
  const visit = useVisit();
  const { t } = visit;
  return warnings.map((warning) => (
    <Notice tone="bad" title={`${t(`findings.title.${warning.rule}`)}.`}>
      {findingInWords(visit, warning)} {t('findings.beforeApproving')}
    </Notice>
  ));
}
