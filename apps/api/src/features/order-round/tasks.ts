// What officers and members have to do in order rounds.
import {
  AnswerNewPrices,
  AnswerRoundTaking,
  linesAwaitingYes,
  isInOrder,
  orderRound,
  SetBasket,
  standingPapers,
  type Round,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { flatMapAsync } from 'es-toolkit';
import { idsOf } from '@jointly/kernel';
import { hasRoleOrOfficeAnywhere, reachOfOffices } from '../../core/rights/offices';
import type { Viewer } from '../../core/rights/viewer';
import { actionsOn } from '../joint-actions/actions-on';
import type { CommandTarget, FurtherParts } from '../joint-actions/kind';
import { askToAnswer, isStillReminded, searchLimit, type FindTasks } from '../joint-actions/tasks';
import { handOutsToConfirm } from './confirmation.fields';
import { figuresToAccept } from './figures.fields';
import { nextStep } from './next-step.fields';
import { loadAgreement, loadRound } from './reading';
import { wholeList } from '@jointly/read-models';

/**
 * Describes the commands on a round, so that the API can check which of them a viewer could send. `parts` lists the ids
 * of the invoices and places that those commands can name.
 */
export const roundCommands: CommandTarget = {
  aggregate: orderRound,
  id: 'roundId',
  memberTraits: (round: Round) => (member) => [
    round.baskets.has(member),
    isInOrder(round.baskets.get(member)),
    Boolean(round.baskets.get(member)?.byPhone),
    round.handOuts.has(member),
    round.asked?.has(member),
  ],
  furtherParts: {
    placeId: ({ places }) => places?.map(({ placeId }) => placeId),
  } satisfies FurtherParts<Round>,
  parts: async (id, models) => {
    const { round } = await loadRound(id, models);
    const invoiceId = [...standingPapers(round).values()].map(({ owed }) => owed.invoiceId);
    // The same rules hold for every place, so one is enough.
    return { invoiceId, placeId: round.places?.slice(0, 1).map((place) => place.placeId) ?? [] };
  },
};

/** The mutation with which the viewer has to confirm or accept something before a treasurer can bill the round. */
async function findStepBeforeBilling(id: string, viewer: Viewer, models: ReadModels): Promise<string | undefined> {
  const viewerInRound = await viewer.within(id);
  const handOuts = await handOutsToConfirm.answer(viewerInRound, { id }, models);
  if (handOuts.some(({ personIds }) => personIds.includes(viewer.person))) return 'confirmRoundHandOuts';
  const figures = await figuresToAccept.answer(viewerInRound, { id }, models);
  return figures.some(({ personIds }) => personIds.includes(viewer.person)) ? 'acceptRoundFigures' : undefined;
}

/**
 * Finds the rounds whose next step the viewer has to take. A step that would be refused is still the viewer's task if
 * the viewer can remove the cause. It is not if the refusal says to ask somebody else.
 */
export const findRoundSteps: FindTasks = async ({ viewer, models }) => {
  if (!(await hasRoleOrOfficeAnywhere(viewer, models))) return [];
  const isInReach = await reachOfOffices(viewer, models);
  // `work: 'WAITS'` selects the rounds in which officers still have something to do.
  const { entries } = await models.orderRounds.rounds(wholeList, { work: 'WAITS' });
  return flatMapAsync(entries, async ({ id }) => {
    if (!isInReach(id)) return [];
    const { command, dueAt = null } = (await nextStep.answer(viewer, { id }, models)) ?? {};
    if (!command) return [];
    const commandBeforeBilling = command === 'billRound' ? await findStepBeforeBilling(id, viewer, models) : undefined;
    if (commandBeforeBilling) return [{ command: commandBeforeBilling, dueAt, subjectId: id }];
    const [action] = await actionsOn(roundCommands, { roundId: id }, viewer, models, [command]);
    if (!action) return [];
    const isForSomebodyElse = action.refusal?.remedy === 'ASK_SOMEBODY';
    return isForSomebodyElse ? [] : [{ command, dueAt, subjectId: id }];
  });
};

/**
 * Finds the open rounds whose agreement has newer approved prices. A coordinator decides whether a round takes them.
 */
export const findNewerPrices: FindTasks = async ({ viewer, models }) => {
  if (!(await hasRoleOrOfficeAnywhere(viewer, models))) return [];
  const { entries } = await models.orderRounds.rounds(wholeList, { phase: 'OPEN' });
  return flatMapAsync(entries, async ({ id, agreementId, version, closesAt }) => {
    const { approved } = await loadAgreement(agreementId, models);
    if (!approved || approved.version <= version) return [];
    const [action] = await actionsOn(roundCommands, { roundId: id }, viewer, models, ['takeNewerPrices']);
    const mayTakeThem = action !== undefined && !action.refusal;
    return mayTakeThem ? [{ command: 'takeNewerPrices', dueAt: closesAt, subjectId: id }] : [];
  });
};

/** Finds the tasks to confirm goods that an officer recorded as taken. `own` lists the viewer's enterprises. */
export const findTakingsToConfirm: FindTasks = ({ own, models }) =>
  flatMapAsync(own, async (enterpriseId) => {
    const { entries } = await models.orderRounds.memberAskedTakings(enterpriseId, { first: searchLimit });
    const recentTakings = entries.filter(({ at }) => isStillReminded(at, models));
    return flatMapAsync(recentTakings, async ({ roundId }) => {
      const { round } = await loadRound(roundId, models);
      const task = {
        definition: AnswerRoundTaking,
        input: { roundId, enterpriseId },
        subjectId: roundId,
        enterpriseId,
      };
      return round.asked?.has(enterpriseId) ? [task] : [];
    });
  });

/**
 * Finds the tasks to accept or decline new prices. A member can answer until the order is placed. That may happen at
 * any time after the round has closed, so the task has a deadline only while the round is open.
 */
export const findPricesToAnswer: FindTasks = async ({ own, models }) => {
  if (own.length === 0) return [];
  const { entries } = await models.orderRounds.rounds(wholeList, { phase: ['OPEN', 'CLOSED'] });
  return flatMapAsync(entries, async ({ id, phase, closesAt }) => {
    const answers = await models.orderRounds.roundAnswers(id, own);
    if (!answers.some(({ repriced }) => repriced)) return [];
    const { round } = await loadRound(id, models);
    const task = { definition: AnswerNewPrices, subjectId: id, dueAt: phase === 'OPEN' ? closesAt : null };
    return own
      .filter((member) => linesAwaitingYes(round.baskets.get(member)).length > 0)
      .map((enterpriseId) => ({ ...task, input: { roundId: id, enterpriseId }, enterpriseId }));
  });
};

/**
 * Finds the tasks to fill a basket. Any member may order, but only the members of the round's cluster get this task.
 */
export const findBasketsToFill: FindTasks = async ({ own, models }) => {
  if (own.length === 0) return [];
  const { entries } = await models.orderRounds.rounds(wholeList, { phase: 'OPEN' });
  const enterprises = entries.length > 0 ? await models.directory.enterprisesById(own) : [];
  return flatMapAsync(entries, async ({ id, clusterId, closesAt: dueAt }) => {
    const invitedIds = idsOf(enterprises.filter((enterprise) => enterprise.clusterId === clusterId));
    const answers = await models.orderRounds.roundAnswers(id, invitedIds);
    return askToAnswer(invitedIds, answers, { definition: SetBasket, input: { roundId: id }, subjectId: id, dueAt });
  });
};
