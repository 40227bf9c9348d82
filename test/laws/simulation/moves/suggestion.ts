// A member asks who else needs something, the others answer, and an officer opens the joint action.
import * as domain from '@jointly/domain';
import { kg } from '@jointly/domain/testing';
import type { AnyCommandDefinition } from '@jointly/kernel';
import { listEvents } from '../deeds/records';
import type { Dice } from '../dice';
import { members } from '../founding';
import type { Play, Send } from '../play';
import { campaign } from './campaign';
import { advance, type Course, type Moves } from './course';
import { machine } from './machine';
import { purchase } from './purchase';
import { buyAtKnownPrice } from './purchase-known-price';
import { sale } from './sale';

const kinds = ['PURCHASE', 'SALE', 'MACHINE', 'FAIR'] as const;
type Kind = (typeof kinds)[number];

/** Lists the suggestions, also closed and expired ones, the latest first. */
const listSuggestions = ({ world }: Play) =>
  listEvents(world, 'JointActionSuggested')
    .map(({ data }) => data)
    .reverse();

function suggest(play: Play, dice: Dice, kind: Kind = dice.pick(kinds)): void {
  const quantity = kind !== 'FAIR' && { quantity: kg(dice.typed(50)) };
  play.member(domain.SuggestJointAction, { enterpriseId: dice.pick(members), kind, text: 'Seed', ...quantity });
}

function reachSuggestion(play: Play) {
  if (listSuggestions(play).length === 0) suggest(play, play.dice);
  const { suggestionId, enterpriseId } = play.dice.pick(listSuggestions(play));
  return { suggestionId, enterpriseId };
}

function answer(play: Play): string {
  const { suggestionId } = reachSuggestion(play);
  for (const enterpriseId of play.dice.most(members))
    play.member(domain.AnswerSuggestion, { suggestionId, enterpriseId, quantity: String(play.dice.typed(30)) });
  return suggestionId;
}

const start = (course: Course) => (play: Play) =>
  advance(play, course, course.open(play), play.dice.pick([0, 2, course.stages.length]));

const openings: readonly (readonly [Kind, AnyCommandDefinition, (play: Play) => unknown])[] = [
  ['PURCHASE', domain.OpenBulkPurchase, start(purchase)],
  ['PURCHASE', domain.BuyAtKnownPrice, buyAtKnownPrice],
  ['SALE', domain.OpenJointSale, start(sale)],
  ['MACHINE', domain.RegisterAsset, start(machine)],
  ['FAIR', domain.OpenCampaign, start(campaign)],
];

/** If the suggestion can't be opened, the officer opens the same joint action without it. Law 15 compares the two. */
function open(play: Play): void {
  const [kind, command, act] = play.dice.pick(openings);
  const findId = () => listSuggestions(play).find((suggestion) => suggestion.kind === kind)?.suggestionId;
  if (!findId()) suggest(play, play.dice.aside(), kind);
  const suggestionId = findId();
  const instead = (data: unknown, send: Send) => {
    const linked = { ...(data as object), suggestionId };
    const fits = suggestionId && !play.fork().officer(command, linked).refusal;
    return send(fits ? linked : data, 'plainly');
  };
  play.interception = { type: command.type, instead };
  act(play);
}

export const suggestionMoves: Moves = {
  'members answer': answer,
  'a member withdraws its answer': (play) => {
    const suggestionId = answer(play);
    play.member(domain.AnswerSuggestion, { suggestionId, enterpriseId: play.dice.pick(members), quantity: '0' });
  },
  'an officer opens it': open,
  'an officer closes it': (play) => play.officer(domain.CloseSuggestion, reachSuggestion(play)),
  'a member asks who else needs something': (play) => suggest(play, play.dice),
  'its author closes it': (play) => play.member(domain.CloseSuggestion, reachSuggestion(play)),
};
