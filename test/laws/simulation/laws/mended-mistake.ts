// Law 4. A mended mistake leaves no trace in the figures. After the history, an episode such as a new purchase is
// played twice: `mended` has the mistake and its mending, and `plain` has neither. The figures of both must be equal,
// apart from those in `lasting-effects.ts`.
import { sum } from 'es-toolkit';
import { RegisterSupplier } from '@jointly/domain';
import { etb } from '@jointly/domain/testing';
import { addTo } from '@jointly/kernel';
import { listDebts, listItems } from '../books';
import { Dice } from '../dice';
import { payDebts } from '../endings/ending';
import { hasStepsOn } from '../history';
import { mistakes, runningMistakes } from '../mistakes';
import { Erring, listVariants, pauseAt, type Variant } from '../mistakes/erring';
import { memberMistakes } from '../mistakes/members';
import type { Episode, Mistakes } from '../mistakes/mistake';
import { recordMistakes } from '../mistakes/records';
import { deductPayments, readAllFigures } from '../mistakes/traces';
import { resolve } from '../moves/consortium-meetings';
import { listActions, listBooks } from '../moves/course';
import { pay, payBack } from '../moves/payments';
import { purchaseOf } from '../moves/purchase-settling';
import type { Play } from '../play';
import { exemptSetOffs, listLastingEffects } from './lasting-effects';
import { allExcept, requireSame, requireThat, type Law } from './law';

export const mendedMistake: Law = {
  title: 'Law 4, a mended mistake leaves no trace',
  async check({ history, play }) {
    const { seed } = history;
    const dice = new Dice(seed);
    const hasRecords = hasStepsOn(history, 'record', 'payers', 'split');
    for (const group of hasRecords ? [runningMistakes, { ...recordMistakes, ...memberMistakes }] : [runningMistakes]) {
      const [name, mistake] = dice.pick(Object.entries(group));
      await requireNoTrace(play, name, dice.pick(listVariants(mistake)), seed);
    }
  },
};

/** Law 4 for one named mistake. A seed picks another mistake as soon as the list of mistakes changes. */
export const mendedMistakeOf = (name: string, variant: Variant): Law => ({
  title: mendedMistake.title,
  async check({ history, play }) {
    const wasMade = await requireNoTrace(play, name, variant, history.seed);
    requireThat(listVariants(mistakes[name]!).includes(variant), `The mistake "${name}" can’t be ${variant}.`);
    requireThat(wasMade, `The mistake "${name}" was not made.`);
  },
});

/** @returns whether the right and the wrong command were accepted, so that there was something to compare */
export async function requireNoTrace(play: Play, name: string, variant: Variant, seed: number): Promise<boolean> {
  const mistake = mistakes[name];
  if (!mistake) throw new Error(`There is no mistake "${name}".`);
  const prepared = play
    .fork()
    .step('consortia get a budget', approveBudget)
    .step('before the episode', (fork) => mistake.episode.prepare?.(fork), seed);
  const { mended, plain, erring, wasHeldLonger } = playBoth(prepared, mistake, variant, seed);
  if (!erring.isMade) return false;
  const laterSetOffs = wasHeldLonger ? exemptSetOffs(mended, plain) : [];
  const isCompared = allExcept([...listLastingEffects(erring, mended, plain), ...laterSetOffs]);
  const read = async (fork: Play) => {
    const allFigures = await readAllFigures(fork);
    const figures = erring.wasPaidOn ? deductPayments(allFigures, fork) : allFigures;
    return Object.fromEntries([...figures.filter(([figure]) => isCompared(figure)), ...sumUnpaid(figures)]);
  };
  const refusals = [...(erring.mending?.after.refusals ?? [])];
  const notes = refusals.map(([type, { message }]) => `\n  ${type} was refused: ${message}`);
  const subject = `The mistake "${name}", ${variant}, left a trace.${notes.join('')}\n  The figures`;
  requireSame(subject, await read(mended), await read(plain), mended);
  return true;
}

/** Adds up what each member has not paid. Credit may have settled another of its bills, but the total must be equal. */
function sumUnpaid(figures: readonly [name: string, figure: number][]): Map<string, number> {
  const totals = new Map<string, number>();
  for (const [name, figure] of figures) {
    const [, member, amountName] = name.split(' ');
    if (amountName === 'unpaid') addTo(totals, `${member} total unpaid`, figure);
  }
  return totals;
}

/** The episode may run in the book of the latest consortium. Its members let the officers spend what that needs. */
function approveBudget(play: Play): void {
  const book = play.dice.pick(listBooks(play));
  resolve(play, book, { subject: 'BUDGET', amount: etb(1_000_000), endsAt: play.inDays(300) });
}

const countReachedTargets = ({ world }: Play): number =>
  world.log.filter(({ type, data }) => type === 'FundingClosed' && data['reached']).length;

/**
 * Plays the episode with and without the mistake. If the wrong figure decided whether a funding reached its target,
 * only one play has a joint action to compare. Both are then played again, with pledges that suffice either way.
 */
function playBoth(start: Play, mistake: Mistakes[string], variant: Variant, seed: number) {
  const plain = start.fork();
  const outcome = pauseAt(plain, mistake, variant);
  playEpisode(plain, mistake.episode, seed);
  const mended = start.fork();
  const errorFactor = new Dice(seed).pick([0.5, 1.5, 0.25, 10]);
  const story = plain.story.slice(start.story.length);
  const erring = new Erring(mended, mistake, variant, errorFactor, { ...outcome, story });
  playEpisode(mended, mistake.episode, seed, erring);
  const beforeMending = variant === 'mended late' ? erring.mending?.before : undefined;
  const hasDecidedFunding = beforeMending && countReachedTargets(beforeMending) !== countReachedTargets(plain);
  if (hasDecidedFunding && !start.isWellFunded)
    return playBoth(Object.assign(start.fork(), { isWellFunded: true }), mistake, variant, seed);
  const wasHeldLonger = releasePrepayments(mended, plain);
  for (const play of [mended, plain]) finish(play, seed, erring.wasPaidOn);
  return { mended, plain, erring, wasHeldLonger };
}

const listHeldPrepayments = (play: Play): number[] =>
  listActions(play, 'bulkPurchase').map((id) => sum([...purchaseOf(play, id).prepayments.values()]));

/**
 * The rest of a prepayment is held for further bills until the purchase closes. A corrected bill has used it already.
 * So a purchase that holds more in one play is paid in both. Other bills wait, since that rest may settle them.
 * @returns whether there was such a purchase
 */
function releasePrepayments(...plays: [Play, Play]): boolean {
  const [held, heldInOther] = plays.map(listHeldPrepayments) as [number[], number[]];
  if (sum(held) === sum(heldInOther)) return false;
  for (const play of plays) {
    const ids = listActions(play, 'bulkPurchase').filter((_id, index) => held[index] !== heldInOther[index]);
    const debts = listDebts(play.world).filter(({ action }) => ids.includes(action?.id ?? ''));
    play.step('the purchases are paid', () => debts.forEach((debt) => pay(play, debt))).wait(15);
  }
  return true;
}

function playEpisode(play: Play, { act, catchUp }: Episode, seed: number, erring?: Erring): void {
  let actionId = '';
  const actAndKeepId = () => {
    actionId = act(play) ?? '';
  };
  play.step('an episode', actAndKeepId, seed).wait(new Dice(seed).pick([2, 0, 9]));
  play.step('what was found late is mended', () => erring?.finish());
  play.step('officers catch up', () => actionId && catchUp?.(play, actionId));
}

/** @param wasPaidOn whether money was paid by the wrong figure. The difference is then always settled. */
function finish(play: Play, seed: number, wasPaidOn: boolean): void {
  const choices = new Dice(2 * seed);
  // The credit note for a corrected monthly invoice comes by a deadline that is due at once. Nobody pays before it.
  play.wait(0);
  if (!choices.oneIn(3) || wasPaidOn) play.step('all debts are paid', payDebts);
  // A member's payment can settle its shares in a consortium, which the association then owes to that consortium.
  if (wasPaidOn) play.step('what was collected for others is passed on', payDebts);
  if (wasPaidOn) play.step('what was paid too much is returned', returnOverpayments);
  play.wait(choices.pick([50, 1]));
  // Commitments are judged at the last event, so both plays end with one.
  play.step('the end', () => play.officer(RegisterSupplier, { name: 'Last' }));
}

function returnOverpayments(play: Play): void {
  for (const item of listItems(play.world))
    if (item.kind === 'PAYMENT' && item.open > 0 && !item.bound) payBack(play, item);
}
