// Finds out whether a person lacks the right to send a command, whatever they fill in, so that a page need not offer
// its form. A "draft" is the command with the ids that are known so far. The command's own rules are tried with each
// firm, person, cluster and book that could give the person a right. In doubt, nothing is refused here, since the rules
// run again when the command is sent.
import { attempt, mapAsync, uniq } from 'es-toolkit';
import { Map } from 'immutable';
import {
  associationBook,
  associationStream,
  bookOf,
  ownedId,
  withAssociation,
  type AssociationState,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { AnyCommandDefinition, Command, CommandId, Refusal, StreamId } from '@jointly/kernel';
import { draftCommand } from '../../core/queries/refusal';
import { loadHeldOffices } from '../../core/rights/offices';
import type { Viewer } from '../../core/rights/viewer';
import { listMissingIds } from '../joint-actions/actions-on';
import type { Draft } from './draft';

/** These refusals say that the person may not send the command. Any other may be due to the incomplete input. */
const refusalsOfSender = [
  'NOT_PERMITTED',
  'NO_MANDATE',
  'CDA_IS_IMPARTIAL',
  'OWN_MATTER',
  'OWN_PAYMENT',
  'ASSOCIATION_CLOSED',
];

const draftId = '00000000-0000-4000-8000-000000000000' as CommandId;
/** Stands for a required id that the draft lacks. */
const unknownId = 'not_chosen';
/** Stands for any member or person with whom the viewer has nothing to do. */
const strangerId = 'any_stranger';
const strangerState = { status: 'REGISTERED', membership: 'MEMBER', mandates: Map() };
const mostInputs = 20;

/** Returns a refusal only if the sender is refused with every input that is tried. */
export async function findSenderRefusal(draft: Draft, viewer: Viewer, models: ReadModels) {
  const inputs = await listInputs(draft, viewer, models);
  if (inputs.length > mostInputs) return undefined;
  const refusals: Refusal[] = [];
  for (const input of inputs) {
    const refusal = await tryInput(draft, input, viewer, models);
    if (!refusal || !refusalsOfSender.includes(refusal.code)) return undefined;
    refusals.push(refusal);
  }
  return refusals[0];
}

/** Combines the known ids with each choice that could give the viewer a right. */
async function listInputs({ definition, ids, about }: Draft, viewer: Viewer, models: ReadModels): Promise<object[]> {
  const { properties } = definition.input;
  const firmIds = [...(await viewer.ownEnterprises()), strangerId];
  // A draft does not say whose account it is about. So a right on any account in any book is enough.
  if ('party' in properties) {
    const consortiumIds = (await loadHeldOffices(viewer, models)).map(({ consortiumId }) => consortiumId);
    return [undefined, ...consortiumIds].flatMap((book) =>
      firmIds.map((id) => ({ book, party: { kind: 'MEMBER', id } })),
    );
  }
  const choices = {
    enterpriseId: firmIds,
    memberId: firmIds,
    personId: [strangerId, viewer.person],
    clusterId: await listOwnClusters(viewer, models),
    book: uniq([bookOf(about), associationBook]).map((book) => (book === associationBook ? undefined : book)),
  };
  let inputs: object[] = [ids];
  for (const [field, values] of Object.entries(choices)) {
    const isChosenLater = field in properties && !(field in ids) && values.length > 0;
    if (isChosenLater) inputs = inputs.flatMap((input) => values.map((value) => ({ ...input, [field]: value })));
  }
  return inputs;
}

/** The clusters to which the viewer's roles are limited. */
async function listOwnClusters({ association, person, isLimited }: Viewer, models: ReadModels): Promise<string[]> {
  if (!isLimited) return [];
  const { state } = await models.load<AssociationState>(associationStream(association));
  if (state.status === 'ABSENT') return [];
  return state.grants.flatMap(({ personId, clusterIds = [] }) => (personId === person ? clusterIds : []));
}

/**
 * Loads the streams that the command would read, runs its rules, and returns the first refusal. A rule that throws
 * needs more than the draft has, and is skipped.
 */
async function tryInput({ definition, ids, about }: Draft, input: object, viewer: Viewer, models: ReadModels) {
  const placeholders = listMissingIds(definition, ids).map((field) => [field, ownedId(unknownId, bookOf(about))]);
  const data = { ...Object.fromEntries(placeholders), ...input } as object;
  const command = { ...draftCommand(definition, data, viewer, models.clock.now()), id: draftId };
  const [, stream] = attempt(() => definition.stream(command));
  if (!stream || stream.includes(unknownId)) return findClosedRefusal(definition, command, models);

  const load = async (id: StreamId) => (id.endsWith(strangerId) ? { state: strangerState } : models.load(id));
  const { state } = await load(stream);
  const [, namedByInput] = attempt(() => definition.lookups?.(command));
  const [, namedByState] = attempt(() => definition.lookupsOf?.(state, viewer.association));
  const lookups = Object.entries<StreamId>({ ...(namedByInput ?? withAssociation(command)), ...namedByState });
  const known = Object.fromEntries(await mapAsync(lookups, async ([name, id]) => [name, await load(id)] as const));

  const unfilledCommand = { ...command, data: guardEmptyFields(definition, input) };
  for (const policy of definition.policies) {
    const [, refusal] = attempt(() => policy(unfilledCommand, state, known));
    if (refusal) return refusal;
  }
  return undefined;
}

/** A command's first rule checks that the association is open. It needs neither the input nor the command's stream. */
async function findClosedRefusal(
  { policies: [firstRule] }: AnyCommandDefinition,
  command: Command,
  models: ReadModels,
) {
  const association = await models.load(associationStream(models.association));
  const [, refusal] = attempt(() => firstRule?.(command, undefined, { association }));
  return refusal?.code === 'ASSOCIATION_CLOSED' ? refusal : undefined;
}

const emptyField = new Error('This field has no value yet.');

/**
 * Wraps the input so that reading an empty field throws. Optional fields throw too, since filling one in may lift a
 * refusal.
 */
const guardEmptyFields = ({ input: { properties } }: AnyCommandDefinition, input: object): object =>
  new Proxy(input, {
    get(target, field): unknown {
      if (field in properties && !(field in target)) throw emptyField;
      return Reflect.get(target, field);
    },
  });
