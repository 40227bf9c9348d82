// The one generator: a history is a list of moves, each with the seed of its choices.
import { mapKeys, mapValues, omit } from 'es-toolkit';
import fc from 'fast-check';
import { yearEndsAt } from './founding';
import { associationMoves } from './moves/association';
import { inConsortium } from './moves/business';
import { campaign } from './moves/campaign';
import { consortium } from './moves/consortium';
import { movesOf, type Detours, type Moves } from './moves/course';
import { disputeMoves } from './moves/disputes';
import { machine } from './moves/machine';
import { paymentMoves } from './moves/payments';
import { purchase } from './moves/purchase';
import { afterInvoice } from './moves/purchase-settling';
import { round } from './moves/round';
import { afterBilling } from './moves/round-settling';
import { sale } from './moves/sale';
import { Play, type Manner } from './play';

const ofKinds = mapValues({ purchase, round, machine, sale, campaign, consortium }, movesOf);
const inBook = (kind: string): string => `${kind} of a consortium`;
const ofBusiness = mapKeys(mapValues(omit(ofKinds, ['consortium']), inConsortium), (_moves, kind) => inBook(kind));
const ofAllKinds = { disputes: disputeMoves, payments: paymentMoves, association: associationMoves };
const subjects: Readonly<Record<string, Moves>> = { ...ofKinds, ...ofBusiness, ...ofAllKinds };

type Step = readonly [subject: string, move: string, seed: number, manner: Manner];

export interface History {
  /** Chooses the association's rules, and what the laws pick, such as the days at which they cut. */
  readonly seed: number;
  readonly steps: readonly Step[];
}

export function playHistory({ seed, steps }: History, play = new Play(seed)): Play {
  for (const [subject, name, ...choices] of steps) {
    const move = subjects[subject]?.[name];
    if (!move) throw new Error(`There is no move "${subject}: ${name}".`);
    play.step(`${subject}: ${name}`, move, ...choices).wait(0.25);
  }
  play.world.passTime(yearEndsAt);
  return play;
}

const anySeed = fc.nat(999_999);
const anyManner = fc.oneof(
  { arbitrary: fc.constant('plainly'), weight: 4 },
  fc.constantFrom('on paper', 'after a rejection', 'without approval', 'twice'),
);

const movesAbout = (subject: string) => Object.keys(subjects[subject] ?? {}).map((name) => [subject, name] as const);
const wholeCourses = (kinds: readonly string[]) => kinds.map((kind) => [kind, 'runs its course'] as const);

/** Each group of moves is equally likely. */
function stepOf(groups: readonly ReturnType<typeof movesAbout>[]): fc.Arbitrary<Step> {
  const anyMove = fc.oneof(...groups.map((moves) => fc.constantFrom(...moves)));
  return fc.tuple(anyMove, anySeed, anyManner).map(([move, seed, manner]) => [...move, seed, manner]);
}

/** A move of these kinds, or one that concerns all kinds. */
function anyStep(kinds: readonly string[]): fc.Arbitrary<Step> {
  const groups = [...kinds, ...Object.keys(ofAllKinds), 'payments'].map(movesAbout);
  return stepOf([...groups, wholeCourses(kinds)]);
}

const anySteps = (kinds: readonly string[], maxLength: number) =>
  fc.array(anyStep(kinds), { minLength: maxLength / 2, maxLength, size: 'max' });

/** One joint action, and then only what happens to its bills. So corrections, disputes and payments meet in one bill. */
function anyCorrections(kind: string, corrections: Detours): fc.Arbitrary<Step[]> {
  const ofBills = Object.keys(corrections).map((name) => [kind, name] as const);
  const ofMembers = [...movesAbout('payments'), ['association', 'months pass'] as const];
  const groups = [ofBills, ofBills, movesAbout('disputes'), ofMembers];
  const later = fc.array(stepOf(groups), { minLength: 4, maxLength: 12, size: 'max' });
  return fc.tuple(stepOf([movesAbout(kind)]), later).map(([first, steps]) => [first, ...steps]);
}

/** A consortium runs all kinds in its book, or one, while its members come and go. */
const anyBusiness = fc.oneof(
  anySteps([...Object.keys(ofBusiness), 'consortium'], 60),
  fc.oneof(...Object.keys(ofBusiness).map((kind) => anySteps([kind, kind, kind, 'consortium'], 40))),
);

/** Histories have all kinds, one kind, one joint action, or the business of a consortium. Each is equally likely. */
export const anyHistory: fc.Arbitrary<History> = fc.record({
  steps: fc.oneof(
    anySteps(Object.keys(ofKinds), 80),
    fc.oneof(...Object.keys(ofKinds).map((kind) => anySteps([kind, kind, kind], 50))),
    fc.oneof(anyCorrections('purchase', afterInvoice), anyCorrections('round', afterBilling)),
    anyBusiness,
  ),
  seed: anySeed,
});

const tourOf = (moves: readonly (readonly [string, string])[]): History => ({
  seed: 0,
  steps: moves.map((move) => [...move, 0, 'after a rejection']),
});

/** Every move once, with its plainest choices. So the count of commands does not depend on luck. */
export const tours: Readonly<Record<string, History>> = {
  ...mapValues(ofKinds, (_, kind) => tourOf(movesAbout(kind))),
  business: tourOf([...wholeCourses(Object.keys(ofBusiness)), ['payments', 'most debts are paid']]),
  'all kinds': tourOf([...wholeCourses(Object.keys(ofKinds)), ...Object.keys(ofAllKinds).flatMap(movesAbout)]),
};
