// Types and helpers with which features find a person's tasks. A feature returns either a finished `ToDo`, or a
// `PossibleTask`, whose command is tried first to see whether the person may send it.
import { CloseFunding, Pledge } from '@jointly/domain';
import { daysAfter, type AnyCommandDefinition, type EnterpriseId, type Instant } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import type { Viewer } from '../../core/rights/viewer';

/** Something that the viewer has to do. */
export interface ToDo {
  /** The mutation that does it; null for what has to be paid. */
  readonly command: string | null;
  readonly dueAt: string | null;
  readonly subjectId: string;
  readonly enterpriseId?: string;
  /** For the payments of a joint action: whether the money goes out. */
  readonly isPayout?: boolean;
  readonly bookId?: string | null;
  /** Set if the member can dismiss the task with `setReminder`. */
  readonly dismissalId?: string;
}

/** A command that becomes a task if the viewer may send the command with this input now. */
export interface PossibleTask extends Partial<Pick<ToDo, 'dueAt' | 'enterpriseId' | 'dismissalId'>> {
  readonly definition: AnyCommandDefinition;
  readonly input: object;
  readonly subjectId: string;
}

export type FoundTask = ToDo | PossibleTask;

/** The person whose tasks are wanted. */
export interface TaskSearch {
  readonly viewer: Viewer;
  /** The enterprises that the viewer acts for. */
  readonly own: readonly EnterpriseId[];
  readonly models: ReadModels;
  /** Is told of each possible task that the viewer can't do now. */
  readonly onRefused?: ((task: PossibleTask) => void) | undefined;
}

export type FindTasks = (search: TaskSearch) => Promise<FoundTask[]>;

/**
 * The number of entries that a search reads if all tasks are at the start of a list, such as the next bookings. Other
 * lists are read completely.
 */
export const searchLimit = 50;

/** A task that nothing waits for ends by itself after this many days. What it asks for stays possible. */
const daysToRemind = 30;

export const isStillReminded = (since: Instant, { clock }: ReadModels): boolean =>
  clock.now() < daysAfter(since, daysToRemind);

/**
 * Whether a command can be offered after it was tried. It can if there was no refusal, or if only a meter reading, a
 * buyer or the consent to a loss is missing, since the command's form asks for these.
 */
export const isNoObstacle = (refusal?: { readonly code: string; readonly path?: string | null } | null): boolean =>
  !refusal || ['READING_NEEDED', 'RESERVE_SHORT'].includes(refusal.code) || refusal.path === 'buyerId';

/** The task for each of the `invited` enterprises that has not answered. */
export const askToAnswer = (
  invited: readonly EnterpriseId[],
  answers: readonly { readonly enterpriseId: EnterpriseId }[],
  task: PossibleTask,
): PossibleTask[] =>
  invited
    .filter((id) => !answers.some(({ enterpriseId }) => enterpriseId === id))
    .map((enterpriseId) => ({ ...task, input: { ...task.input, enterpriseId }, enterpriseId }));

/**
 * The tasks in joint actions that ask for money: an enterprise that has not answered can pledge, and a coordinator can
 * close a funding that has reached its target.
 */
export const findFundingTasks: FindTasks = async ({ own, models }) =>
  (await models.fundings.open()).flatMap(({ id, action, pledges, fixedPledge, closesAt: dueAt }) => {
    const subject = { subjectId: action.id, input: { actionId: action.id } };
    return [
      ...askToAnswer(own, pledges, { ...subject, definition: Pledge, dueAt, dismissalId: id }),
      // A fair gets cheaper with each member, so nobody is asked to close it early.
      ...(fixedPledge ? [] : [{ ...subject, definition: CloseFunding }]),
    ];
  });
