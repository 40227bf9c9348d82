// Two kinds of "figure" need a second officer before members are billed: a price that is not on the approved list, and
// members taking more of an article than arrived. The officer accepts them with the billing, or before it.
import { accept, described, ifSet, lookUpFurther, type Command, type Refusal } from '@jointly/kernel';
import { isNotClusterAgent, requiresRole } from '../../../authority';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { idSchema, nonEmptyListSchema } from '../../../framework/schemas';
import { enterpriseStream } from '../../../framework/streams';
import { everMandated, type EnterpriseState } from '../../../party-states/enterprise/state';
import { isNotBusy, isReceived, roundCommand, type RoundLookups, type RoundRule } from '../commands/round-command';
import type { RoundEvent } from '../events';
import { refusal } from '../refusals';
import type { Round } from '../state';
import { getRoundArticles } from './articles';
import { figuresToAccept, mayAccept, staysOpen, type RoundFigure } from './figures';

export const mostFiguresAtOnce = 100;

type Accepting = { readonly accepts?: readonly string[] };

const listOpenFigures = (round: Round, known: RoundLookups) => figuresToAccept(round, getRoundArticles(round, known));

function unacceptedRefusal({ kind, article: { code, name, unit }, taken, received = '0' }: RoundFigure): Refusal {
  const quantities = { taken: { value: taken, unit }, received: { value: received, unit } };
  return kind === 'PRICE'
    ? refusal('PRICE_NOT_ACCEPTED', { name })
    : refusal('MORE_THAN_RECEIVED', { code, name, ...quantities });
}

/** A rule of the billing: each figure must have been accepted already, or be named in the command's `accepts`. */
export const acceptsAllFigures: RoundRule<Accepting> = (round, { actor, data }, known) => {
  const { accepts } = data;
  return findFirstRefusal(listOpenFigures(round, known), (figure) => {
    if (!accepts) return unacceptedRefusal(figure);
    if (!accepts.includes(figure.key)) return refusal('FIGURES_CHANGED');
    const needsAnotherPerson = staysOpen(figure, actor);
    return needsAnotherPerson ? refusal('SAME_PERSON') : undefined;
  });
};

/** The event `RoundFigureAccepted` can list at most this many enterprises in `ownFirmIds`. */
const mostListedEnterprises = 20;

/**
 * Finds the members that get goods at this price, and for which one of its recorders acts or has acted. The event names
 * them, since an officer may have favoured their own enterprise.
 */
function findEnterprisesOfRecorders(round: Round, figure: RoundFigure, { association }: Command, known: RoundLookups) {
  const extra = round.extras?.get(figure.article.code);
  if (!extra || figure.kind !== 'PRICE') return [];
  const streams = new Map(figure.takers.map(({ enterpriseId: id }) => [id, enterpriseStream(association, id)]));
  const enterprises = lookUpFurther<EnterpriseState>(known, Object.fromEntries(streams));
  const officers = [extra.recordedBy, ...figure.recorders];
  const isOfRecorder = (enterprise: EnterpriseState = { status: 'ABSENT' }) =>
    officers.some((officer) => everMandated(enterprise, officer));
  return [...streams.keys()].filter((id) => isOfRecorder(enterprises[id]?.state)).slice(0, mostListedEnterprises);
}

/**
 * Builds an event for each open figure that the command accepts.
 * @throws LookupsMissing if the members' enterprises are not loaded yet. The executor loads them and decides again.
 */
export const acceptanceEvents = (round: Round, command: Command<Accepting>, known: RoundLookups): RoundEvent[] =>
  listOpenFigures(round, known)
    .filter(({ key }) => command.data.accepts?.includes(key))
    .map((figure) => {
      const { kind, key, article, quantity, amount, listPrice } = figure;
      const goods = { article: article.code, name: article.name, unit: article.unit, ...ifSet({ listPrice }) };
      const people = {
        acceptedById: command.actor,
        ownFirmIds: findEnterprisesOfRecorders(round, figure, command, known),
      };
      return {
        type: 'RoundFigureAccepted',
        data: { roundId: round.roundId, kind, key, ...goods, quantity, amount, ...people },
      };
    });

const mayAcceptNamedFigures: RoundRule<Required<Accepting>> = (round, { actor, data }, known) =>
  findFirstRefusal(data.accepts, (key) => {
    const figure = listOpenFigures(round, known).find((openFigure) => openFigure.key === key);
    if (!figure) return refusal('FIGURES_CHANGED');
    return mayAccept(figure, actor) ? undefined : refusal('SAME_PERSON');
  });

export const AcceptRoundFigures = roundCommand({
  type: 'AcceptRoundFigures',
  description:
    'An officer accepts prices and differences that another person recorded, so that this person can bill them. A treasurer who recorded none of them accepts them with `billRound` instead. It takes two people.',
  fields: {
    accepts: described(nonEmptyListSchema(idSchema, mostFiguresAtOnce), 'The `key` of each of the `figuresToAccept`.'),
  },
  allowed: [requiresRole('COORDINATOR', 'INSPECTOR', 'TREASURER'), isNotClusterAgent],
  rules: [isReceived, isNotBusy, mayAcceptNamedFigures],
  decide: (command, round, known) => accept(...acceptanceEvents(round, command, known)),
});
