// What a consortium earned, and what it did for its members.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Card, Facts } from '../../components';
import { isAboveZero, isZero, withoutSign } from '../../parts/money/amounts';
import { nameOfYear } from '../../parts/money/year-name';
import { useVisit } from '../../visit';

export const resultFields = graphql(`
  fragment ConsortiumResultFields on ConsortiumYear {
    startsAt
    endsAt
    income {
      amount
      currency
    }
    costs {
      amount
      currency
    }
    profit {
      amount
      currency
    }
    bought {
      amount
      currency
    }
    sold {
      amount
      currency
    }
    membersSaved {
      amount
      currency
    }
  }
`);

type Year = ResultOf<typeof resultFields>;

export const Results = ({ of: years }: { readonly of: readonly Year[] }) => (
  <>
    {years.map((year) => (
      <YearCard year={year} />
    ))}
  </>
);

function YearCard({ year }: { readonly year: Year }) {
  const visit = useVisit();
  const { t, format } = visit;
  const { income, costs, profit, bought, sold, membersSaved } = year;
  const isLoss = !isZero(profit) && !isAboveZero(profit);
  // `Facts` leaves out a line whose value is false or null.
  const unlessZero = (amount: Year['sold']) => amount && !isZero(amount) && amount;
  return (
    <Card title={t('consortium.results.title', { year: nameOfYear(visit, year) })}>
      <Facts
        of={[
          [t('consortium.results.income'), income],
          [t('consortium.results.costs'), costs],
          [
            t(isLoss ? 'consortium.results.loss' : 'consortium.results.profit'),
            <b>{format.money(withoutSign(profit))}</b>,
          ],
          [t('consortium.results.bought'), unlessZero(bought)],
          [t('consortium.results.sold'), unlessZero(sold)],
          [t('consortium.results.saved'), unlessZero(membersSaved)],
        ]}
      />
    </Card>
  );
}
