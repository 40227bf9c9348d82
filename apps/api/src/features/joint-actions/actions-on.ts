// Finds out which commands a person may send on a joint action. Each command is tried with an input that has only ids,
// and nothing is recorded. A command that is allowed now is also tried on the states after the coming deadlines. The
// first deadline after which it is refused becomes its `dueAt`.
import { compact, mapAsync } from 'es-toolkit';
import { systemOnly } from '@jointly/domain';
import {
  futureStates,
  oncePerState,
  orThrow,
  type AnyAggregate,
  type AnyCommandDefinition,
  type FutureState,
  type Instant,
  type StreamId,
} from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { isOffered } from '../../core/commands/register-commands';
import { fieldName } from '../../core/graphql/types/field-name';
import { userError, type UserError } from '../../core/graphql/types/mutation-payload';
import { draftCommand, refusalInState } from '../../core/queries/refusal';
import type { Viewer } from '../../core/rights/viewer';
import type { CommandTarget, Ids } from './kind';
import { withExplainedRefusals, type ExplainedRefusal } from './optional-fields';

export interface ViewerAction {
  readonly command: string;
  readonly dueAt: Instant | null;
  readonly refusal: UserError | null;
  readonly dependsOn: readonly string[];
}

/** The number of coming deadlines that are checked. Later ones do not matter today. */
const deadlinesChecked = 3;

/**
 * The states that a joint action will have after its coming deadlines. They are cached, since a deadline can calculate
 * the price of every member, and a page asks for the same joint action several times.
 */
export const statesAtDeadlines = oncePerState((state: object, aggregate: AnyAggregate, stream: StreamId) => [
  ...futureStates(aggregate, stream, state, deadlinesChecked),
]);

/** A command, with the inputs that are tried for it: one for each part of the joint action that it can name. */
interface Candidate {
  readonly definition: AnyCommandDefinition;
  readonly inputs: readonly object[];
}

/** The commands of an aggregate that people can send as mutations. */
export const listCommands = ({ aggregate }: CommandTarget): AnyCommandDefinition[] =>
  aggregate.commands.filter(({ type, policies }) => isOffered(type) && !policies.includes(systemOnly));

/** The fields for required ids that are not given, such as `deliveryId`. */
export function listMissingIds({ input }: AnyCommandDefinition, ids: Ids): string[] {
  const { properties, required = [] } = input;
  const isId = (field: string) => orThrow(properties[field], 'the schema of a required field').title === 'ID';
  return required.filter((field) => isId(field) && !(field in ids));
}

/**
 * The commands on a joint action that the viewer may send. `refusal` says why a command is not possible now. `dueAt` is
 * the deadline after which it is no longer possible.
 * @param ids the ids in the commands' input that are given: of the joint action and, for a member, of its enterprise
 * @param onlyMutations the mutations to check; all if absent
 */
export async function actionsOn(
  target: CommandTarget,
  ids: Ids,
  viewer: Viewer,
  models: ReadModels,
  onlyMutations?: readonly string[],
): Promise<ViewerAction[]> {
  const { aggregate, id: idField, parts, wholeInputs } = target;
  const partIds = (await parts?.(ids[idField] as string, models, viewer)) ?? {};
  const inputsByType = await wholeInputs?.(ids[idField] as string, models);
  const candidates = listCommands(target)
    // A command that takes none of the ids sets up something new.
    .filter(({ type, input }) => Object.keys(ids).some((field) => field in input.properties) || inputsByType?.[type])
    .filter(({ type }) => !onlyMutations || onlyMutations.includes(fieldName(type)))
    .map((definition) => ({
      definition,
      inputs: inputsByType?.[definition.type] ?? listInputs(definition, ids, partIds),
    }))
    .filter(({ inputs }) => inputs.length > 0);
  const [firstCandidate] = candidates;
  if (!firstCandidate) return [];
  // All commands of an aggregate are decided on the same stream, so the first one is enough to find it.
  const { definition, inputs } = firstCandidate;
  const now = models.clock.now();
  const firstCommand = draftCommand(definition, inputs[0] ?? ids, viewer, now);
  const { stream, state } = await models.load(definition.stream(firstCommand));
  const presentState = { due: now, state };
  const futureStatesAtDeadlines = statesAtDeadlines(state as object, aggregate, stream);
  const actions = await mapAsync(candidates, (candidate) =>
    checkCandidate(candidate, presentState, futureStatesAtDeadlines, viewer, models),
  );
  return compact(actions);
}

/**
 * The inputs with which a command is tried: one for each part that it can name. A command that needs ids of two
 * different parts gets none, and is left to `findFurtherActions`.
 */
function listInputs(definition: AnyCommandDefinition, ids: Ids, partIds: Readonly<Record<string, Iterable<string>>>) {
  const [partField, ...furtherFields] = listMissingIds(definition, ids);
  const hasAllIds = partField === undefined;
  if (hasAllIds) return [ids];
  if (furtherFields.length > 0) return [];
  // A person who records something about a member is assumed to have the member's signed paper.
  const signedPaper = partField === 'enterpriseId' ? { evidence: {} } : {};
  const idsToTry = [...(partIds[partField] ?? [])];
  return idsToTry.map((partId) => ({ ...ids, [partField]: partId, ...signedPaper }));
}

/** Tries a command now and after each deadline. Returns undefined if the viewer has no right to send the command. */
async function checkCandidate(
  { definition, inputs }: Candidate,
  presentState: FutureState,
  futureStatesAtDeadlines: readonly FutureState[],
  viewer: Viewer,
  models: ReadModels,
): Promise<ViewerAction | undefined> {
  const explained = withExplainedRefusals(definition);
  /** Returns undefined if any of the inputs is accepted, and otherwise the refusal of the first input. */
  const findRefusal = async (state: FutureState): Promise<ExplainedRefusal | undefined> => {
    const refusals = await mapAsync(inputs, (input) => refusalInState(explained, input, viewer, models, state));
    const isAnyAccepted = refusals.some((inputRefusal) => inputRefusal === undefined);
    return isAnyAccepted ? undefined : refusals[0];
  };
  const command = fieldName(definition.type);
  const refusal = await findRefusal(presentState);
  if (refusal?.code === 'NOT_PERMITTED') return undefined;
  if (refusal) return { command, dueAt: null, refusal: userError(refusal), dependsOn: refusal.dependsOn ?? [] };
  const dueAt = await findDueAt(futureStatesAtDeadlines, async (state) => !(await findRefusal(state)));
  return { command, dueAt, refusal: null, dependsOn: [] };
}

/** The first deadline after which an action is no longer possible. */
export async function findDueAt(
  states: readonly FutureState[],
  isPossibleIn: (state: FutureState) => Promise<boolean>,
): Promise<Instant | null> {
  for (const state of states) {
    if (!(await isPossibleIn(state))) return state.due;
  }
  return null;
}
