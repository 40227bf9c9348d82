// Law 3. Some things move no figure. Each check plays the history with and without one of them.
import { mapAsync, pickBy } from 'es-toolkit';
import * as domain from '@jointly/domain';
import { paper } from '@jointly/domain/testing';
import { listResults } from '@jointly/indicators';
import { ifSet, type EnterpriseId } from '@jointly/kernel';
import { isMembersBill, listDebts, type AccountItem } from '../books';
import { Dice } from '../dice';
import { withFigures } from '../figures';
import { members } from '../founding';
import { playHistory } from '../history';
import { consortiumOf } from '../moves/consortium-meetings';
import { advance, listBooks } from '../moves/course';
import { machine } from '../moves/machine';
import { pay, payIn } from '../moves/payments';
import { purchase } from '../moves/purchase';
import { purchaseOf } from '../moves/purchase-settling';
import { round } from '../moves/round';
import { Play } from '../play';
import { allExcept, requireSame, type Law } from './law';

/** Matches the last space of a line of results, which stands between the figure's name and its value. */
const lastSpace = / (?=\S+$)/;

/**
 * Reads the results of each member in each joint action at each moment, and each member's reliability.
 * @param isCompared chooses the figures by their names. Figures that are zero are left out.
 */
function readFigures(play: Play, isCompared: (name: string) => boolean): Promise<object> {
  const { world } = play.fork().step('the end', (last) => {
    // A server passes overdue deadlines at once, such as the grace period of a bill that is issued again.
    last.wait(0);
    // Commitments are judged at the last event, so both plays end with one.
    last.officer(domain.RegisterSupplier, { name: 'Last' });
  });
  return withFigures(world, async ({ results, indicators }) => {
    const amounts = listResults(await results.lines()).map((line) => line.split(lastSpace));
    const reliabilities = await mapAsync(members, async (id) => [
      `${id} reliability`,
      (await indicators.reliability(id)).figure.expected,
    ]);
    const figures = Object.fromEntries([...amounts, ...reliabilities]) as Record<string, unknown>;
    return pickBy(figures, (value, name) => value !== '0' && isCompared(name));
  });
}

export const isSavingOrDeed = (name: string): boolean => /(Alone|Together|subsidy|Saved|Association|deeds)$/.test(name);

export async function requireSameFigures(changed: Play, plain: Play, isCompared = allExcept([])): Promise<void> {
  const expected = await readFigures(plain, isCompared);
  requireSame('It moved figures', await readFigures(changed, isCompared), expected, changed);
}

/**
 * Exception: the rest of a prepayment stays billed to its member until a new bill uses it up, or until 14 days after
 * the purchase's last payment is entered. Only then can that money pay the member's other bills.
 */
export function exemptHeldPrepayments(holding: Play, releasing: Play, actionId = ''): RegExp[] {
  if (!actionId.startsWith('purchase_')) return [];
  const isHeldLonger = (minor: number, id: EnterpriseId) =>
    minor > purchaseOf(releasing, actionId).prepayments.get(id, 0);
  return [...purchaseOf(holding, actionId).prepayments.filter(isHeldLonger).keys()].flatMap((id) => [
    new RegExp(`^${actionId} ${id} .* billed$`),
    new RegExp(`${id} (.* (unpaid|due|kept)|reliability)$`),
  ]);
}

/** Exception: a consortium values a leaver's shares on its last day, by the payments that are entered by then. */
function exemptLeaversShares(play: Play, { action, whose: { party } }: AccountItem): RegExp[] {
  const isLeaving =
    action?.kind === 'consortium' && consortiumOf(play, action.id).leaving.has(party.id as EnterpriseId);
  return isLeaving ? [new RegExp(`^${action.id} ${party.id} `), new RegExp(`^${party.id} reliability$`)] : [];
}

export const asides: Law = {
  title: 'Law 3, an equal baseline, a new title or a change to an unordered article',
  async check({ history, play, onNothingToCheck }) {
    const hasAsides = play.story.some((line) => typeof line === 'string' && line.startsWith('aside'));
    if (!hasAsides) return onNothingToCheck?.();
    const withoutAsides = playHistory(history, new Play(history, false));
    await requireSameFigures(play, withoutAsides);
  },
};

export const enteredLater: Law = {
  title: 'Law 3, a payment that is entered later with its evidence',
  async check({ history, play, onNothingToCheck }) {
    const dice = new Dice(history.seed);
    const bills = listDebts(play.world).filter(isMembersBill);
    if (bills.length === 0) return onNothingToCheck?.();
    const bill = dice.pick(bills.toReversed());
    const dayCount = dice.pick([70, 12, 35]);
    const enter = (fork: Play) => pay(fork, bill, { paidAt: play.now, evidence: paper });
    const wait = (fork: Play) => fork.wait(dayCount);
    const atOnce = play.fork().step('the payment is entered', enter).step('days pass', wait);
    const late = play.fork().step('days pass', wait).step('the payment is entered', enter);
    const exempt = [...exemptHeldPrepayments(late, atOnce, bill.action?.id), ...exemptLeaversShares(play, bill)];
    await requireSameFigures(late, atOnce, allExcept(exempt));
  },
};

const paidFromCredit: Law = {
  title: 'Law 3, paying from credit',
  async check({ history, play }) {
    const dice = new Dice(history.seed);
    const course = dice.pick([purchase, round, machine]);
    const book = dice.pick([undefined, ...listBooks(play)]);
    const payPlenty = (fork: Play) => members.forEach((id) => payIn(fork, id, 100_000, ifSet({ book })));
    const act = (fork: Play) => {
      fork.book = book;
      advance(fork, course, course.open(fork));
    };
    const fromCredit = play.fork().step('members pay in', payPlenty).step('they act', act);
    const afterBills = play.fork().step('they act', act).step('members pay in', payPlenty);
    await requireSameFigures(fromCredit, afterBills, isSavingOrDeed);
  },
};

export const besideThePoint = [asides, enteredLater, paidFromCredit];
