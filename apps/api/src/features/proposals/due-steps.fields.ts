// The field `dueSteps` lists what a joint action waits for, and who can do it. A step is the name of a mutation. Two
// steps are special: `decide` means that a proposal waits for approval, and `enterPayments` means that the joint action
// has unpaid items.
import type { ReadModels } from '@jointly/installation';
import { mapAsync, uniq } from 'es-toolkit';
import { associationBook } from '@jointly/domain';
import { idsOf } from '@jointly/kernel';
import { accounts, type ItemDocument } from '@jointly/read-models';
import { nodesShownTo } from '../../core/entities/node.fields';
import { defineField } from '../../core/fields/define-field';
import { JointAction } from '../../core/graphql/types/interfaces';
import { Viewer } from '../../core/rights/viewer';
import { mayEnterOn } from '../accounts/kept-books';
import { loadUnentered } from '../accounts/to-enter';
import type { Listed } from '../joint-actions/kind';
import { readModelsOfKinds, stageOf } from '../joint-actions/kinds';
import { keepOwnSteps, listDueSteps } from '../joint-actions/next-step';
import { toDoShape } from '../joint-actions/to-do.queries';
import { actionProposals } from './proposal.fields';
import { whoMayDecide } from './who-may-decide.fields';

/** The most officers that are checked. The rules are run for each of them, and a large association has many. */
const maxOfficers = 50;
/** The most open items on which an officer's right to enter payments is tried. */
const maxItems = 3;

/** Whether the person is asked to enter the payment for one of these items. */
async function isAskedToEnterPayments(person: Viewer, items: readonly ItemDocument[], models: ReadModels) {
  const [firstItem] = items;
  if (!firstItem) return false;
  const mayEnter = await mapAsync(items, ({ partyId, bookId }) => mayEnterOn(partyId, bookId, person, models));
  if (!mayEnter.includes(true)) return false;
  // The association's officers may stand in for a consortium's, but only those who keep its book are asked.
  return mayEnterOn(associationBook, firstItem.bookId, person, models);
}

export const dueSteps = defineField(JointAction, 'dueSteps', {
  description:
    'What is due here, the most urgent first. The `persons` of a step can take it now; without any, it waits for members or for a role that nobody has. While members are still answering, they get only the approvals that they may see.',
  type: [toDoShape],
  cost: 1_000,
  waitsFor: [...whoMayDecide.waitsFor, accounts, readModelsOfKinds()],
  async answer(viewer, { id }, models) {
    const [action] = (await nodesShownTo(viewer, [id], models)) as [Listed];
    const { officers, seesTotals } = await viewer.withRightsIn(id);
    // While members are still answering, only viewers who see totals get the steps. Otherwise a member could change its
    // answer until a step becomes due, and so learn what the others have answered.
    const seesSteps = seesTotals || stageOf(action) !== 'GATHERING';
    const steps = seesSteps ? await listDueSteps(action, models) : [];
    // These are the unpaid items, except those whose payment is entered already and waits for approval. Money has to be
    // received before it is paid out, so the items that are owed to the association come first.
    const unpaidItems = await loadUnentered({ actionId: id }, models);
    const receivableItems = unpaidItems.filter(({ inFavourOf }) => inFavourOf === 'ASSOCIATION');
    const itemsToPayNext = receivableItems.length > 0 ? receivableItems : unpaidItems;
    const sampleItems = itemsToPayNext.slice(0, maxItems);

    const officersWithSteps = await mapAsync(uniq(officers).slice(0, maxOfficers), async (personId) => {
      const officer = await Viewer.of(personId, models);
      const ownSteps = await keepOwnSteps(steps, id, officer, models);
      const entersPayments = await isAskedToEnterPayments(officer, sampleItems, models);
      return { personId, ownSteps: entersPayments ? [...ownSteps, 'enterPayments'] : ownSteps };
    });
    const [proposal] = await actionProposals.answer(viewer, { id }, models);
    const deciders = proposal ? idsOf(await whoMayDecide.answer(viewer, proposal, models)) : [];
    const findPeople = (command: string) => {
      if (command === 'decide' && proposal) return deciders;
      return officersWithSteps.filter(({ ownSteps }) => ownSteps.includes(command)).map(({ personId }) => personId);
    };

    // A proposal of the kind GAIN blocks no other step. So it counts as due only if somebody can decide on it.
    const awaitsApproval = proposal !== undefined && (proposal.kind !== 'GAIN' || deciders.length > 0);
    const dueCommands = uniq(awaitsApproval ? ['decide', ...steps] : steps);
    return dueCommands.map((command) => ({
      command,
      subjectId: id,
      isPayout: command === 'enterPayments' && receivableItems.length === 0,
      bookId: sampleItems[0]?.bookId,
      personIds: findPeople(command),
    }));
  },
});
