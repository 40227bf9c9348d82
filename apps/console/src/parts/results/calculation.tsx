// Shows how a saving follows from what members would have paid or earned alone, and what they did together.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Card, Facts, Figure } from '../../components';
import { useVisit } from '../../visit';
import { add, isZero, negate, unlessZero } from '../money/amounts';

export const savingFields = graphql(`
  fragment SavingFields on ResultRow {
    membersSaved {
      amount
      currency
    }
    costAlone {
      amount
      currency
    }
    costTogether {
      amount
      currency
    }
    subsidy {
      amount
      currency
    }
    incomeAlone {
      amount
      currency
    }
    incomeTogether {
      amount
      currency
    }
    softSaved {
      amount
      currency
    }
  }
`);

export type Saving = ResultOf<typeof savingFields>;

const hasCosts = (row: Saving): boolean => !isZero(row.costAlone) || !isZero(row.costTogether);
export const hasIncome = (row: Saving): boolean => !isZero(row.incomeAlone) || !isZero(row.incomeTogether);

/** Whether anything was compared with a proven price, or was paid without anything in return. */
export const isCompared = (row: Saving): boolean => hasCosts(row) || hasIncome(row);

/**
 * Returns the amounts alone and together for one joint action: its costs or, for a sale, its income. Subsidies are
 * added to the joint cost, so that the two amounts differ by exactly the saving.
 */
export const toComparison = (row: Saving) => ({
  baselineCost: add(row.costAlone, row.incomeAlone),
  jointCost: add(row.costTogether, row.subsidy, row.incomeTogether),
  saving: row.membersSaved,
});

/** Signed amounts that add up to what members saved. */
export function Calculation({ of: row, label }: { readonly of: Saving; readonly label: string }) {
  const { t } = useVisit();
  return (
    <Facts
      of={[
        hasCosts(row) && [t('results.costAlone'), row.costAlone],
        hasCosts(row) && [t('results.costTogether'), negate(row.costTogether)],
        [t('results.subsidy'), unlessZero(negate(row.subsidy))],
        hasIncome(row) && [t('results.sale.together'), row.incomeTogether],
        hasIncome(row) && [t('results.sale.alone'), negate(row.incomeAlone)],
      ]}
      total={[label, row.membersSaved]}
    />
  );
}

/** The estimated saving has a card of its own, since it is no part of the calculation. */
export function EstimateCard({ of: { softSaved } }: { readonly of: Pick<Saving, 'softSaved'> }) {
  const { t } = useVisit();
  if (isZero(softSaved)) return null;
  return (
    <Card title={t('results.estimated')}>
      <Figure value={softSaved} />
      <small>{t('results.whyEstimated')}</small>
    </Card>
  );
}

/** Mentions the estimated savings, for which there is no proven price to compare with. */
export function Unproven({ of: { softSaved } }: { readonly of: Pick<Saving, 'softSaved'> }) {
  const { t, format } = useVisit();
  return isZero(softSaved) ? null : <small>{t('results.unproven', { amount: format.money(softSaved) })}</small>;
}
