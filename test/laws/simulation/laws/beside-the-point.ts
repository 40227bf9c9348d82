// Law 3. Some things move no figure. Each check plays the history with and without one of them.
import { mapAsync, pickBy } from 'es-toolkit';
import * as domain from '@jointly/domain';
import { paper } from '@jointly/domain/testing';
import { listResults } from '@jointly/indicators';
import { ifSet } from '@jointly/kernel';
import { isMembersBill, listDebts } from '../books';
import { Dice } from '../dice';
import { withFigures } from '../figures';
import { members } from '../founding';
import { playHistory } from '../history';
import { advance, listBooks } from '../moves/course';
import { machine } from '../moves/machine';
import { pay, payIn } from '../moves/payments';
import { purchase } from '../moves/purchase';
import { purchaseOf } from '../moves/purchase-settling';
import { round } from '../moves/round';
import { Play } from '../play';
import { requireSame, type Law } from './law';

/** Matches the last space of a line of results, which stands between the figure's name and its value. */
const lastSpace = / (?=\S+$)/;

/**
 * Reads the results of each member in each joint action at each moment, and each member's reliability.
 * @param compared matches the names of the figures to return. Figures that are zero are left out.
 */
function readFigures(play: Play, compared: RegExp): Promise<object> {
  // Commitments are judged at the last event, so both plays end with one.
  const { world } = play.fork().step('the end', (last) => last.officer(domain.RegisterSupplier, { name: 'Last' }));
  return withFigures(world, async ({ results, indicators }) => {
    const amounts = listResults(await results.lines()).map((line) => line.split(lastSpace));
    const reliabilities = await mapAsync(members, async (id) => [
      `${id} reliability`,
      (await indicators.reliability(id)).figure.expected,
    ]);
    const figures = Object.fromEntries([...amounts, ...reliabilities]) as Record<string, unknown>;
    return pickBy(figures, (value, name) => value !== '0' && compared.test(name));
  });
}

/** Matches the names of the figures about savings and participation. */
export const savingsAndDeeds = /(Alone|Together|subsidy|Saved|Association|deeds)$/;

/** Matches the name of every figure except the billed and the unpaid amounts. */
const allButAccounts = /(?<!billed|unpaid)$/;

export async function requireSameFigures(changed: Play, plain: Play, compared = /./): Promise<void> {
  requireSame('It moved figures', await readFigures(changed, compared), await readFigures(plain, compared), changed);
}

/**
 * Exception: the rest of a prepayment is used up by a new bill, and returned 14 days after the last payment is entered.
 * That changes the account and no saving.
 */
export const holdsPrepayment = (play: Play, actionId = ''): boolean =>
  play.progress.get(actionId)?.kind === 'bulkPurchase' &&
  purchaseOf(play, actionId).prepayments.some((minor) => minor > 0);

const asides: Law = {
  title: 'Law 3, an equal baseline, a new title or a change to an unordered article',
  async check({ history, play }) {
    const hasAsides = play.story.some((line) => typeof line === 'string' && line.startsWith('aside'));
    if (!hasAsides) return;
    const withoutAsides = playHistory(history, new Play(history.seed, false));
    await requireSameFigures(play, withoutAsides);
  },
};

const enteredLater: Law = {
  title: 'Law 3, a payment that is entered later with its evidence',
  async check({ history, play }) {
    const dice = new Dice(history.seed);
    // Exception: a consortium's deadlines act on the payments that are entered by then, as in valuing a leaver's shares.
    const bills = listDebts(play.world).filter((debt) => isMembersBill(debt) && debt.action?.kind !== 'consortium');
    if (bills.length === 0) return;
    const bill = dice.pick(bills.toReversed());
    const dayCount = dice.pick([70, 12, 35]);
    const enter = (fork: Play) => pay(fork, bill, { paidAt: play.now, evidence: paper });
    const wait = (fork: Play) => fork.wait(dayCount);
    const atOnce = play.fork().step('the payment is entered', enter).step('days pass', wait);
    const late = play.fork().step('days pass', wait).step('the payment is entered', enter);
    await requireSameFigures(late, atOnce, holdsPrepayment(late, bill.action?.id) ? allButAccounts : undefined);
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
    await requireSameFigures(fromCredit, afterBills, savingsAndDeeds);
  },
};

export const besideThePoint = [asides, enteredLater, paidFromCredit];
