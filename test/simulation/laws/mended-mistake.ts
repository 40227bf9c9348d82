// Law 4. A mended mistake leaves no trace in the figures. An episode is played after the history, with and without it.
import { sumBy } from 'es-toolkit';
import { RecordRoundEmpties, RegisterSupplier } from '@jointly/domain';
import { listItems } from '../books';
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
  const erring = new Erring(mended, mistake, variant, new Dice(seed).pick([0.5, 1.5, 0.25, 10]));
  const beforeMending = playEpisode(mended, mistake.episode, seed, erring);
  if (!erring.isMade) return false;
  const plain = prepared.fork();
  pauseAt(plain, mistake, variant);
  playEpisode(plain, mistake.episode, seed);
  const excepted = listExcepted({ erring, beforeMending, plain });
  const subject = `The mistake "${name}", ${variant}, left a trace. ${erring.refusal?.message ?? ''}`.trim();
  requireSame(subject, await readFiguresExcept(mended, excepted), await readFiguresExcept(plain, excepted), mended);
  return true;
}

async function readFiguresExcept(play: Play, excepted: readonly RegExp[]): Promise<object> {
  const figures = await readAllFigures(play);
  return Object.fromEntries(figures.filter(([name]) => !excepted.some((pattern) => pattern.test(name))));
}

/** @returns the play as it stood before a late mending */
function playEpisode(play: Play, { act, catchUp }: Episode, seed: number, erring?: Erring): Play {
  const choices = new Dice(seed);
  let actionId = '';
  play.step('an episode', () => (actionId = act(play) ?? ''), seed).wait(choices.pick([2, 0, 9]));
  const beforeMending = play.fork();
  play.step('what was found late is mended', () => erring?.finish());
  play.step('officers catch up', () => actionId && catchUp?.(play, actionId));
  if (!choices.oneIn(3)) play.step('all debts are paid', payDebts);
  play.wait(choices.pick([50, 1]));
  // Commitments are judged at the last event, so both plays end with one.
  play.step('the end', () => play.officer(RegisterSupplier, { name: 'Last' }));
  return beforeMending;
}

const billedTo = (member: string, { world }: Play): number =>
  sumBy(listItems(world), ({ whose, kind, minor, left }) =>
    whose.party.id === member && kind === 'OBLIGATION' ? Math.sign(minor) * left : 0,
  );

const everyFigure = /./;
const movedMoney = /money (in|out)$| (bank|party:\S+) balance$/;
const commitmentsOf = (member: string) => new RegExp(`${member} (due|kept|unpaid|reliability)$`);

interface Compared {
  readonly erring: Erring;
  readonly beforeMending: Play;
  readonly plain: Play;
}

/** The names of the figures that may differ. */
function listExcepted({ erring, beforeMending, plain }: Compared): RegExp[] {
  // Exception: a tariff that was too low can be raised only with notice, since members may have booked by it.
  if (erring.refusal?.code === 'TARIFF_NEEDS_NOTICE') return [everyFigure];
  if (erring.variant !== 'mended late') return [];
  // Exception: a sale's terms can let members keep what they were credited too much.
  if (letsMembersKeep(plain, erring.mistake)) return [/sale_/, movedMoney];
  // Exception: more empties after the billing are a later return, whose credit leaves the earlier bill standing.
  if (erring.mistake.command === RecordRoundEmpties) return [movedMoney, ...members.map(commitmentsOf)];
  // Exception: what a correction adds to a member's bill is due later, and so is a commitment of its own.
  const raised = members.filter((id) => billedTo(id, beforeMending) < billedTo(id, plain));
  // Exception: what was really paid by a wrong figure has moved, and the party owes the difference or is owed it.
  return [...raised.map(commitmentsOf), ...(erring.wasPaidOn ? [movedMoney] : [])];
}

function letsMembersKeep(play: Play, { command }: Erring['mistake']): boolean {
  const [saleId] = listActions(play, 'jointSale');
  return 'saleId' in command.input.properties && saleId !== undefined && saleOf(play, saleId).terms.overpaid === 'KEPT';
}
