// Officers with an interest in a supplier take no part in choosing it.
import type { PersonId } from '@jointly/kernel';
import { requiresRole } from '../authority';
import { secondPersonRefusal } from '../framework/approval';
import { noSuch, refusal } from '../framework/refusals';
import type { ActionRule } from '../joint-action/commands-on';

interface WithConflicts {
  /** The officers who have stated a conflict of interest. */
  readonly conflicts: readonly PersonId[];
}

export const officersWhoChoose = requiresRole('COORDINATOR', 'AWARD_COMMITTEE', 'CDA');

export const hasNoConflict: ActionRule<WithConflicts, unknown> = ({ conflicts }, { actor }) =>
  conflicts.includes(actor) ? refusal('CONFLICT_OF_INTEREST') : undefined;

/** For the command that ends a conflict of interest: `personId` must have a conflict, and must not be the actor. */
export const isStatedByAnother: ActionRule<WithConflicts, { readonly personId: string }> = (
  { conflicts },
  { actor, data },
) => {
  const person = conflicts.find((conflict) => conflict === data.personId);
  return secondPersonRefusal(actor, person ? { by: person } : noSuch('conflict of interest', 'personId'));
};
