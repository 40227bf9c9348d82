// Sends the forms of the console's pages to the API. Most forms become a GraphQL mutation. The form that a supplier
// fills in becomes a sealed bid.
import { upperFirst } from 'es-toolkit';
import {
  coerceInputValue,
  getNamedType,
  type GraphQLInputObjectType,
  type GraphQLObjectType,
  type GraphQLSchema,
} from 'graphql';
import { bidSchema, type Evidence } from '@jointly/domain';
import { getOrAdd, idsOf, orThrow, type JsonObject } from '@jointly/kernel';
import { asSignedList, buildPaperReference, joinedPaper, maxScanBytes, UnsupportedPaper } from '@jointly/papers';
import type { ApiError, BidLink, Refusal, Sent, Server } from '@jointly/console-contract';
import { withEmptyFieldsCleared } from '../../core/commands/kept-fields';
import { domainData } from '../../core/graphql/types/input';
import { Fault, readKnown } from '../../core/http/fault';
import { bidMutation, type Bidding } from '../tender/bidding.service';
import type { Cookies } from './cookies';
import { readForm, type FormReader } from './form';

interface Payload extends Pick<Sent, 'createdId' | 'secret' | 'listed'> {
  readonly proposals: readonly {
    readonly id: string;
    readonly kind: string;
    readonly status: string;
    readonly noApprover: string | null;
  }[];
  readonly consistencyToken: string | null;
  readonly userErrors: readonly Refusal[];
}

interface MutationResponse {
  readonly data: { readonly done: Payload } | null;
  readonly errors?: readonly (ApiError & { readonly extensions: { readonly code: string } })[];
}

interface ParsedForm {
  readonly input: object;
  /** Gives a refusal the path of its field in the form. */
  readonly placeInForm: (refusal: Refusal) => Refusal;
}

/** Stores an attached document (a "paper"), which can be a photo of each page, and returns the reference to it. */
type Store = (files: readonly File[]) => Promise<Evidence>;

/** Returns the function with which a page sends a form as a mutation. */
export function sendingForms(schema: GraphQLSchema, ask: Server['ask'], cookies: Cookies, store: Store): Server['act'] {
  return async (mutation, form, reader) => {
    const keep: Store = async (files) => {
      const evidence = await store(files);
      // A list that many members signed shows their telephone numbers. It is marked, so that fewer people may open it.
      return form.has('isSignedList') ? asSignedList(evidence) : evidence;
    };
    const parsed = await readOrRefuse(findInputType(schema, mutation), form, { ...reader, keep });
    if ('refused' in parsed) return parsed;

    const input = withEmptyFieldsCleared(mutation, parsed.input);
    const response = await ask(writeMutationText(schema, mutation), { input }).catch(answerIncompleteForm);
    const { data, errors = [] } = response as MutationResponse;
    if (!data) return { refused: errors.map(({ message, extensions: { code } }) => refuseForm({ code, message })) };

    const { consistencyToken, userErrors, proposals, listed, createdId, secret } = data.done;
    if (consistencyToken) cookies.noteWrite(consistencyToken);
    // If the proposals could not be read, their list is empty, and the response has an error with their path.
    const areProposalsUnknown = errors.some(({ path }) => path?.[1] === 'proposals');
    const waiting = proposals.filter(isBlocking).filter(({ status }) => status === 'OPEN');
    return {
      refused: userErrors.map(parsed.placeInForm),
      awaitsApproval: areProposalsUnknown ? 'unknown' : findAwaitedApproval(proposals),
      waitingIds: idsOf(waiting),
      waitingKinds: waiting.map(({ kind }) => kind),
      createdId,
      secret,
      listed: listed === undefined ? null : { entered: 0, updated: 0, ...listed },
    };
  };
}

/** A proposal of the kind GAIN blocks nothing. The form has taken effect, and the gain is only checked afterwards. */
const isBlocking = ({ kind }: Payload['proposals'][number]): boolean => kind !== 'GAIN';

/** Whether the form's effect waits for an approval. Returns 'nobody' if there is nobody who could give it. */
function findAwaitedApproval(proposals: Payload['proposals']): boolean | 'nobody' {
  const blockingProposals = proposals.filter(isBlocking);
  if (blockingProposals.some(({ noApprover }) => noApprover)) return 'nobody';
  return blockingProposals.some(({ status }) => status === 'OPEN');
}

type SendBid = (link: BidLink, bid: JsonObject | undefined, scan: Buffer | undefined) => ReturnType<Bidding['send']>;

/** Sends a supplier's form as a bid. Its document is kept with the sealed bid, and not among the other documents. */
export const sendingBids =
  (schema: GraphQLSchema, send: SendBid): Server['bid'] =>
  async (link, form, reader) => {
    if (!form) {
      // A call without a form withdraws the bid.
      const noBid = undefined;
      const noScan = undefined;
      return send(link, noBid, noScan);
    }
    let scan: Buffer | undefined;
    const keep: Store = async (files) => {
      scan = await joinFiles(files);
      if (scan.length > maxScanBytes) throw new Fault('PAYLOAD_TOO_LARGE', 'The paper is larger than 5 MB.', 413);
      return buildPaperReference(scan);
    };
    const type = findInputType(schema, bidMutation);
    const parsed = await readOrRefuse(type, form, { ...reader, keep });
    if ('refused' in parsed) return parsed.refused;
    // GraphQL's errors are ignored here, because the bid's own schema reports what is missing or wrong.
    const ignoreError = () => undefined;
    const bid = coerceInputValue(parsed.input, type, ignoreError) as object;
    const answer = await send(link, domainData(bidSchema, bid), scan);
    // The answer is a list of refusals, or a receipt.
    const isRefusalList = 'map' in answer;
    return isRefusalList ? answer.map(parsed.placeInForm) : answer;
  };

/** Stores each document once, even if it is attached to many rows. */
export function storingOnce(keep: (paper: Buffer) => Promise<Evidence>): Store {
  const stored = new Map<File, Promise<Evidence>>();
  return (files) => {
    const firstFile = orThrow(files[0], 'the first file of a document');
    return getOrAdd(stored, firstFile, () => joinFiles(files).then(keep));
  };
}

const joinFiles = async (files: readonly File[]): Promise<Buffer> =>
  joinedPaper(await Promise.all(files.map(async (file) => Buffer.from(await file.arrayBuffer()))));

const findInputType = (schema: GraphQLSchema, mutation: string) =>
  schema.getType(`${upperFirst(mutation)}Input`) as GraphQLInputObjectType;

/**
 * Writes the GraphQL text of a mutation, with all that pages need of its payload. Only some payloads have the id of a
 * new thing, the number of imported rows, or a secret.
 */
function writeMutationText(schema: GraphQLSchema, mutation: string): string {
  const mutationField = orThrow(schema.getMutationType()?.getFields()[mutation], `the mutation ${mutation}`);
  const payload = getNamedType(mutationField.type) as GraphQLObjectType;
  const fields = payload.getFields();
  const createdIdField = Object.values(fields).find(({ type }) => String(type) === 'ID');
  return `mutation($input: ${findInputType(schema, mutation).name}!) {
    done: ${mutation}(input: $input) {
      consistencyToken proposals { id kind status noApprover } userErrors { code message path values { name text } }
      ${createdIdField ? `createdId: ${createdIdField.name}` : ''}
      ${fields['listed'] ? 'listed { entered updated }' : ''}
      ${fields['secret'] ? 'secret' : ''}
    }
  }`;
}

/**
 * Adapts the refusal of a malformed value to a page. The API's message begins with the path of the field. A page marks
 * the field itself, so the page gets the message without the path, as the value `why`.
 */
function adaptInvalidInput(refusal: Refusal & { readonly path: string }): Refusal {
  const { code, path, message } = refusal;
  if (code !== 'INVALID_INPUT') return refusal;
  // Several telephone numbers are typed into one field, so a path such as "phones.1" is cut to "phones".
  const [phoneFieldPath] = /^.*[pP]hones?\b/.exec(path) ?? [];
  if (phoneFieldPath) return { ...refusal, code: 'NOT_A_PHONE', path: phoneFieldPath };
  const messageWithoutPath = message.replace(/^\S+ /, '');
  return { ...refusal, values: [{ name: 'why', text: messageWithoutPath }, ...(refusal.values ?? [])] };
}

/** Reads a form. Returns refusals instead if a typed text is unclear or an attached document is unsuitable. */
async function readOrRefuse(
  type: GraphQLInputObjectType,
  form: FormData,
  reader: FormReader,
): Promise<ParsedForm | Pick<Sent, 'refused'>> {
  try {
    const { input, unclear, findField } = await readForm(type, form, reader);
    if (unclear.length > 0) return { refused: unclear };
    const placeInForm = (refusal: Refusal): Refusal =>
      refusal.path ? adaptInvalidInput({ ...refusal, path: findField(refusal.path) }) : refusal;
    return { input, placeInForm };
  } catch (error) {
    const isExpected = error instanceof Fault || error instanceof UnsupportedPaper;
    if (!isExpected) throw error;
    const fault = orThrow(readKnown(error), 'the fault for a known error');
    return { refused: [refuseForm(fault)] };
  }
}

/** A refusal that is about no single field. */
const refuseForm = ({ code, message }: Refusal): Refusal => ({ code, message, path: null, values: [] });

/** Mercurius throws if a required field is missing. The form is then shown again, with a text for this code. */
function answerIncompleteForm(error: unknown): MutationResponse {
  if ((error as { readonly code?: string }).code !== 'MER_ERR_GQL_VALIDATION') throw error;
  return { data: null, errors: [{ message: '', extensions: { code: 'GRAPHQL_VALIDATION_FAILED' } }] };
}
