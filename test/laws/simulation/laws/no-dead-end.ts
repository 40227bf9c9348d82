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
import { saleEnding } from '../endings/sale';
import { withReadModels } from '../figures';
import { advance } from '../moves/course';
import { attempt, type Play } from '../play';
import { Breach, type Law } from './law';

/** A consortium comes last, since its book holds other joint actions. */
const endings = [purchaseEnding, roundEnding, saleEnding, machineEnding, campaignEnding, consortiumEnding];

/** The days that pass after each attempt. Together, they are longer than any deadline that the moves set. */
const pauses = [0, 0, 1, 35, 35, 100, 1, 1];

const listUnfinished = (play: Play) =>
  endings.flatMap((ending) =>
    [...play.world.streams].flatMap((stream) => {
      const actionId = stream.slice(stream.indexOf('.') + 1);
      const rest = stream.startsWith(`${ending.course.kind}-`) && ending.findUnfinished(play, actionId);
      return rest ? { ending, actionId, rest } : [];
    }),
  );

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
  const [preferred, otherwise] = choices.pick([
    ['approve', 'reject'],
    ['reject', 'approve'],
  ]);
  for (const proposal of play.waiting.splice(0))
    if (!play.decide(proposal, preferred)) play.decide(proposal, otherwise);
}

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

/** Decides on all that people still see as waiting. @returns the proposals on which nobody can decide */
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
