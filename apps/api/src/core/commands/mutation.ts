// Makes a mutation of the API from a command.
import type { Type } from '@nestjs/common';
import { Args, Context, Mutation, Resolver } from '@nestjs/graphql';
import { Type as Schema, type TObject } from '@sinclair/typebox';
import { MalformedCommand } from '@jointly/event-store';
import { inputRefusals, parseStreamId, type AnyCommandDefinition, type JsonObject } from '@jointly/kernel';
import { Costs } from '../graphql/cost';
import { fieldName } from '../graphql/field-name';
import { domainData, inputType } from '../graphql/input';
import { occurredAtField, envelope, type Envelope } from '../graphql/mutation.graphql';
import type { RequestContext } from '../graphql/context';
import { payloadType, type PayloadField } from '../graphql/payload';
import type { Ask } from '../queries/queries';
import { followingFrom, partNamedIn, reportedForPart, type NamedPart, type Part } from './parts';
import { Mutations, type Answer, type MutationHandler, type RunOptions } from './mutations';

/** `founds` is the input field with the id of the association that the mutation founds. */
interface MutationOptions extends Pick<RunOptions, 'founds'> {
  /** The things that clients can ask for in the payload. */
  readonly returns?: readonly PayloadField[];
  /** The payload's field with the id of the created thing, and how that id is derived from the command's. */
  readonly creates?: readonly [field: string, id: NonNullable<RunOptions['created']>];
  /** The part that the input names, such as a delivery. It does not ask for what follows, such as the purchase. */
  readonly part?: Part;
  /** For mutations that do more than send their data as one command. */
  readonly handle?: MutationHandler;
  /** Changes values that people write in many ways, such as telephone numbers, to one form before they are checked. */
  readonly normalize?: (data: JsonObject, ask: Ask) => Promise<JsonObject>;
}

/** The cost of writing in the work budget. It is higher than the time suggests, since events are stored forever. */
const writing = 500;

/** The id of a created thing that has a stream of its own. */
export const idOfStream: NonNullable<RunOptions['created']> = (_command, stream) => parseStreamId(stream).id;

const offeredCommands = new Set<string>();

/** Whether a command has a mutation of its own. Commands that decide on proposals have none. */
export const isOffered = (command: string): boolean => offeredCommands.has(command);

/**
 * Makes the mutation for one command: `RegisterDemand` becomes `registerDemand(input: RegisterDemandInput)` and returns
 * a `RegisterDemandPayload`. Its input, its descriptions and its checks are those of the command.
 */
export function mutation(
  command: Pick<AnyCommandDefinition, 'type' | 'description' | 'input' | 'mayBeRecordedLater'>,
  { returns, creates, part: about, handle, founds, normalize }: MutationOptions = {},
): Type<object> {
  const { type, description, input: schema } = command;
  const name = fieldName(type);
  offeredCommands.add(type);
  const part = about && partNamedIn(schema, about);
  const { properties } = part?.asked ?? schema;
  const fields = { ...envelope.properties, ...(command.mayBeRecordedLater && occurredAtField), ...properties };
  const Input = inputType(class {}, `${type}Input`, Schema.Object(fields, { description }));
  const Payload = payloadType({ name: type, returns, created: creates?.[0] });
  const handleComplete: MutationHandler = handle
    ? checkedFirst(schema, handle, normalize)
    : ({ send }, data) => send(command, data);
  const handleInput = part ? addingIds(part, handleComplete) : handleComplete;

  @Resolver()
  class CommandMutation {
    constructor(private readonly mutations: Mutations) {}

    /** The method has the mutation's name, so that stack traces show it. */
    @Mutation(() => Payload, { name, description })
    @Costs(writing)
    async [name](
      @Args('input', { type: () => Input }) input: Envelope,
      @Context() context: RequestContext,
    ): Promise<Answer> {
      const answer = await this.mutations.run(context, input, domainData(schema, input), handleInput, {
        created: creates?.[1],
        founds,
      });
      return part ? { ...answer, userErrors: answer.userErrors.map((error) => reportedForPart(part, error)) } : answer;
    }
  }
  return Object.defineProperty(CommandMutation, 'name', { value: type });
}

/** Adds the ids that the command needs and the input leaves out, since they follow from the part that it names. */
const addingIds = (part: NamedPart, steps: MutationHandler): MutationHandler =>
  checkedFirst(part.asked, async (work, data) =>
    steps(work, { ...data, ...(await followingFrom(part, data[part.field] as string, work.ask)) }),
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
