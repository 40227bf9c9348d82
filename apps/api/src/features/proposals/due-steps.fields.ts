// What a joint action waits for, and for whom.
import { mapAsync, uniq } from 'es-toolkit';
import { associationBook } from '@jointly/domain';
import { idsOf } from '@jointly/kernel';
import { accounts } from '@jointly/read-models';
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

/** The rules are checked for each officer, and a large association has many. */
const maxOfficers = 50;
const maxItems = 3;

export const dueSteps = defineField(JointAction, 'dueSteps', {
  description:
    'What is due here, the most urgent first. The `persons` of a step can take it now; without any, it waits for members or for a role that nobody has. While members are still answering, they get only the approvals that they may see.',
  type: [toDoShape],
  cost: 1_000,
  waitsFor: [...whoMayDecide.waitsFor, accounts, readModelsOfKinds()],
  async answer(viewer, { id }, models) {
    const [action] = (await nodesShownTo(viewer, [id], models)) as [Listed];
    const { officers, seesTotals } = await viewer.withRightsIn(id);
    // A member could change its answer until a step becomes due, and so learn what the others have answered.
    const steps = seesTotals || stageOf(action) !== 'GATHERING' ? await listDueSteps(action, models) : [];
    // A payment that waits for approval is not asked for again. Money is received before it is paid out.
    const toEnter = await loadUnentered({ actionId: id }, models);
    const toReceive = toEnter.filter(({ inFavourOf }) => inFavourOf === 'ASSOCIATION');
    const open = (toReceive.length > 0 ? toReceive : toEnter).slice(0, maxItems);
    const people = await mapAsync(uniq(officers).slice(0, maxOfficers), async (personId) => {
      const person = await Viewer.of(personId, models);
      const own = await keepOwnSteps(steps, id, person, models);
      const mayEnter = await mapAsync(open, ({ partyId, bookId }) => mayEnterOn(partyId, bookId, person, models));
      // The association's officers may stand in for a consortium's, but only those who keep its book are asked.
      const keepsBook = mayEnter.includes(true) && (await mayEnterOn(associationBook, open[0]!.bookId, person, models));
      return { personId, own: keepsBook ? [...own, 'enterPayments'] : own };
    });
    const [proposal] = await actionProposals.answer(viewer, { id }, models);
    const deciders = proposal && idsOf(await whoMayDecide.answer(viewer, proposal, models));
    // The check of a gain holds nothing up, so it is due only if somebody can make it.
    const awaitsApproval = proposal?.kind === 'GAIN' ? deciders?.length : proposal;
    return uniq(awaitsApproval ? ['decide', ...steps] : steps).map((command) => ({
      command,
      subjectId: id,
      isPayout: command === 'enterPayments' && toReceive.length === 0,
      bookId: open[0]?.bookId,
      personIds:
        (command === 'decide' && deciders) ||
        people.flatMap(({ personId, own }) => (own.includes(command) ? personId : [])),
    }));
  },
});
