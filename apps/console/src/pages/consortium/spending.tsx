// What a consortium's officers may still spend, and where they spent more.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Badge, Card, Facts, Meter, Table, type CardProps } from '../../components';
import { isAboveZero } from '../../parts/money/amounts';
import { lastMomentBefore } from '../../texts/moments';
import { useVisit } from '../../visit';

export const spendingFields = graphql(`
  fragment SpendingFields on ConsortiumSpending {
    budget {
      endsAt
      amount {
        amount
        currency
      }
      spent {
        amount
        currency
      }
      left {
        amount
        currency
      }
    }
    officersLimit {
      amount
      currency
    }
    excesses {
      reason
      spentAt
      status
      amount {
        amount
        currency
      }
    }
  }
`);

interface SpendingProps {
  readonly of: ResultOf<typeof spendingFields>;
}

export function Spending({ of: { budget, officersLimit }, action }: SpendingProps & Pick<CardProps, 'action'>) {
  const { t, format } = useVisit();
  const limitTextValues = { hasLimit: String(isAboveZero(officersLimit)), amount: format.money(officersLimit) };
  return (
    <Card title={t('consortium.spending.title')} action={action}>
      {budget && (
        <>
          <Facts
            of={[
              [
                t('consortium.spending.budget', { day: format.dayAndYear(lastMomentBefore(budget.endsAt)) }),
                budget.amount,
              ],
              [t('consortium.spending.spent'), budget.spent],
            ]}
            total={[t('consortium.spending.left'), budget.left]}
          />
          <Meter value={budget.spent} of={budget.amount} />
        </>
      )}
      <p>{t(budget ? 'consortium.spending.afterBudget' : 'consortium.spending.noBudget', limitTextValues)}</p>
    </Card>
  );
}

const tones = { WAITING: 'wait', ON_AGENDA: 'wait', APPROVED: 'good', NOT_APPROVED: 'bad' } as const;

/** Lists the expenses above the officers' limit, and whether a meeting has approved them. */
export function Excesses({ of: spending }: SpendingProps) {
  const { t, format } = useVisit();
  return (
    <Table
      id="excesses"
      title={t('consortium.excess.title')}
      note={t('consortium.excess.help')}
      outcome={
        spending.excesses.every(({ status }) => status === 'APPROVED') && t('consortium.excess.statuses.APPROVED')
      }
      rows={spending.excesses}
      pageSize={10}
      empty={false}
      columns={{
        expense: { label: t('money.own.purpose'), value: 'reason', note: ({ spentAt }) => format.dayAndYear(spentAt) },
        amount: { label: t('change.field.aboveLimit'), value: 'amount', place: 'key' },
        status: {
          label: t('common.status'),
          cell: ({ status }) => <Badge tone={tones[status]}>{t(`consortium.excess.statuses.${status}`)}</Badge>,
        },
      }}
    />
  );
}
