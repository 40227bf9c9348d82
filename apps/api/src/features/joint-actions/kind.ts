// What the API has to know about each kind of joint action.
import type { Static } from '@sinclair/typebox';
import { funding, sharingOut, type FundingHistory } from '@jointly/domain';
import { enumSchema, type AnyAggregate, type EnterpriseId, type Instant } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import type { Connection } from '../../core/graphql/types/connection';
import type { PageArgs } from '../../core/fields/general.args';
import type { QueryDefinition } from '../../core/queries/query';
import type { Viewer } from '../../core/rights/viewer';
import type { Visibility } from '../../core/rights/visibility';
import type { FindTasks } from './tasks';
import type { FindAppointments } from './appointment';

export const actionStageSchema = enumSchema(
  'ActionStage',
  'The stage of a joint action, which is common to all kinds.',
  {
    PREPARING: 'It is being prepared.',
    GATHERING: 'Enterprises say whether they take part.',
    RUNNING: 'It goes ahead.',
    SETTLING: 'What it cost or brought in is shared and paid.',
    CLOSED: 'It is over.',
    FAILED: 'It failed.',
    CANCELLED: 'It was cancelled.',
  },
);
export type ActionStage = Static<typeof actionStageSchema>;

/**
 * The names of the mutations that are due in a joint action, the most urgent first. A step that is not due is `false`.
 * Two names are not commands on the joint action. `decide` means that a proposal waits for approval. `enterPayments`
 * comes last, and means that something is still unpaid.
 */
export type Steps = readonly (string | false)[];

/** Some fields of a command's input, mostly ids. */
export type Ids = Readonly<Record<string, unknown>>;

/**
 * For each input field, lists the ids that it can take in a state, the likeliest first. An entry can also be several
 * ids that belong together. `member` is the enterprise that the viewer acts for.
 */
export type FurtherParts<State> = Readonly<
  Record<string, (state: State, member: string | undefined) => Iterable<string | Ids> | undefined>
>;

/** An aggregate whose commands act on a joint action, with the ids that are needed to try these commands. */
export interface CommandTarget {
  readonly aggregate: AnyAggregate;
  /** The field by which its commands name the joint action. */
  readonly id: string;
  /** Lists the ids of the parts that the commands can name, by input field, such as `{ deliveryId: [...] }`. */
  readonly parts?: (
    id: string,
    models: ReadModels,
    viewer: Viewer,
  ) => Promise<Readonly<Record<string, Iterable<string>>>>;
  /** Like `parts`, but commands on these are listed only while they are possible, and are never a next step. */
  readonly furtherParts?: FurtherParts<never>;
  /**
   * Returns what the rules tell members apart by, such as whether they have an order. Of members with equal traits,
   * only a few are tried.
   */
  readonly memberTraits?: (state: never) => (member: EnterpriseId) => readonly (boolean | undefined)[];
  /** Returns the inputs for commands that can't be tried with ids alone, by the command's type. */
  readonly wholeInputs?: (id: string, models: ReadModels) => Promise<Readonly<Record<string, readonly object[]>>>;
}

/** A joint action as the list of its kind shows it. */
export interface Listed {
  readonly id: string;
  readonly title: string;
  readonly phase: string;
  readonly clusterId: string;
  /** Absent for kinds that are opened by their first event, and never on an earlier day. */
  readonly openedAt?: Instant;
  /** The day of an action that was recorded afterwards. */
  readonly happenedAt?: Instant;
  /** The number of the joint action's first event in the log. */
  readonly since: number;
}

/**
 * What the API needs to know about a kind of joint action: its list, the stage of each phase, and its commands.
 * The parameters `action` get an entry of the kind's list. Their type is `never`, so that each kind can use its own.
 */
export interface Kind {
  /** The name of the entity that its module registers. */
  readonly type: string;
  readonly targets: readonly CommandTarget[];
  readonly list: QueryDefinition<PageArgs, Connection<Listed>>;
  readonly stages: Readonly<Record<string, ActionStage>>;
  /** Whether money is still to be paid, for a kind whose phases don't say so. */
  readonly isSettling?: (action: never) => boolean;
  /** Returns what a viewer may see of a joint action. Kinds with `fundingCommands` or `sharingOutCommands` need it. */
  readonly visibility?: (viewer: Viewer, id: string, models: ReadModels) => Promise<Visibility>;
  /** Returns the deadline of a joint action's present stage. */
  readonly dueAt?: (action: never) => Instant | null;
  /** Returns the id of the supplier that was chosen for a joint action. */
  readonly supplierOf?: (action: never, models: ReadModels) => Promise<string | undefined>;
  /** Lists the due steps of a joint action, for all people. Officers' tasks and the page's next step use this list. */
  readonly steps?: (id: string, models: ReadModels, action: never) => Steps | Promise<Steps>;
  /** What people have to do in joint actions of this kind. */
  readonly tasks: readonly FindTasks[];
  /** What lies ahead for a member in them. */
  readonly comingUp?: FindAppointments;
}

/** Commands that several kinds have besides their own. */
export const fundingCommands: CommandTarget = {
  aggregate: funding,
  id: 'actionId',
  memberTraits:
    ({ fundings }: FundingHistory) =>
    (member) => [fundings.some(({ contributions }) => contributions.has(member))],
  furtherParts: {
    grantId: ({ fundings }) =>
      fundings
        .valueSeq()
        .reverse()
        .flatMap(({ grants }) => grants.keys()),
  } satisfies FurtherParts<FundingHistory>,
};
export const sharingOutCommands: CommandTarget = { aggregate: sharingOut, id: 'actionId' };
