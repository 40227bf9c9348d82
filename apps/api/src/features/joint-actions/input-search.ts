// Searches for ids with which a command would be accepted, such as those of a booking and its member.
import type { AnyCommandDefinition, Refusal } from '@jointly/kernel';
import { listMissingIds } from './actions-on';
import type { Ids } from './kind';

/** The search gives up after so many inputs, so that its time does not grow with the joint action. */
const maxTrials = 300;

/** These refusals are about the sender, so it is no use trying further members. */
const refusalsOfSender = ['NOT_PERMITTED', 'NO_MANDATE'];

interface Search {
  readonly definition: AnyCommandDefinition;
  /** Lists the ways to fill in a field. One way may fill in several fields. */
  readonly listChoices: (field: string) => Promise<readonly Ids[]>;
  readonly findRefusal: (input: Ids) => Promise<Refusal | undefined>;
}

/**
 * Fills in the missing ids one by one. An input that is refused while it is incomplete is not completed, so a command
 * that does not fit the sender or the stage mostly takes one trial.
 */
export function hasAcceptedInput({ definition, listChoices, findRefusal }: Search, given: Ids): Promise<boolean> {
  let trialsLeft = maxTrials;
  const canBeCompleted = async (input: Ids): Promise<boolean> => {
    trialsLeft--;
    const refusal = await findRefusal(input);
    const isMemberSearched = input['enterpriseId'] !== given['enterpriseId'];
    if (refusal && isMemberSearched && refusalsOfSender.includes(refusal.code)) trialsLeft = 0;
    if (refusal) return false;
    // The member comes last, since a part may bring its own.
    const missingIds = listMissingIds(definition, input);
    const field = missingIds.find((name) => name !== 'enterpriseId') ?? missingIds[0];
    if (field === undefined) return true;
    for (const choice of await listChoices(field)) {
      if (trialsLeft <= 0) break;
      if (await canBeCompleted({ ...choice, ...input })) return true;
    }
    return false;
  };
  return canBeCompleted(given);
}
