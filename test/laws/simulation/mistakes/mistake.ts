import type { Answer } from '@jointly/domain/testing';
import { money, type AnyCommandDefinition, type CommandDefinition, type DomainEvent } from '@jointly/kernel';
import type { EnterpriseId, Money, Quantity, StreamState } from '@jointly/kernel';
import { members } from '../founding';
import { advance, type Course } from '../moves/course';
import type { Play } from '../play';

export const reason = 'It was a mistake.';

/** What is played around a mistake, with and without it. */
export interface Episode {
  /** Brings about what the episode needs. No mistake is made in it. */
  readonly prepare?: (play: Play) => unknown;
  /** @returns the id of its joint action, if it has one */
  readonly act: (play: Play) => string | void;
  /** The steps that are due once a figure has changed, and that need a person of their own. */
  readonly catchUp?: (play: Play, actionId: string) => unknown;
}

/** A wrong command that was accepted. */
export interface Slip<Data> {
  readonly play: Play;
  readonly wrong: Data;
  readonly answer: Answer;
  /** The value of a field in its events, such as the id of what it created. */
  readonly recorded: (field: string) => string;
}

interface Copy {
  readonly type: string;
  readonly mend: (play: Play, right: never) => unknown;
}

/** @param mend gets the input that the command has in the play without the mistake */
export const copyIn = <Data, State, Known extends Record<string, StreamState>, E extends DomainEvent>(
  { type }: CommandDefinition<Data, State, Known, E>,
  mend: (play: Play, right: Data) => unknown,
): Copy => ({ type, mend });

/**
 * Describes how a command goes wrong, and how that is mended. By default, the person withdraws the wrong command if
 * there is a way to, and then sends the right one.
 */
export interface Mistake<Data = never> {
  readonly episode: Episode;
  /** Returns the fields that are wrong. @param factor by how much a wrong figure is off */
  readonly spoil: (right: Data, factor: number) => Partial<Data>;
  readonly withdraw?: (slip: Slip<Data>) => Answer;
  /** The fields with which the right command replaces the wrong one. Absent if it does so by itself. */
  readonly correction?: (slip: Slip<Data>) => Partial<Data>;
  /** Sends a command of its own that corrects it. The right command is then not sent. */
  readonly correct?: (slip: Slip<Data>, right: Data) => unknown;
  /** Set if the entry stays when the part of it that waits is withdrawn, and a second one would stand beside it. */
  readonly outlastsWithdrawal?: true;
  /** A later entry that takes over the wrong figure. If the mistake is found late, that entry is corrected too. */
  readonly copiedTo?: Copy;
  /** Set if the command is not sent at all, until `correct` makes up for it. */
  readonly isForgotten?: true;
  /** Set if people decide by the wrong figure in the rest of the episode. Then it is mended before they go on. */
  readonly isReliedOn?: true;
  /** Set if a member has only one such entry, so that a second one replaces the first. */
  readonly isOnePerMember?: true;
}

export type Mistakes = Readonly<Record<string, Mistake & { readonly command: AnyCommandDefinition }>>;

export const mistakeIn = <Data, State, Known extends Record<string, StreamState>, E extends DomainEvent>(
  command: CommandDefinition<Data, State, Known, E>,
  mistake: Mistake<NoInfer<Data>>,
) => ({ ...mistake, command }) as unknown as Mistakes[string];

/** Builds an episode in which a new joint action runs its course. A detour, if given, happens just after its stage. */
export function courseOf(course: Course, detour?: string): Episode['act'] {
  return (play) => {
    const actionId = course.open(play);
    if (detour) {
      const stageIndex = findStageIndex(course, detour);
      advance(play, course, actionId, stageIndex + 1);
      const [, detours] = course.stages[stageIndex]!;
      detours?.[detour]?.(play, actionId);
    }
    return advance(play, course, actionId);
  };
}

function findStageIndex({ kind, stages }: Course, detour: string): number {
  const index = stages.findIndex(([, detours = {}]) => detour in detours);
  if (index < 0) throw new Error(`There is no move "${kind}: ${detour}".`);
  return index;
}

/** The right command names the wrong record by the id in this field. */
export const corrects =
  (field: string) =>
  ({ recorded }: Slip<unknown>) => ({ corrects: recorded(field) });

export const times = (factor: number, { minor, currency }: Money): Money => money(Math.round(minor * factor), currency);

export const wrongAmount = ({ amount }: { readonly amount: Money }, factor: number) => ({
  amount: times(factor, amount),
});

export const scaled = (factor: number, { value, unit }: Quantity): Quantity => ({
  value: String(Math.ceil(Number(value) * factor)),
  unit,
});

export const wrongQuantity = ({ quantity }: { readonly quantity: Quantity }, factor: number) => ({
  quantity: scaled(factor, quantity),
});

export const wrongMember = ({ enterpriseId }: { readonly enterpriseId: EnterpriseId }) => ({
  enterpriseId: neighbourOf(enterpriseId),
});

export const neighbourOf = (member: string): EnterpriseId =>
  members[(members.indexOf(member as EnterpriseId) + 1) % members.length] as EnterpriseId;
