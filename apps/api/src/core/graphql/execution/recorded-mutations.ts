// Makes sure that a client learns that its mutation was recorded, even if reading a part of the payload fails
// afterwards. The request is then executed a second time, with the stored result of the mutation and without the
// payload's lists.
import { orThrow } from '@jointly/kernel';
import {
  execute,
  getNamedType,
  GraphQLError,
  isListType,
  isNonNullType,
  isObjectType,
  responsePathAsArray,
  type ExecutionArgs,
  type ExecutionResult,
  type GraphQLField,
  type GraphQLResolveInfo,
  type GraphQLSchema,
} from 'graphql';
import { Fault } from '../../http/fault';
import type { RequestContext } from '../context';

/** What is noted about a request, in case its answer has to be made again. */
export interface MutationRequest extends RequestContext {
  /** Set before the request is executed. */
  sent: ExecutionArgs;
  /** Set once the mutation was carried out or refused. */
  decided?: { readonly answer: unknown };
  /** Set while the answer is made again. Called for each list that is left empty. */
  onLeftOut?: (info: GraphQLResolveInfo) => void;
}

type Field = GraphQLField<unknown, MutationRequest>;

/**
 * Wraps the resolvers of all mutations, so that a request can be executed a second time. The second execution reuses
 * the mutation's stored result, and leaves the payload's lists empty.
 */
export function recordedMutations(schema: GraphQLSchema): GraphQLSchema {
  for (const mutation of Object.values<Field>(schema.getMutationType()?.getFields() ?? {})) {
    runOnce(mutation);
    const payload = getNamedType(mutation.type);
    if (isObjectType(payload)) Object.values<Field>(payload.getFields()).filter(readsList).forEach(allowLeavingOut);
  }
  return schema;
}

/** Whether a payload's field loads a non-null list. Only the failure of such a field makes the whole answer null. */
const readsList = ({ name, type, resolve }: Field): boolean =>
  name !== 'userErrors' && resolve !== undefined && isNonNullType(type) && isListType(type.ofType);

const requireResolver = ({ name, resolve }: Field) => orThrow(resolve, `the resolver of ${name}`);

function runOnce(field: Field): void {
  const resolve = requireResolver(field);
  field.resolve = async (root, args, context, info) => {
    context.decided ??= { answer: await resolve(root, args, context, info) };
    return context.decided.answer;
  };
}

function allowLeavingOut(field: Field): void {
  const resolve = requireResolver(field);
  field.resolve = (payload, args, context, info) => {
    if (!context.onLeftOut) return resolve(payload, args, context, info);
    context.onLeftOut(info);
    return [];
  };
}

/**
 * Executes the request again, with the payload's lists left empty and with `cause` as the error of each list. Other
 * fields are not read twice, since a request caches the answers of its queries.
 */
export async function answerWithoutLists(context: MutationRequest, cause: Fault): Promise<ExecutionResult> {
  const errorsOfEmptyLists: GraphQLError[] = [];
  context.onLeftOut = ({ fieldNodes: nodes, path }) => {
    errorsOfEmptyLists.push(
      new GraphQLError(cause.message, { nodes, path: responsePathAsArray(path), originalError: cause }),
    );
  };
  const { data, errors = [] } = await execute(context.sent);
  return { data: data ?? null, errors: [...errorsOfEmptyLists, ...errors] };
}

const whollyRecordedMessage =
  'The mutation is recorded, except what userErrors names. This part of its answer can’t be read now. Ask for it later, with the consistencyToken.';
const partlyRecordedMessage =
  'A part of this was recorded, and the rest has to wait. Send it again with the same idempotencyKey: nothing is recorded twice.';

/**
 * Adds the consistency token to a fault if the request has recorded something before it failed. A 503 also gets a
 * message that says so, so that nobody enters the same thing a second time.
 */
export function afterRecording(fault: Fault, { tokenOfRecorded, decided }: MutationRequest): Fault {
  if (!tokenOfRecorded) return fault;
  const { code, status, extensions } = fault;
  const recordedMessage = decided ? whollyRecordedMessage : partlyRecordedMessage;
  const message = status === 503 ? recordedMessage : fault.message;
  return new Fault(code, message, status, { ...extensions, consistencyToken: tokenOfRecorded() });
}
