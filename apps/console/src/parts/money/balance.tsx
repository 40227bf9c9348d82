// The balance of a book (set of accounts): its money, what it is owed, and what it owes. All pages use these figures.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Notice, Stat } from '../../components';
import type { Money } from '../../texts/formatter';
import { joinWithDots } from '../../texts/join';
import { useVisit, type Visit } from '../../visit';
import { isAboveZero, isBelowZero, isZero, withoutSign } from './amounts';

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
    toReceive {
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
    taxOwed {
      amount
      currency
    }
    toPay {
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

/** The three main figures of a book. Each has the amounts that it does not include, which are shown beside it. */
const separateAmountsByFigure = {
  money: [],
  receivables: ['notYetDue', 'settledNextYear'],
  payables: ['paidInAdvance', 'paidForNextYear', 'loans'],
} as const;
type Figure = keyof typeof separateAmountsByFigure;

const fieldsByFigure = { money: 'money', receivables: 'toReceive', payables: 'toPay' } as const;

/** Tax that is owed is a part of "To pay", and a refund that is due is a part of "To receive". */
export const includesTax = ({ taxOwed }: Summary, name: Figure): boolean =>
  !isZero(taxOwed) && name === (isAboveZero(taxOwed) ? 'payables' : 'receivables');

const listSeparateAmounts = ({ t, format }: Visit, summary: Summary, name: Figure) =>
  separateAmountsByFigure[name]
    .filter((figure) => !isZero(summary[figure]))
    .map((figure) => [t(`money.apart.${figure}`), format.money(summary[figure])] as const);

function listNotes(visit: Visit, summary: Summary, name: Figure) {
  const tax = [visit.t('money.tax.included'), visit.format.money(withoutSign(summary.taxOwed))] as const;
  return [...(includesTax(summary, name) ? [tax] : []), ...listSeparateAmounts(visit, summary, name)];
}

/** All figures with their labels. */
export const listFigures = (visit: Visit, summary: Summary) =>
  (Object.keys(separateAmountsByFigure) as Figure[]).flatMap((name) => [
    [visit.t(`report.books.${name}`), visit.format.money(summary[fieldsByFigure[name]])] as const,
    ...listNotes(visit, summary, name),
  ]);

export function BalanceStat({
  of: summary,
  name,
  href,
}: {
  readonly of: Summary;
  readonly name: Figure;
  readonly href?: string;
}) {
  const visit = useVisit();
  const { t } = visit;
  const notes = listNotes(visit, summary, name).map(([label, amount]) => t('money.apartLine', { label, amount }));
  return (
    <Stat
      label={t(`home.balance.${name}`)}
      value={summary[fieldsByFigure[name]]}
      href={href}
      note={joinWithDots(...notes)}
    />
  );
}

/** Says what to check if the money on hand is below zero. */
export function NegativeBalance({ of: money }: { readonly of: Money }) {
  const { t } = useVisit();
  if (!isBelowZero(money)) return null;
  return <Notice tone="bad">{t('money.negativeBalance', { form: t('opening.page') })}</Notice>;
}
