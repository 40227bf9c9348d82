// Where a book stands, in the same figures on every page.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Notice, Stat } from '../../components';
import type { Money } from '../../texts/formatter';
import { joinWithDots } from '../../texts/join';
import { useVisit, type Visit } from '../../visit';
import { isZero } from './amounts';

export const balanceFields = graphql(`
  fragment BalanceFields on BookSummary {
    money {
      amount
      currency
    }
    receivables {
      amount
      currency
    }
    notYetDue {
      amount
      currency
    }
    settledNextYear {
      amount
      currency
    }
    payables {
      amount
      currency
    }
    paidInAdvance {
      amount
      currency
    }
    paidForNextYear {
      amount
      currency
    }
    loans {
      amount
      currency
    }
  }
`);

type Summary = ResultOf<typeof balanceFields>;

/** Each main figure is the sum of its list. What is not in that sum is named beside it. */
const apartFrom = {
  money: [],
  receivables: ['notYetDue', 'settledNextYear'],
  payables: ['paidInAdvance', 'paidForNextYear', 'loans'],
} as const;
type Figure = keyof typeof apartFrom;

const listApart = ({ t, format }: Visit, of: Summary, name: Figure) =>
  apartFrom[name]
    .filter((one) => !isZero(of[one]))
    .map((one) => [t(`money.apart.${one}`), format.money(of[one])] as const);

/** All figures with their labels. */
export const listFigures = (visit: Visit, of: Summary) =>
  (Object.keys(apartFrom) as Figure[]).flatMap((name) => [
    [visit.t(`report.books.${name}`), visit.format.money(of[name])] as const,
    ...listApart(visit, of, name),
  ]);

export function BalanceStat({
  of,
  name,
  href,
}: {
  readonly of: Summary;
  readonly name: Figure;
  readonly href?: string;
}) {
  const visit = useVisit();
  const { t } = visit;
  const notes = listApart(visit, of, name).map(([label, amount]) => t('money.apartLine', { label, amount }));
  return <Stat label={t(`home.balance.${name}`)} value={of[name]} href={href} note={joinWithDots(...notes)} />;
}

/** Says what to check if the money on hand is below zero. */
export function NegativeBalance({ of }: { readonly of: Money }) {
  const { t } = useVisit();
  if (Number(of.amount) >= 0) return null;
  return <Notice tone="bad">{t('money.negativeBalance', { form: t('opening.page') })}</Notice>;
}
