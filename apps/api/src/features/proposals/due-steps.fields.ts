// The field `dueSteps` lists what a joint action waits for, and who can do it. A step is the name of a mutation. Two
// steps are special: `decide` means that a proposal waits for approval, and `enterPayments` means that the joint action
// has unpaid items.
import { compact, mapAsync, uniq } from 'es-toolkit';
import { idsOf } from '@jointly/kernel';
import { accounts } from '@jointly/read-models';
import { nodesShownTo } from '../../core/entities/node.fields';
import { defineField } from '../../core/fields/define-field';
import { JointAction } from '../../core/graphql/types/interfaces';
import { Viewer } from '../../core/rights/viewer';
import type { Listed } from '../joint-actions/kind';
import { readModelsOfKinds, stageOf } from '../joint-actions/kinds';
import { keepOwnSteps, listDueSteps } from '../joint-actions/next-step';
import { toDoShape } from '../joint-actions/to-do.queries';
import { findPaymentStep } from './payment-step';
import { actionProposals } from './proposal.fields';
import { isStillAskedFor, whoMayDecide } from './who-may-decide.fields';

/** The most officers that are checked. The rules are run for each of them, and a large association has many. */
const maxOfficers = 50;

export const dueSteps = defineField(JointAction, 'dueSteps', {
  description:
    'What is due here, the most urgent first. The `persons` of a step can take it now; without any, it waits for members or for a role that nobody has. While members are still answering, they get only the approvals that they may see.',
  type: [toDoShape],
  cost: 300,
  waitsFor: [...whoMayDecide.waitsFor, accounts, readModelsOfKinds()],
  async answer(viewer, { id }, models) {
    const [action] = (await nodesShownTo(viewer, [id], models)) as [Listed];
    const { officers, seesTotals } = await viewer.withRightsIn(id);
    // While members are still answering, only viewers who see totals get the steps. Otherwise a member could change its
    // answer until a step becomes due, and so learn what the others have answered.
    const seesSteps = seesTotals || stageOf(action) !== 'GATHERING';
    const steps = seesSteps ? await listDueSteps(action, models) : [];
    const officerViewers = await mapAsync(uniq(officers).slice(0, maxOfficers), (person) => Viewer.of(person, models));
    const { isDue: hasPayments, ...paymentStep } = await findPaymentStep(id, officerViewers, viewer, models);
    const officersWithSteps = await mapAsync(officerViewers, async (officer) => ({
      personId: officer.person,
      ownSteps: await keepOwnSteps(steps, id, officer, models),
    }));
    const waiting = await actionProposals.answer(viewer, { id }, models);
    const proposals = waiting.filter((proposal) => isStillAskedFor(proposal, models));
    const proposal = proposals.find(({ kind }) => kind !== 'GAIN') ?? proposals[0];
    const deciders = proposal ? idsOf(await whoMayDecide.answer(viewer, proposal, models)) : [];
    const findPeople = (command: string) => {
      if (command === 'decide' && proposal) return deciders;
      return officersWithSteps.filter(({ ownSteps }) => ownSteps.includes(command)).map(({ personId }) => personId);
    };

    // A proposal of the kind GAIN blocks no other step. So it counts as due only if somebody can decide on it.
    const awaitsApproval = proposal !== undefined && (proposal.kind !== 'GAIN' || deciders.length > 0);
    const dueCommands = uniq(compact([awaitsApproval && 'decide', ...steps, hasPayments && 'enterPayments']));
    return dueCommands.map((command) => {
      const step = { command, subjectId: id, bookId: paymentStep.bookId };
      if (command === 'enterPayments') return { ...step, ...paymentStep };
      return { ...step, isPayout: false, personIds: findPeople(command) };
    });
  },
});
