// The figures of one joint action's saving. If members saved 200 (`membersSaved`) and the association bore costs of 30,
// the proven saving (`saved`) is 170. `softSaved` is an estimate, which is shown apart.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Stat } from '../../components';
import { useVisit, type Visit } from '../../visit';
import { isZero } from '../money/amounts';
import { listAssociationLines } from './associations-part';
import { isOnlyEstimated } from './estimate';

export const actionSavingFields = graphql(`
  fragment ActionSavingFields on ResultRow {
    saved {
      amount
      currency
    }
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
  /** Set if the label names the whole saving, with the association's part. Otherwise it names the members' saving. */
  readonly isTotal?: boolean;
  readonly href?: string | undefined;
}

/** Without any proven saving, the association's lines only cancel each other out. */
const listOwnLines = (t: Visit['t'], saving: NonNullable<ActionSaving>) =>
  isOnlyEstimated(saving) ? [] : listAssociationLines(t, saving);

/** Lists what the proven saving consists of, if the association has a part in it. */
export function listSavingParts({ t }: Visit, saving: NonNullable<ActionSaving>) {
  const associationLines = listOwnLines(t, saving);
  if (associationLines.length === 0) return [];
  return [[t('saving.membersSaved'), saving.membersSaved] as const, ...associationLines];
}

/** Lists a joint action's proven savings, its estimated savings, and what the association kept or bore, unless 0. */
export function savingFigures(visit: Visit, { of: saving, isTotal, ...stat }: Props) {
  if (!saving) return [];
  const { t } = visit;
  const parts = isTotal ? listSavingParts(visit, saving) : listOwnLines(t, saving);
  return [
    { ...stat, value: isTotal ? saving.saved : saving.membersSaved, isSaved: true },
    { label: t('results.estimated'), value: saving.softSaved, note: t('results.estimatedHelp') },
    ...parts.map(([label, value]) => ({ label, value })),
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
