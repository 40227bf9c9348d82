import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Stat } from '../../components';
import { useVisit, type Visit } from '../../visit';
import { isZero } from '../money/amounts';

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

/** Lists a joint action's proven savings, its estimated savings, and the costs that the association bore, unless 0. */
export function savingFigures({ t }: Visit, { of: saving, ...stat }: Props) {
  if (!saving) return [];
  return [
    { ...stat, value: saving.membersSaved, isSaved: true },
    { label: t('results.estimated'), value: saving.softSaved, note: t('results.estimatedHelp') },
    { label: t('results.borne'), value: saving.borneByAssociation },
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
