import type { ResultOf } from 'gql.tada';
import type { Key } from '@jointly/languages';
import { graphql } from '../../api/graphql';
import { Card, Figure, Meter } from '../../components';
import { useVisit } from '../../visit';
import { isCompared, toComparison, type Saving } from '../results/calculation';
import { add, isAboveZero, isZero } from './amounts';

/** What something costs or brings alone and together. */
export const stageFields = graphql(`
  fragment StageFields on StageSaving {
    baselineCost {
      amount
      currency
    }
    jointCost {
      amount
      currency
    }
    saving {
      amount
      currency
    }
  }
`);

interface GainProps {
  readonly of: ResultOf<typeof stageFields> | null | undefined;
  readonly title: string;
  /** A text with the values `together` and `alone`. */
  readonly comparison: Key;
  readonly note?: string | undefined;
}

/** What a member gains or loses by acting together: it bought or sold at another price than alone. */
export function Gain({ of: stage, title, comparison, note }: GainProps) {
  const { t, format } = useVisit();
  if (!stage) return null;
  const { baselineCost: alone, jointCost: together, saving } = stage;
  // The meter shows the saving as a share of the larger amount, which is the lower amount plus the saving. In a
  // purchase the lower amount is the joint cost, and in a sale it is the income alone.
  const lowerAmount = Math.min(Number(alone.amount), Number(together.amount));
  const isLoss = isZero(alone) && isAboveZero(together) && !isAboveZero(saving);
  const comparisonText = t(isLoss ? 'results.paidWithoutReturn' : comparison, {
    together: format.exact(together),
    alone: format.exact(alone),
  });
  return (
    <Card title={title} action={<Figure value={saving} />}>
      {isAboveZero(saving) && <Meter value={saving} of={lowerAmount + Number(saving.amount)} tone="gold" isThick />}
      <small>
        {comparisonText} {note}
      </small>
    </Card>
  );
}

/**
 * Turns a row of results into the figures for `Gain`. The joint amount is what members really paid or earned, without
 * subsidies. Returns undefined until something was compared with a proven price.
 */
export function realisedGain(row: Saving | null | undefined): GainProps['of'] {
  if (!row || !isCompared(row)) return undefined;
  return { ...toComparison(row), jointCost: add(row.costTogether, row.incomeTogether) };
}
