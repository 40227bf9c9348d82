// Law 5. From any state, the people who exist can end each joint action or call it off, and settle each bill.
import { allProposals, lookUp } from '@jointly/domain';
import { partId } from '@jointly/kernel';
import { proposalOn, ProposalQueries, proposals, wholeList } from '@jointly/read-models';
import { listDebts } from '../books';
import { Dice } from '../dice';
import { purchaseEnding, roundEnding } from '../endings/buying';
import { consortiumEnding } from '../endings/consortium';
import { campaignEnding, machineEnding } from '../endings/funded';
import { payDebts } from '../endings/ending';
import { recordEnding } from '../endings/record';
import { saleEnding } from '../endings/sale';
import { withReadModels } from '../figures';
import { advance } from '../moves/course';
import { attempt, type Play } from '../play';
import { Breach, type Law } from './law';

/** A consortium comes last, since its book holds other joint actions. */
const endings = [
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
function listUnfinished(play: Play) {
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
const listLeftOver = (play: Play): string[] => [
  ...listUnfinished(play).map(({ actionId, rest }) => `${actionId} can’t be ended: ${rest}.`),
  ...listDebts(play.world).map(({ whose, itemId }) => `${itemId} of ${whose.party.id} can’t be settled.`),
];

/** Some joint actions first go on as planned. The others are called off where they stand, if that is still possible. */
function goOn(play: Play, choices: Dice): void {
  decideOnWaiting(play, choices);
  for (const { ending, actionId } of listUnfinished(play)) if (choices.oneIn(2)) advance(play, ending.course, actionId);
}

function decideOnWaiting(play: Play, choices: Dice): void {
  const [preferred, fallback] = choices.pick([
    ['approve', 'reject'],
    ['reject', 'approve'],
  ]);
  for (const proposal of play.waiting.splice(0)) if (!play.decide(proposal, preferred)) play.decide(proposal, fallback);
}

/** Tries several times to pay all debts and to end all joint actions, and lets days pass in between. */
function finish(play: Play, choices: Dice): void {
  for (const dayCount of pauses) {
    if (listLeftOver(play).length === 0) return;
    play.refusals.clear();
    payDebts(play);
    for (const { ending, actionId } of listUnfinished(play)) {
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

export const noDeadEnd: Law = {
  title: 'Law 5, no dead end',
  async check({ history, play }) {
    const choices = new Dice(history.seed);
    const finished = play.fork().step('people go on', (fork) => goOn(fork, choices));
    finished.step('people finish everything', (fork) => finish(fork, choices));
    const undecidable = await decideOnListed(finished);
    finished.step('people finish what these decisions held up', (fork) => finish(fork, choices));
    const stuck = [...undecidable, ...listLeftOver(finished)];
    const refusals = [...finished.refusals].map(([type, { message }]) => `${type} is refused: ${message}`);
    if (stuck.length > 0) throw new Breach([...stuck.slice(0, 8), ...refusals].join('\n  '), finished);
  },
};
