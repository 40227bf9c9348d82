// Law 4. A mended mistake leaves no trace in the figures. After the history, an episode such as a new purchase is
// played twice: `mended` has the mistake and its mending, and `plain` has neither. The figures of both must be equal,
// apart from the exceptions below.
import { sumBy } from 'es-toolkit';
import { InspectDelivery, RecordRoundEmpties, RegisterSupplier } from '@jointly/domain';
import { listItems, listPostings } from '../books';
import { Dice } from '../dice';
import { payDebts } from '../endings/ending';
import { saleOf } from '../endings/sale';
import { members } from '../founding';
import { mistakes } from '../mistakes';
import { Erring, listVariants, pauseAt, type Variant } from '../mistakes/erring';
import type { Episode } from '../mistakes/mistake';
import { readAllFigures } from '../mistakes/traces';
import { listActions } from '../moves/course';
import type { Play } from '../play';
import { requireSame, type Law } from './law';

type Posting = ReturnType<typeof listPostings>[number];

export const mendedMistake: Law = {
  title: 'Law 4, a mended mistake leaves no trace',
  async check({ history: { seed }, play }) {
    const dice = new Dice(seed);
    const [name, mistake] = dice.pick(Object.entries(mistakes));
    await requireNoTrace(play, name, dice.pick(listVariants(mistake)), seed);
  },
};

/** @returns whether the wrong command was accepted, so that there was something to compare */
export async function requireNoTrace(play: Play, name: string, variant: Variant, seed: number): Promise<boolean> {
  const mistake = mistakes[name];
  if (!mistake) throw new Error(`There is no mistake "${name}".`);
  const prepared = play.fork().step('before the episode', (fork) => mistake.episode.prepare?.(fork), seed);
  const mended = prepared.fork();
  const errorFactor = new Dice(seed).pick([0.5, 1.5, 0.25, 10]);
  const erring = new Erring(mended, mistake, variant, errorFactor);
  playEpisode(mended, mistake.episode, seed, erring);
  if (!erring.isMade) return false;
  const plain = prepared.fork();
  pauseAt(plain, mistake, variant);
  playEpisode(plain, mistake.episode, seed);
  const excepted = [...listExcepted(erring, plain), ...listSetOffLate(erring, mended).map(matchCommitmentFigures)];
  const refusals = listRefusals(erring).map(([type, { message }]) => `\n  ${type} was refused: ${message}`);
  const subject = `The mistake "${name}", ${variant}, left a trace.${refusals.join('')}\n  The figures`;
  requireSame(subject, await readFiguresExcept(mended, excepted), await readFiguresExcept(plain, excepted), mended);
  return true;
}

async function readFiguresExcept(play: Play, excepted: readonly RegExp[]): Promise<object> {
  const figures = await readAllFigures(play);
  return Object.fromEntries(figures.filter(([name]) => !excepted.some((pattern) => pattern.test(name))));
}

function playEpisode(play: Play, { act, catchUp }: Episode, seed: number, erring?: Erring): void {
  const choices = new Dice(seed);
  let actionId = '';
  const actAndKeepId = () => {
    actionId = act(play) ?? '';
  };
  play.step('an episode', actAndKeepId, seed).wait(choices.pick([2, 0, 9]));
  play.step('what was found late is mended', () => erring?.finish());
  play.step('officers catch up', () => actionId && catchUp?.(play, actionId));
  if (!choices.oneIn(3)) play.step('all debts are paid', payDebts);
  play.wait(choices.pick([50, 1]));
  // Commitments are judged at the last event, so both plays end with one.
  play.step('the end', () => play.officer(RegisterSupplier, { name: 'Last' }));
}

const sumBilled = (member: string, { world }: Play): number =>
  sumBy(listItems(world), ({ whose, kind, minor, left }) =>
    whose.party.id === member && kind === 'OBLIGATION' ? Math.sign(minor) * left : 0,
  );

// These patterns match the names that `readAllFigures` gives to figures.
const everyFigure = /./;
const movedMoney = /money (in|out)$| (bank|party:\S+) balance$/;
const matchCommitmentFigures = (member: string) => new RegExp(`${member} (due|kept|unpaid|reliability)$`);

const countReachedTargets = ({ world }: Play): number =>
  world.log.filter(({ type, data }) => type === 'FundingClosed' && data['reached']).length;

const listRefusals = ({ mending }: Erring) => [...(mending?.after.refusals ?? [])];

/** Lists patterns for the names of the figures that may differ. */
function listExcepted(erring: Erring, plain: Play): RegExp[] {
  const { mending, mistake, variant, wasPaidOn } = erring;
  if (!mending) return [];
  const codes = listRefusals(erring).map(([, { code }]) => code);
  const isLate = variant === 'mended late';
  // Exception: if a wrong pledge or grant decided whether a target was reached, people went on by that outcome.
  if (isLate && countReachedTargets(mending.before) !== countReachedTargets(plain)) return [everyFigure];
  // Exception: a promise is final once the sale's proceeds are shared out.
  if (codes.includes('ALREADY_DECIDED')) return [everyFigure];
  // Exception: a correction beyond what a consortium's officers may spend waits for a decision of its members.
  if (codes.includes('NOT_APPROVED_BY_OWNER')) return [everyFigure];
  // Exception: a sale's terms can let members keep what they were credited too much.
  if (isLate && letsMembersKeep(plain, mistake)) return [/sale_/, movedMoney];
  // Exception: more empties after the billing are a later return, whose credit leaves the earlier bill standing.
  if (isLate && mistake.command === RecordRoundEmpties) return [movedMoney, ...members.map(matchCommitmentFigures)];
  // Exception: what a correction adds to a member's bill is billed later, and so is a commitment of its own.
  const membersBilledMore = members.filter(
    (id) => sumBilled(id, mending.before) < sumBilled(id, isLate ? plain : mending.after),
  );
  // Exception: sharing an invoice again can move an odd cent, whose credit note counts as a part payment.
  const movedByOddCent = isLate && mistake.command === InspectDelivery ? [/reliability$/] : [];
  // Exception: a bill or a credit that is entered again is set off on that later day, which counts as the day of payment.
  const paidLater = isLate ? listPaidFromCredit(mending).map((id) => new RegExp(`${id} reliability$`)) : [];
  // Exception: what was really paid by a wrong figure has moved, and the party owes the difference or is owed it.
  const paidWrongly = wasPaidOn ? [movedMoney] : [];
  return [...membersBilledMore.map(matchCommitmentFigures), ...movedByOddCent, ...paidLater, ...paidWrongly];
}

/**
 * Lists the members whose other bills were set off against a sale's proceeds, if the sale was mended late.
 *
 * Exception: proceeds that are shared later pay a member's other bills later. And a bill that wrong proceeds paid is
 * not late for the time in which the member saw it as paid.
 */
function listSetOffLate({ mending, mistake, variant }: Erring, { world }: Play): string[] {
  if (!mending || variant !== 'mended late' || !('saleId' in mistake.command.input.properties)) return [];
  const actionOfItem = new Map(listItems(world).map(({ itemId, action }) => [itemId, action?.id]));
  const isSaleObligation = ({ kind, action }: Posting) => kind === 'OBLIGATION' && action?.kind === 'jointSale';
  const sinceMending = listPostings(world).slice(listPostings(mending.before.world).length).filter(isSaleObligation);
  const membersWithLowerProceeds = sinceMending.filter(({ amount }) => amount.minor > 0).map(({ party }) => party.id);
  const wrongPostings = listPostings(mending.before.world).filter(
    (posting) => isSaleObligation(posting) && membersWithLowerProceeds.includes(posting.party.id),
  );
  return [...wrongPostings, ...sinceMending]
    .filter(({ amount }) => amount.minor < 0)
    .filter(({ action, matches }) => matches.some(({ debit }) => actionOfItem.get(debit) !== action?.id))
    .map(({ party }) => party.id);
}

/** Lists the parties for which the mending posted an obligation that was set off at once. */
const listPaidFromCredit = ({ before, after }: NonNullable<Erring['mending']>): string[] =>
  listPostings(after.world)
    .slice(listPostings(before.world).length)
    .filter(({ kind, undoes, matches }) => kind === 'OBLIGATION' && !undoes && matches.length > 0)
    .map(({ party }) => party.id);

function letsMembersKeep(play: Play, { command }: Erring['mistake']): boolean {
  const [saleId] = listActions(play, 'jointSale');
  return 'saleId' in command.input.properties && saleId !== undefined && saleOf(play, saleId).terms.overpaid === 'KEPT';
}
