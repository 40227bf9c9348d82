// Makes a GraphQL mutation from a command of the domain. The result is a resolver class, which a module lists among its
// providers:
//
//   @Module({ providers: [mutation(PrepareSignInSheet, { creates: ['sheetId', newSheetId] })] })
import type { Type } from '@nestjs/common';
import { Type as Schema, type TObject, type TProperties } from '@sinclair/typebox';
import { omit, pick } from 'es-toolkit';
import { MalformedCommand } from '@jointly/event-store';
import { inputRefusals, parseStreamId, type AnyCommandDefinition, type JsonObject } from '@jointly/kernel';
import { occurredAtField, type Envelope } from '../graphql/types/mutation-payload';
import { payloadType, type PayloadField } from './payload';
import type { Ask } from '../queries/query';
import { findFollowingFields, partsByCommand, reportedForPart, resolvePart, type NamedPart, type Part } from './parts';
import { defineMutation } from './define-mutation';
import type { Answer, CreatedId, MutationHandler, RunOptions } from './handler';

/** `founds` is the input field with the id of the association that the mutation founds. */
export interface MutationOptions extends Pick<RunOptions, 'founds'> {
  /** The things that clients can ask for in the payload. */
  readonly returns?: readonly PayloadField[];
  /** The name of the payload's field for the id of the created thing, and the function that derives this id. */
  readonly creates?: readonly [field: string, id: CreatedId];
  /** Set if the input names a part, such as a delivery. The server then looks up its whole, such as the purchase. */
  readonly part?: Part;
  /**
   * Fields of the command that the input leaves out, since `handle` fills them in. By default, these are the command's
   * `foundByServer`.
   */
  readonly omit?: readonly string[] | undefined;
  /** Further fields of the input. A field with the name of one of the command's fields replaces that field. */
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
  const { returns, founds } = options;
  const [createdIdField, toCreatedId] = options.creates ?? [];
  commandsWithMutation.add(command.type);

  const schema = changeFields(command.input, { omit: command.foundByServer, ...options });
  const part = options.part && resolvePart(schema, options.part);
  if (part) partsByCommand.set(command.type, part);
  const { properties } = part ? part.inputSchema : schema;
  const inputSchema = Schema.Object({ ...(command.mayBeRecordedLater && occurredAtField), ...properties });

  const commandHandler = createHandler(command, schema, options);
  const handler = part ? withIdsFromPart(part, commandHandler) : commandHandler;

  return defineMutation(
    { ...command, input: inputSchema },
    {
      type: payloadType({ name: command.type, returns, created: createdIdField }),
      async resolve(input: Envelope & JsonObject, { run, keptFields }): Promise<Answer> {
        const data = pick(input, Object.keys(schema.properties));
        const answer = await run(input, data, handler, { created: toCreatedId, founds, keptFields });
        if (!part) return answer;
        return { ...answer, userErrors: answer.userErrors.map((error) => reportedForPart(part, error)) };
      },
    },
  );
}

/** Applies the options `omit` and `add` to the schema of a command. */
function changeFields(schema: TObject, { omit: omitted, add: added }: MutationOptions): TObject {
  if (!omitted && !added) return schema;
  return Schema.Object({ ...omit(schema.properties, omitted ?? []), ...added });
}

/** Without `handle` and `normalize`, the input is sent as the command, which validates it. */
function createHandler(
  command: Pick<AnyCommandDefinition, 'type'>,
  schema: TObject,
  { handle, normalize }: MutationOptions,
): MutationHandler {
  const sendCommand: MutationHandler = ({ send }, data) => send(command, data);
  if (!handle && !normalize) return sendCommand;
  return withValidation(schema, handle ?? sendCommand, normalize);
}

/** Adds the ids that the command needs and the input leaves out, such as the id of a delivery's purchase. */
function withIdsFromPart(part: NamedPart, handler: MutationHandler): MutationHandler {
  return withValidation(part.inputSchema, async (context, data) => {
    const partId = data[part.field] as string;
    const ids = await findFollowingFields(part, partId, context.ask);
    return handler(context, { ...data, ...ids });
  });
}

/** Validates the whole input before the first command is sent, since each command only validates its own data. */
function withValidation(
  schema: TObject,
  handler: MutationHandler,
  normalize?: MutationOptions['normalize'],
): MutationHandler {
  return async (context, input) => {
    const data = normalize ? await normalize(input, context.ask) : input;
    const refusals = inputRefusals(schema, data);
    if (refusals.length > 0) throw new MalformedCommand(refusals);
    return handler(context, data);
  };
}
