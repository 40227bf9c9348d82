// A course lists the usual stages of a kind of joint action, such as ordering, delivery and billing. A detour is
// something else that people may do after a stage, such as voiding an invoice. Histories are made of these moves.
import { associationBook, bookOf } from '@jointly/domain';
import type { ActionKind } from '@jointly/kernel';
import { attempt, type Play } from '../play';

type Move = (play: Play) => unknown;
export type Moves = Readonly<Record<string, Move>>;

type ActionMove = (play: Play, actionId: string) => unknown;
export type Detours = Readonly<Record<string, ActionMove>>;

/** The life of a kind of joint action. */
export interface Course {
  readonly kind: ActionKind;
  /** @returns the id of a new joint action */
  readonly open: (play: Play) => string;
  /** What usually happens, in its order. Each stage comes with what else people may do just after it. */
  readonly stages: readonly (readonly [usual: ActionMove, detours?: Detours])[];
}

export const reason = 'It was a mistake.';

/** Plays the stages that a joint action has not passed yet, by default to its end. */
export function advance(play: Play, { kind, stages }: Course, actionId: string, until = stages.length): string {
  const passed = play.progress.get(actionId)?.stages ?? 0;
  play.progress.set(actionId, { kind, stages: Math.max(passed, until) });
  for (const [usual] of stages.slice(passed, until)) attempt(() => usual(play, actionId));
  return actionId;
}

/** Lists the joint actions that have passed at most so many stages, the latest first. */
export const listActions = (play: Play, kind: string, stages = Infinity): string[] =>
  [...play.progress]
    .filter(([, action]) => action.kind === kind && action.stages <= stages)
    .map(([id]) => id)
    .filter((id) => play.book === undefined || bookOf(id) === play.book)
    .reverse();

/** The consortia that have elected their officers, the latest first. */
export const listBooks = (play: Play): string[] =>
  listActions(play, 'consortium').filter((id) => play.ids(id, 'electionId').length > 0);

/** Sometimes a consortium runs a new joint action in its own book. */
export function anyBook(play: Play): { book: string } | undefined {
  if (play.book !== undefined) return { book: play.book };
  const [book] = listBooks(play);
  return book === undefined ? undefined : play.dice.maybe({ book });
}

/** The field by which a payment names the book of a joint action. */
export const bookField = (actionId: string): { book: string } | undefined =>
  bookOf(actionId) === associationBook ? undefined : { book: bookOf(actionId) };

/** Brings a joint action to a stage. Sometimes it is past that stage, so people also try things too late. */
function reach(play: Play, course: Course, stages: number): string {
  const mostStages = play.dice.oneIn(5) ? Infinity : stages;
  const candidates = listActions(play, course.kind, mostStages);
  const actionId = candidates.length > 0 ? play.dice.pick(candidates) : course.open(play);
  return advance(play, course, actionId, stages);
}

/**
 * Builds a move for each detour of a course, and one that runs the course to its end. Every move brings about the
 * stage that it needs. So any list of moves is a valid history, and steps can be left out when it is shrunk.
 */
export function movesOf(course: Course): Moves {
  const { kind, stages, open } = course;
  const moves: Record<string, Move> = {};
  for (const [index, [, detours = {}]] of stages.entries())
    for (const [name, detour] of Object.entries(detours))
      moves[name] = (play) => detour(play, reach(play, course, index + 1));
  moves['runs its course'] = (play) => {
    const [unfinishedId] = listActions(play, kind, stages.length - 1);
    return advance(play, course, unfinishedId ?? open(play));
  };
  return moves;
}

/** Wraps a detour that ends a joint action. Three times in four, later moves no longer pick that joint action. */
export const ending =
  (detour: ActionMove): ActionMove =>
  (play, actionId) => {
    if (!play.dice.oneIn(4)) play.progress.delete(actionId);
    detour(play, actionId);
  };
