// What a member got out of the association, and what it put in.
// Its `stakes` are what it has put into shared assets and consortia, with their present `value`. `saved` is its proven
// saving, and `softSaved` the estimated one.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Card, Facts, Figure } from '../../components';
import { useMemberVisit } from '../../visit';
import { isZero, sum, unlessZero } from '../money/amounts';
import { chooseLeadingSaving, Estimate } from './estimate';

export const worthFields = graphql(`
  fragment WorthFields on Enterprise {
    results {
      actions
      saved {
        amount
        currency
      }
      gained {
        amount
        currency
      }
      softSaved {
        amount
        currency
      }
      account {
        dividends {
          amount
          currency
        }
        dues {
          amount
          currency
        }
      }
    }
    stakes(withUnpaid: true) {
      action {
        __typename
        id
        title
      }
      paidIn {
        amount
        currency
      }
      owed {
        amount
        currency
      }
      changeInValue {
        amount
        currency
      }
      value {
        amount
        currency
      }
    }
  }
`);

interface Props {
  readonly of: ResultOf<typeof worthFields>;
  readonly title: string;
  /** The page "Was it worth it?" */
  readonly href: string;
}

export function WorthInBrief({ of: { results, stakes }, title, href }: Props) {
  const visit = useMemberVisit();
  const { t } = visit;
  if (!results) return null;
  const { actions, account } = results;
  const { label, value } = chooseLeadingSaving(visit, results, title);
  const sumOfStakes = (name: 'paidIn' | 'owed' | 'value') => sum((stakes ?? []).map((stake) => stake[name]));
  const facts = [
    [t('benefits.dividends'), unlessZero(account?.dividends)],
    [t('benefits.dues'), unlessZero(account?.dues)],
    [t('benefits.paidForStakes'), sumOfStakes('paidIn')],
    [t('benefits.owedForStakes'), unlessZero(sumOfStakes('owed'))],
    [t('benefits.valueOfStakes'), sumOfStakes('value')],
  ] as const;
  return (
    <Card title={label} footer={<a href={href}>{t('benefits.title')}</a>}>
      {actions === 0 && isZero(value) ? (
        <small>{t('home.noSavingsYet')}</small>
      ) : (
        <div>
          <Figure value={value} />
          <p class="trend">{t('results.periods.all')}</p>
        </div>
      )}
      <Estimate of={results} />
      {facts.some(([, amount]) => amount) && <Facts of={facts} />}
    </Card>
  );
}
