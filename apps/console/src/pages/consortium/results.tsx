// What a consortium earned, and what it did for its members.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Card, Facts, FinishedStage } from '../../components';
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

/** Shows the latest year in which something happened. Each other year is folded into a line. */
export function Results({ of: years }: { readonly of: readonly Year[] }) {
  const openYear = years.find(({ income, costs, bought, sold }) => [income, costs, bought, sold].some(isAboveZero));
  return years.map((year) => <YearCard year={year} isFolded={year !== openYear} />);
}

function YearCard({ year, isFolded }: { readonly year: Year; readonly isFolded: boolean }) {
  const visit = useVisit();
  const { t, format } = visit;
  const { income, costs, profit, bought, sold, membersSaved } = year;
  const isLoss = !isZero(profit) && !isAboveZero(profit);
  // `Facts` leaves out a line whose value is false or null.
  const unlessZero = (amount: Year['sold']) => amount && !isZero(amount) && amount;
  const title = t('consortium.results.title', { year: nameOfYear(visit, year) });
  const resultLabel = t(isLoss ? 'consortium.results.loss' : 'consortium.results.profit');
  const result = format.money(withoutSign(profit));
  const facts = (
    <Facts
      of={[
        [t('consortium.results.income'), income],
        [t('consortium.results.costs'), costs],
        [resultLabel, <b>{result}</b>],
        [t('consortium.results.bought'), unlessZero(bought)],
        [t('consortium.results.sold'), unlessZero(sold)],
        [t('consortium.results.saved'), unlessZero(membersSaved)],
      ]}
    />
  );
  if (!isFolded) return <Card title={title}>{facts}</Card>;
  return (
    <FinishedStage title={title} outcome={`${resultLabel} ${result}`}>
      {facts}
    </FinishedStage>
  );
}
