// A second officer accepts prices and differences, with the billing or before it.
import { accept, described, ifSet, lookUpFurther, type Command, type Refusal } from '@jointly/kernel';
import { isNotClusterAgent, requiresRole } from '../../../authority';
import { firstRefusalIn } from '../../../framework/first-refusal';
import { idSchema, nonEmptyListSchema } from '../../../framework/schemas';
import { enterpriseStream } from '../../../framework/streams';
import { everMandated, type EnterpriseState } from '../../../party-states/enterprise/state';
import { isNotBusy, isReceived, roundCommand, type RoundLookups, type RoundRule } from '../commands/round-command';
import type { RoundEvent } from '../events';
import { refusal } from '../refusals';
import type { Round } from '../state';
import { articlesIn } from './articles';
import { figuresToAccept, mayAccept, staysOpen, type RoundFigure } from './figures';

export const mostFiguresAtOnce = 100;

type Accepting = { readonly accepts?: readonly string[] };

const openFigures = (round: Round, known: RoundLookups) => figuresToAccept(round, articlesIn(round, known));

function unacceptedRefusal({ kind, article: { code, name, unit }, taken, received = '0' }: RoundFigure): Refusal {
  const quantities = { taken: { value: taken, unit }, received: { value: received, unit } };
  return kind === 'PRICE'
    ? refusal('PRICE_NOT_ACCEPTED', { name })
    : refusal('MORE_THAN_RECEIVED', { code, name, ...quantities });
}

/** Each figure is accepted by now, or with this billing. */
export const acceptsAllFigures: RoundRule<Accepting> = (round, { actor, data }, known) => {
  // For a form that is not filled in yet, reading a missing field of the data throws. The copy gives undefined.
  const { accepts } = { ...data };
  return firstRefusalIn(openFigures(round, known), (figure) => {
    if (!accepts?.includes(figure.key)) return accepts ? refusal('FIGURES_CHANGED') : unacceptedRefusal(figure);
    return staysOpen(figure, actor) ? refusal('SAME_PERSON') : undefined;
  });
};

function findOwnFirms(round: Round, figure: RoundFigure, { association }: Command, known: RoundLookups) {
  const extra = round.extras?.get(figure.article.code);
  if (!extra || figure.kind !== 'PRICE') return [];
  const streams = figure.takers.map(({ enterpriseId: id }) => [id, enterpriseStream(association, id)] as const);
  const firms = lookUpFurther<EnterpriseState>(known, Object.fromEntries(streams));
  const officers = [extra.recordedBy, ...figure.recorders];
  const isOwn = (firm: EnterpriseState = { status: 'ABSENT' }) =>
    officers.some((officer) => everMandated(firm, officer));
  return [...new Map(streams).keys()].filter((id) => isOwn(firms[id]?.state)).slice(0, 20);
}

/** @throws LookupsMissing */
export const acceptanceEvents = (round: Round, command: Command<Accepting>, known: RoundLookups): RoundEvent[] =>
  openFigures(round, known)
    .filter(({ key }) => command.data.accepts?.includes(key))
    .map((figure) => {
      const { kind, key, article, quantity, amount, listPrice } = figure;
      const goods = { article: article.code, name: article.name, unit: article.unit, ...ifSet({ listPrice }) };
      const people = {
        acceptedById: command.actor,
        ownFirmIds: findOwnFirms(round, figure, command, known),
      };
      return {
        type: 'RoundFigureAccepted',
        data: { roundId: round.roundId, kind, key, ...goods, quantity, amount, ...people },
      };
    });

const areOthersFigures: RoundRule<Required<Accepting>> = (round, { actor, data }, known) =>
  firstRefusalIn(data.accepts, (key) => {
    const figure = openFigures(round, known).find((one) => one.key === key);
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
  rules: [isReceived, isNotBusy, areOthersFigures],
  decide: (command, round, known) => accept(...acceptanceEvents(round, command, known)),
});
