// People bring all joint actions of a play to an end, and settle all bills. Laws 5 and 17 look at what is left then.
import { allProposals, lookUp } from '@jointly/domain';
import { partId } from '@jointly/kernel';
import { proposalOn, ProposalQueries, proposals, wholeList } from '@jointly/read-models';
import { listDebts } from '../books';
import { Dice } from '../dice';
import { withReadModels } from '../figures';
import { advance } from '../moves/course';
import { attempt, type Play } from '../play';
import { purchaseEnding, roundEnding } from './buying';
import { consortiumEnding } from './consortium';
import { payDebts, type Ending } from './ending';
import { campaignEnding, machineEnding } from './funded';
import { recordEnding } from './record';
import { saleEnding } from './sale';

/** A consortium comes last, since its book holds other joint actions. */
export const allEndings = [
  purchaseEnding,
  roundEnding,
  saleEnding,
  machineEnding,
  campaignEnding,
  recordEnding,
  consortiumEnding,
];

/** The days that pass after each attempt. Together, they are longer than any deadline that the moves set. */
const pauses = [0, 0, 1, 35, 35, 100, 1, 1];

/** Lists the joint actions that are not over. `rest` says what is still going on. */
function listUnfinished(play: Play, endings: readonly Ending[]) {
  const unfinished = [];
  for (const ending of endings)
    for (const stream of play.world.streams) {
      if (!stream.startsWith(`${ending.course.kind}-`)) continue;
      const actionId = stream.slice(stream.indexOf('.') + 1);
      const rest = ending.findUnfinished(play, actionId);
      if (rest) unfinished.push({ ending, actionId, rest });
    }
  return unfinished;
}

/** Describes each unfinished joint action and each open debt. */
const listLeftOver = (play: Play, endings: readonly Ending[]): string[] => [
  ...listUnfinished(play, endings).map(({ actionId, rest }) => `${actionId} can’t be ended: ${rest}.`),
  ...listDebts(play.world).map(({ whose, itemId }) => `${itemId} of ${whose.party.id} can’t be settled.`),
];

/** Some joint actions first go on as planned. The others are called off where they stand, if that is still possible. */
function goOn(play: Play, choices: Dice, endings: readonly Ending[]): void {
  decideOnWaiting(play, choices);
  for (const { ending, actionId } of listUnfinished(play, endings))
    if (choices.oneIn(2)) advance(play, ending.course, actionId);
}

function decideOnWaiting(play: Play, choices: Dice): void {
  const [preferred, fallback] = choices.pick([
    ['approve', 'reject'],
    ['reject', 'approve'],
  ]);
  for (const proposal of play.waiting.splice(0)) if (!play.decide(proposal, preferred)) play.decide(proposal, fallback);
}

/** Tries several times to pay all debts and to end all joint actions, and lets days pass in between. */
function finish(play: Play, choices: Dice, endings: readonly Ending[]): void {
  for (const dayCount of pauses) {
    if (listLeftOver(play, endings).length === 0) return;
    play.refusals.clear();
    payDebts(play);
    for (const { ending, actionId } of listUnfinished(play, endings)) {
      attempt(() => ending.callOff(play, actionId));
      if (ending.findUnfinished(play, actionId)) attempt(() => ending.proceed(play, actionId));
    }
    decideOnWaiting(play, choices);
    play.wait(dayCount);
  }
}

/**
 * Decides on all proposals that the read model still lists as waiting.
 * @returns a sentence for each proposal on which nobody can decide
 */
async function decideOnListed(play: Play): Promise<string[]> {
  const { entries } = await withReadModels(play.world, [proposals], (open) =>
    new ProposalQueries(open(proposals)).open(wholeList),
  );
  const opened = play.world.log.flatMap((event) => {
    const proposal = lookUp(allProposals.opened, event);
    // What is proposed again is listed under another id.
    return proposal ? { proposal, ids: [proposalOn(proposal.id), partId('proposal', proposal.id, event.eventId)] } : [];
  });
  return entries.flatMap(({ id, kind }) => {
    const proposal = opened.findLast(({ ids }) => ids.includes(id))?.proposal;
    const isDecided = proposal && (play.decide(proposal, 'reject') || play.decide(proposal, 'approve'));
    return isDecided ? [] : `Nobody can decide on the ${kind} ${id}.`;
  });
}

/** Plays on in a copy. `stuck` describes what could not be ended, settled or decided. */
export async function finishEverything(play: Play, seed: number, endings = allEndings) {
  const choices = new Dice(seed);
  const finished = play.fork().step('people go on', (fork) => goOn(fork, choices, endings));
  finished.step('people finish everything', (fork) => finish(fork, choices, endings));
  const undecidable = await decideOnListed(finished);
  finished.step('people finish what these decisions held up', (fork) => finish(fork, choices, endings));
  return { finished, stuck: [...undecidable, ...listLeftOver(finished, endings)] };
}
