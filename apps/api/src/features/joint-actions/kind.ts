// What the API has to know about each kind of joint action.
import type { Static } from '@sinclair/typebox';
import { funding, sharingOut } from '@jointly/domain';
import { enumSchema, type AnyAggregate, type Instant } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import type { Connection } from '../../core/graphql/types/connection';
import type { PageArgs } from '../../core/fields/general.args';
import type { QueryDefinition } from '../../core/queries/query';
import type { Viewer } from '../../core/rights/viewer';
import type { Visibility } from '../../core/rights/visibility';
import type { FindTasks } from './tasks';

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
 * The mutations that are due in a joint action, the most urgent first. One that does not apply is `false`. Two of them
 * are no commands on the joint action: `decide` says that an approval is awaited, and `enterPayments`, which comes last,
 * that it has open items.
 */
export type Steps = readonly (string | false)[];

/** Commands on a joint action. */
export interface CommandTarget {
  readonly aggregate: AnyAggregate;
  /** The field by which its commands name the joint action. */
  readonly id: string;
  /** The parts that its commands can name, such as a delivery or an offer, by field. */
  readonly parts?: (
    id: string,
    models: ReadModels,
    viewer: Viewer,
  ) => Promise<Readonly<Record<string, Iterable<string>>>>;
}

/** A joint action as the list of its kind shows it. */
export interface Listed {
  readonly id: string;
  readonly title: string;
  readonly phase: string;
  readonly clusterId: string;
  /** Absent for kinds that are opened by their first event, and never on an earlier day. */
  readonly openedAt?: Instant;
  /** The number of the first event about it. */
  readonly since: number;
}

/** What the API needs to know about a kind of joint action: its list, the stage of each phase, and its commands. */
export interface Kind {
  /** The name of the entity that its module registers. */
  readonly type: string;
  readonly targets: readonly CommandTarget[];
  readonly list: QueryDefinition<PageArgs, Connection<Listed>>;
  readonly stages: Readonly<Record<string, ActionStage>>;
  /** What a viewer may see of one. Needed by kinds with `fundingCommands` or `sharingOutCommands`. */
  readonly visibility?: (viewer: Viewer, id: string, models: ReadModels) => Promise<Visibility>;
  /** When its current stage ends by itself. */
  readonly dueAt?: (action: never) => Instant | null;
  /** The id of the supplier that was chosen for it. */
  readonly supplierOf?: (action: never, models: ReadModels) => Promise<string | undefined>;
  /** What is due in one, whoever has to do it. Officers' tasks and the next step on its page both follow from it. */
  readonly steps?: (id: string, models: ReadModels, action: never) => Steps | Promise<Steps>;
  /** What people have to do in joint actions of this kind. */
  readonly tasks: readonly FindTasks[];
}

/** Commands that several kinds have besides their own. */
export const fundingCommands: CommandTarget = { aggregate: funding, id: 'actionId' };
export const sharingOutCommands: CommandTarget = { aggregate: sharingOut, id: 'actionId' };
