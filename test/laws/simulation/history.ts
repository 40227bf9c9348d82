// Generates and plays histories. A history is a list of steps. Each step names a move, which is something that people
// do, such as "purchase: the supplier sends a credit note", and has the seed for the move's random choices.
// The names that begin with `any` are generators of fast-check.
import { mapKeys, mapValues, omit } from 'es-toolkit';
import * as fc from 'fast-check';
import { drawValues } from '../../support/harness/draw';
import { chooseTimeZone } from './founding';
import { associationMoves } from './moves/association';
import { inConsortium } from './moves/business';
import { campaign } from './moves/campaign';
import { closureMoves } from './moves/closure';
import { consortium } from './moves/consortium';
import { movesOf, type Detours, type Moves } from './moves/course';
import { disputeMoves } from './moves/disputes';
import { interestMoves } from './moves/interests';
import { latenessMoves } from './moves/lateness';
import { machine } from './moves/machine';
import { payerMoves } from './moves/payers';
import { paymentMoves } from './moves/payments';
import { purchase } from './moves/purchase';
import { knownPriceMoves } from './moves/purchase-known-price';
import { afterInvoice } from './moves/purchase-settling';
import { record } from './moves/record';
import { returnedPaymentMoves } from './moves/returned-payments';
import { round } from './moves/round';
import { afterBilling } from './moves/round-settling';
import { knownBuyerMoves, sale } from './moves/sale';
import { splitAtOnceMoves } from './moves/split-at-once';
import { splitMoves } from './moves/split';
import { suggestionMoves } from './moves/suggestion';
import { tableMoves, usualTableMoves } from './moves/tables';
import { unansweredMoves } from './moves/unanswered';
import { Play, type Manner } from './play';
import { fairMoves } from './moves/fair';

const movesByKind = {
  ...mapValues({ purchase, round, machine, sale, campaign, consortium }, movesOf),
  purchase: { ...movesOf(purchase), ...knownPriceMoves },
  sale: { ...movesOf(sale), ...knownBuyerMoves },
  campaign: { ...movesOf(campaign), ...fairMoves },
};
const nameBusinessSubject = (kind: string): string => `${kind} of a consortium`;
/** The "business" of a consortium is the joint actions that it runs in its own book. */
const businessMoves = mapKeys(mapValues(omit(movesByKind, ['consortium']), inConsortium), (_moves, kind) =>
  nameBusinessSubject(kind),
);
const commonMoves = { disputes: disputeMoves, payments: paymentMoves, association: associationMoves };
const memberMoves = { payers: payerMoves, split: { ...splitMoves, ...splitAtOnceMoves }, suggestion: suggestionMoves };
const subjects: Readonly<Record<string, Moves>> = {
  ...movesByKind,
  ...businessMoves,
  ...commonMoves,
  ...memberMoves,
  record: movesOf(record),
  interests: interestMoves,
  lateness: { ...latenessMoves, ...returnedPaymentMoves, ...unansweredMoves },
  tables: tableMoves,
  'tables as usual': usualTableMoves,
  closure: closureMoves,
  // Each step takes six hours. A saved history may need those alone.
  clock: { 'six hours pass': () => undefined },
};

/**
 * Marks a saved step that does not do what its move says. A move that `only prepares` brings a joint action to its
 * stage, and finds nothing to act on there.
 */
type Shortfall = `refused with ${string}` | 'only prepares';

export type Step = readonly [subject: string, move: string, seed: number, manner: Manner, shortfall?: Shortfall];

export interface History {
  /** Chooses the association's rules, and what the laws pick, such as the days at which they cut. */
  readonly seed: number;
  /** Absent for Addis Ababa. */
  readonly timeZone?: string;
  readonly steps: readonly Step[];
}

export const hasStepsOn = ({ steps }: History, ...wanted: string[]): boolean =>
  steps.some(([subject]) => wanted.includes(subject));

export function playStep(play: Play, [subject, name, seed, manner]: Step): void {
  const move = subjects[subject]?.[name];
  if (!move) throw new Error(`There is no move "${subject}: ${name}".`);
  play.step(`${subject}: ${name}`, move, seed, manner);
}

export function playHistory(history: History, play = new Play(history), takeStep = playStep): Play {
  for (const step of history.steps) {
    takeStep(play, step);
    play.wait(0.25);
  }
  play.world.passTime(play.world.yearEndsAt);
  return play;
}

const anySeed = fc.nat(999_999);
const anyManner = fc.oneof(
  { arbitrary: fc.constant('plainly'), weight: 4 },
  fc.constantFrom('on paper', 'after a rejection', 'without approval', 'twice'),
);

const listMoves = (subject: string) => Object.keys(subjects[subject] ?? {}).map((name) => [subject, name] as const);
const wholeCourses = (kinds: readonly string[]) => kinds.map((kind) => [kind, 'runs its course'] as const);

/** Each group of moves is equally likely. */
function anyStepFrom(groups: readonly ReturnType<typeof listMoves>[]): fc.Arbitrary<Step> {
  const anyMove = fc.oneof(...groups.map((moves) => fc.constantFrom(...moves)));
  return fc.tuple(anyMove, anySeed, anyManner).map(([move, seed, manner]) => [...move, seed, manner]);
}

/** Generates a move of these kinds, or one that concerns all kinds. A subject listed twice is twice as likely. */
function anyStep(kinds: readonly string[]): fc.Arbitrary<Step> {
  const groups = [...kinds, ...Object.keys(commonMoves), 'payments'].map(listMoves);
  return anyStepFrom([...groups, wholeCourses(kinds)]);
}

const anySteps = (kinds: readonly string[], maxLength: number) =>
  fc.array(anyStep(kinds), { minLength: maxLength / 2, maxLength, size: 'max' });

/**
 * Generates one joint action, followed only by what happens to its bills. So corrections, disputes and payments meet
 * in one bill.
 */
function anyCorrections(kind: string, corrections: Detours): fc.Arbitrary<Step[]> {
  const billMoves = Object.keys(corrections).map((name) => [kind, name] as const);
  const accountMoves = [...listMoves('payments'), ['association', 'months pass'] as const];
  const groups = [billMoves, billMoves, listMoves('disputes'), accountMoves];
  const later = fc.array(anyStepFrom(groups), { minLength: 4, maxLength: 12, size: 'max' });
  return fc.tuple(anyStepFrom([listMoves(kind)]), later).map(([first, steps]) => [first, ...steps]);
}

/** A consortium runs all kinds in its book, or one, while its members come and go. */
const anyBusiness = fc.oneof(
  anySteps([...Object.keys(businessMoves), 'consortium'], 60),
  fc.oneof(...Object.keys(businessMoves).map((kind) => anySteps([kind, kind, kind, 'consortium'], 40))),
);

/** Histories have all kinds, one kind, one joint action, or the business of a consortium. Each is equally likely. */
const anyBeginning: fc.Arbitrary<History> = fc.record({
  steps: fc.oneof(
    anySteps(Object.keys(movesByKind), 80),
    fc.oneof(...Object.keys(movesByKind).map((kind) => anySteps([kind, kind, kind], 50))),
    fc.oneof(anyCorrections('purchase', afterInvoice), anyCorrections('round', afterBilling)),
    anyBusiness,
  ),
  seed: anySeed,
});

/**
 * Half of the histories go on with records, splits and suggestions, mixed with some of their earlier moves. These steps
 * have a random stream of their own, so a new move of records changes no beginning.
 */
function addRecords({ seed, steps }: History): History {
  if (seed % 2 === 1) return { seed, steps };
  const earlierMoves = steps.map(([subject, move]) => [subject, move] as const);
  const frequent = ['record', 'record', 'record', 'record', 'split'];
  const groups = [...frequent, ...Object.keys(memberMoves), ...Object.keys(commonMoves)].map(listMoves);
  return { seed, steps: [...steps, ...drawValues(anyStepFrom([...groups, earlierMoves]), seed, 36)] };
}

/** A quarter of the histories go on with what happens around due days. These steps have their own stream too. */
function addLateness({ seed, steps }: History): History {
  if (seed % 4 !== 1) return { seed, steps };
  const groups = ['lateness', 'lateness', 'lateness', 'payments', 'disputes'].map(listMoves);
  return { seed, steps: [...steps, ...drawValues(anyStepFrom(groups), seed, 10)] };
}

/** A sixth of the histories repeat some moves while officers have interests. The steps before stay as they are. */
function addInterests({ seed, steps }: History): History {
  if (![3, 11].includes(seed % 12)) return { seed, steps };
  const [inSupplier, inBuyer, ending] = listMoves('interests').map((move): Step => [...move, seed, 'plainly']);
  const earlierMoves = steps.map(([subject, move]) => [subject, move] as const);
  const groups = [earlierMoves, earlierMoves, listMoves('record'), listMoves('payments')];
  const dealings = drawValues(anyStepFrom(groups), seed, 8);
  return { seed, steps: [...steps, inSupplier!, inBuyer!, ...dealings.toSpliced(6, 0, ending!)] };
}

/** A third of the histories go on with tables, which are booked by number and billed with tax. */
function addTables({ seed, steps }: History): History {
  if (seed % 3 !== 2) return { seed, steps };
  const groups = ['tables', 'tables', 'tables as usual', 'tables as usual', 'payments', 'disputes'].map(listMoves);
  const moves = drawValues(anyStepFrom([...groups, [['association', 'months pass'] as const]]), seed, 16);
  return { seed, steps: [...steps, ...moves] };
}

/** In an eighth of the histories, the association is closed and reopened at the end. No closing is left waiting. */
function addClosures({ seed, steps }: History): History {
  if (seed % 8 !== 5) return { seed, steps };
  return { seed, steps: [...steps, ...listMoves('closure').map((move): Step => [...move, seed, 'plainly'])] };
}

export const anyHistory = anyBeginning.map((beginning): History => ({
  ...addClosures(addInterests(addLateness(addTables(addRecords(beginning))))),
  timeZone: chooseTimeZone(beginning.seed),
}));

const buildTour = (moves: readonly (readonly [string, string])[], zoneNumber = 0): History => ({
  seed: 0,
  timeZone: chooseTimeZone(zoneNumber),
  steps: moves.map((move) => [...move, 0, 'after a rejection']),
});

/** A tour is a fixed history that plays each move once, with its plainest choices. So no command is played by luck. */
export const tours: Readonly<Record<string, History>> = {
  ...mapValues(movesByKind, (_, kind) => buildTour(listMoves(kind), Object.keys(movesByKind).indexOf(kind) + 1)),
  record: buildTour(
    [
      ...listMoves('record'),
      ['record', 'it is billed after all, or no longer'],
      ...Object.keys(memberMoves).flatMap(listMoves),
    ],
    2,
  ),
  tables: buildTour([...listMoves('tables'), ...listMoves('tables as usual')], 3),
  closure: buildTour(listMoves('closure')),
  business: buildTour([...wholeCourses(Object.keys(businessMoves)), ['payments', 'most debts are paid']]),
  'all kinds': buildTour([...wholeCourses(Object.keys(movesByKind)), ...Object.keys(commonMoves).flatMap(listMoves)]),
};
