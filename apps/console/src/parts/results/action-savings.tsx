import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Stat } from '../../components';
import { useVisit } from '../../visit';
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

/** For `Stats`: what one joint action saved, and what the association bore of it. */
export function ActionSavings({ of, ...stat }: Props) {
  const { t } = useVisit();
  if (!of) return null;
  const { membersSaved, softSaved, borneByAssociation } = of;
  return (
    <>
      {!isZero(membersSaved) && <Stat {...stat} value={membersSaved} isSaved />}
      {!isZero(softSaved) && (
        <Stat label={t('results.estimated')} value={softSaved} note={t('results.estimatedHelp')} />
      )}
      {!isZero(borneByAssociation) && <Stat label={t('results.borne')} value={borneByAssociation} />}
    </>
  );
}
