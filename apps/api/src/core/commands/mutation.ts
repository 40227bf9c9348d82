// Makes a mutation of the API from a command.
import type { Type } from '@nestjs/common';
import { Type as Schema, type TObject, type TProperties } from '@sinclair/typebox';
import { omit } from 'es-toolkit';
import { MalformedCommand } from '@jointly/event-store';
import { inputRefusals, parseStreamId, type AnyCommandDefinition, type JsonObject } from '@jointly/kernel';
import { domainData } from '../graphql/types/input';
import { occurredAtField, type Envelope } from '../graphql/types/mutation-payload';
import { payloadType, type PayloadField } from './payload';
import type { Ask } from '../queries/query';
import { findFollowingFields, reportedForPart, resolvePart, type NamedPart, type Part } from './parts';
import { defineMutation } from './define-mutation';
import type { Answer, CreatedId, MutationHandler, RunOptions } from './handler';

/** `founds` is the input field with the id of the association that the mutation founds. */
export interface MutationOptions extends Pick<RunOptions, 'founds'> {
  /** What to use instead. */
  readonly deprecationReason?: string;
  /** The things that clients can ask for in the payload. */
  readonly returns?: readonly PayloadField[];
  /** The payload's field with the id of the created thing, and how that id is derived from the command's. */
  readonly creates?: readonly [field: string, id: CreatedId];
  /** The part that the input names, such as a delivery. It does not ask for what follows, such as the purchase. */
  readonly part?: Part;
  /** Fields of the command that the input leaves out, since `handle` derives them from it. By default, `foundByServer`. */
  readonly omit?: readonly string[] | undefined;
  /** Fields that the input has besides the command's, or in another form. */
  readonly add?: TProperties;
  /** For mutations that do more than send their data as one command. */
  readonly handle?: MutationHandler;
  /** Changes values that people write in many ways, such as telephone numbers, to one form before they are checked. */
  readonly normalize?: (data: JsonObject, ask: Ask) => Promise<JsonObject>;
}

/** The id of a created thing that has a stream of its own. */
export const idOfStream: CreatedId = (_command, stream) => parseStreamId(stream).id;

const commandsWithMutation = new Set<string>();

/** Whether `mutation()` has made a mutation for this command. */
export const hasMutation = (command: string): boolean => commandsWithMutation.has(command);

/**
 * Makes the mutation for one command: `RegisterDemand` becomes `registerDemand(input: RegisterDemandInput)` and returns
 * a `RegisterDemandPayload`. Its input, its descriptions and its checks are those of the command.
 */
export function mutation(
  command: Pick<AnyCommandDefinition, 'type' | 'description' | 'input' | 'mayBeRecordedLater' | 'foundByServer'>,
  options: MutationOptions = {},
): Type {
  const { returns, creates, founds, deprecationReason } = options;
  commandsWithMutation.add(command.type);
  const schema = changeFields(command.input, { omit: command.foundByServer, ...options });
  const part = options.part && resolvePart(schema, options.part);
  const handleComplete = createHandler(command, schema, options);
  const handleInput = part ? addingIds(part, handleComplete) : handleComplete;
  const { properties } = part?.asked ?? schema;
  const input = Schema.Object({ ...(command.mayBeRecordedLater && occurredAtField), ...properties });
  return defineMutation(
    { ...command, input },
    {
      deprecationReason,
      type: payloadType({ name: command.type, returns, created: creates?.[0] }),
      async resolve(given: Envelope, { run }): Promise<Answer> {
        const answer = await run(given, domainData(schema, given), handleInput, { created: creates?.[1], founds });
        return part
          ? { ...answer, userErrors: answer.userErrors.map((error) => reportedForPart(part, error)) }
          : answer;
      },
    },
  );
}

const changeFields = (schema: TObject, { omit: omitted, add }: MutationOptions): TObject =>
  omitted || add ? Schema.Object({ ...omit(schema.properties, omitted ?? []), ...add }) : schema;

/** Without options, the input is sent as the command, which checks it. */
function createHandler(
  command: Pick<AnyCommandDefinition, 'type'>,
  schema: TObject,
  { handle, normalize }: MutationOptions,
): MutationHandler {
  const sendCommand: MutationHandler = ({ send }, data) => send(command, data);
  return handle || normalize ? checkedFirst(schema, handle ?? sendCommand, normalize) : sendCommand;
}

/** Adds the ids that the command needs and the input leaves out, since they follow from the part that it names. */
const addingIds = (part: NamedPart, steps: MutationHandler): MutationHandler =>
  checkedFirst(part.asked, async (work, data) =>
    steps(work, { ...data, ...(await findFollowingFields(part, data[part.field] as string, work.ask)) }),
  );

/** Checks the whole input before the first command is sent, since each command only checks its own data. */
function checkedFirst(
  schema: TObject,
  steps: MutationHandler,
  normalize?: MutationOptions['normalize'],
): MutationHandler {
  return async (work, given) => {
    const data = normalize ? await normalize(given, work.ask) : given;
    const refusals = inputRefusals(schema, data);
    if (refusals.length > 0) throw new MalformedCommand(refusals);
    return steps(work, data);
  };
}
