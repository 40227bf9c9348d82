// What officers and members have to do in order rounds.
import {
  AnswerNewPrices,
  AnswerRoundTaking,
  linesAwaitingYes,
  orderRound,
  SetBasket,
  standingPapers,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { flatMapAsync } from 'es-toolkit';
import { idsOf } from '@jointly/kernel';
import { hasRoleOrOfficeAnywhere, reachOfOffices } from '../../core/rights/offices';
import type { Viewer } from '../../core/rights/viewer';
import { actionsOn } from '../joint-actions/actions-on';
import type { CommandTarget } from '../joint-actions/kind';
import { askToAnswer, searchLimit, type FindTasks } from '../joint-actions/tasks';
import { handOutsToConfirm } from './confirmation.fields';
import { figuresToAccept } from './figures.fields';
import { nextStep } from './next-step.fields';
import { loadAgreement, loadRound } from './reading';
import { wholeList } from '@jointly/read-models';

export const roundCommands: CommandTarget = {
  aggregate: orderRound,
  id: 'roundId',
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

/** The next steps that are the viewer's. A step is theirs also if they have to correct something before it. */
export const findRoundSteps: FindTasks = async ({ viewer, models }) => {
  if (!(await hasRoleOrOfficeAnywhere(viewer, models))) return [];
  const isInReach = await reachOfOffices(viewer, models);
  const { entries } = await models.orderRounds.rounds(wholeList, { work: 'WAITS' });
  return flatMapAsync(entries, async ({ id }) => {
    if (!isInReach(id)) return [];
    const { command, dueAt = null } = (await nextStep.answer(viewer, { id }, models)) ?? {};
    if (!command) return [];
    const preparation = command === 'billRound' ? await findStepBeforeBilling(id, viewer, models) : undefined;
    if (preparation) return [{ command: preparation, dueAt, subjectId: id }];
    const [action] = await actionsOn(roundCommands, { roundId: id }, viewer, models, [command]);
    return action && action.refusal?.remedy !== 'ASK_SOMEBODY' ? [{ command, dueAt, subjectId: id }] : [];
  });
};

/** A coordinator decides whether a round that still takes baskets gets the prices that were approved since. */
export const findNewerPrices: FindTasks = async ({ viewer, models }) => {
  if (!(await hasRoleOrOfficeAnywhere(viewer, models))) return [];
  const { entries } = await models.orderRounds.rounds(wholeList, { phase: 'OPEN' });
  return flatMapAsync(entries, async ({ id, agreementId, version, closesAt }) => {
    const { approved } = await loadAgreement(agreementId, models);
    if (!approved || approved.version <= version) return [];
    const [action] = await actionsOn(roundCommands, { roundId: id }, viewer, models, ['takeNewerPrices']);
    return action && !action.refusal ? [{ command: 'takeNewerPrices', dueAt: closesAt, subjectId: id }] : [];
  });
};

/** The goods that the viewer's enterprises are asked to confirm. */
export const findTakingsToConfirm: FindTasks = ({ own, models }) =>
  flatMapAsync(own, async (enterpriseId) => {
    const { entries } = await models.orderRounds.memberAskedTakings(enterpriseId, { first: searchLimit });
    return flatMapAsync(entries, async ({ roundId }) => {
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

/** A member can answer until the order, which may be placed from the deadline on. */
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

/** Any member may order. Only those of the round's cluster are asked to. */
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
