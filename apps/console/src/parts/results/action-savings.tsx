import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Stat } from '../../components';
import { useVisit, type Visit } from '../../visit';
import { isZero, negate } from '../money/amounts';
import { calculateKept } from './associations-part';

export const actionSavingFields = graphql(`
  fragment ActionSavingFields on ResultRow {
    membersSaved {
      amount
      currency
    }
    borneByAssociation {
      amount
      currency
    }
    uncounted {
      amount
      currency
    }
    softSaved {
      amount
      currency
    }
  }
`);

export type ActionSaving = ResultOf<typeof actionSavingFields> | null | undefined;

interface Props {
  readonly of: ActionSaving;
  readonly label: string;
  readonly href?: string | undefined;
}

/** Lists a joint action's proven savings, its estimated savings, and what the association kept or bore, unless 0. */
export function savingFigures({ t }: Visit, { of: saving, ...stat }: Props) {
  if (!saving) return [];
  return [
    { ...stat, value: saving.membersSaved, isSaved: true },
    { label: t('results.estimated'), value: saving.softSaved, note: t('results.estimatedHelp') },
    { label: t('results.gainOrLoss'), value: calculateKept(saving) },
    { label: t('results.uncounted'), value: negate(saving.uncounted) },
  ].filter(({ value }) => !isZero(value));
}

/** Shows these figures as children of `Stats`. */
export const ActionSavings = (props: Props) => (
  <>
    {savingFigures(useVisit(), props).map((figure) => (
      <Stat {...figure} />
    ))}
  </>
);
