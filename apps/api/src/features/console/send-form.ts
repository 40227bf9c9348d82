// Sends the forms of pages as mutations, and that of a supplier as a bid.
import {
  coerceInputValue,
  getNamedType,
  type GraphQLInputObjectType,
  type GraphQLObjectType,
  type GraphQLSchema,
} from 'graphql';
import { bidSchema, type Evidence } from '@jointly/domain';
import { getOrAdd, type JsonObject } from '@jointly/kernel';
import { asSignedList, evidenceOf, joinedPaper, maxScanBytes, UnsupportedPaper } from '@jointly/papers';
import type { ApiError, BidLink, Refusal, Sent, Server } from '@jointly/console-contract';
import { domainData } from '../../core/graphql/types/input';
import { Fault, readKnown } from '../../core/http/fault';
import { bidMutation, type Bidding } from '../tender/bidding.service';
import type { Cookies } from './cookies';
import { readForm, type FormReader } from './form';

interface Payload extends Pick<Sent, 'createdId' | 'secret' | 'listed'> {
  readonly proposals: readonly { readonly kind: string; readonly status: string; readonly noApprover: string | null }[];
  readonly consistencyToken: string | null;
  readonly userErrors: readonly Refusal[];
}

interface Written {
  readonly data: { readonly done: Payload } | null;
  readonly errors?: readonly (ApiError & { readonly extensions: { readonly code: string } })[];
}

interface Read {
  readonly input: object;
  /** Gives a refusal the path of its field in the form. */
  readonly placeInForm: (refusal: Refusal) => Refusal;
}

type Store = (files: readonly File[]) => Promise<Evidence>;

/** Sends forms as mutations. */
export const sendingForms =
  (schema: GraphQLSchema, ask: Server['ask'], cookies: Cookies, store: Store): Server['act'] =>
  async (mutation, form, reader) => {
    // A list that many members signed shows their telephone numbers, so fewer people may look at it.
    const keep: Store = async (files) => (form.has('isSignedList') ? asSignedList(await store(files)) : store(files));
    const read = await readOrRefuse(findInputType(schema, mutation), form, { ...reader, keep });
    if ('refused' in read) return read;
    const answer = await ask(writeDocument(schema, mutation), { input: read.input }).catch(incomplete);
    const { data, errors = [] } = answer as Written;
    if (!data) return { refused: errors.map(({ message, extensions: { code } }) => refuseForm({ code, message })) };
    const { consistencyToken, userErrors, proposals, listed, createdId, secret } = data.done;
    if (consistencyToken) cookies.noteWrite(consistencyToken);
    // The list of proposals is also empty if it could not be read. It then has an error.
    const isUnknown = errors.some(({ path }) => path?.[1] === 'proposals');
    // The check of a gain holds nothing up: what the form did has taken effect.
    const needed = proposals.filter(({ kind }) => kind !== 'GAIN');
    const isWaiting = needed.some(({ noApprover }) => noApprover)
      ? 'nobody'
      : needed.some(({ status }) => status === 'OPEN');
    return {
      refused: userErrors.map(read.placeInForm),
      awaitsApproval: isUnknown ? 'unknown' : isWaiting,
      createdId,
      secret,
      listed: listed === undefined ? null : { entered: 0, updated: 0, ...listed },
    };
  };

type SendBid = (link: BidLink, bid: JsonObject | undefined, scan: Buffer | undefined) => ReturnType<Bidding['send']>;

/** Sends a supplier's form as a bid. Its document is kept with the sealed bid, and not among the other documents. */
export const sendingBids =
  (schema: GraphQLSchema, send: SendBid): Server['bid'] =>
  async (link, form, reader) => {
    if (!form) return send(link, undefined, undefined);
    let scan: Buffer | undefined;
    const keep: Store = async (files) => {
      scan = await joinPaper(files);
      if (scan.length > maxScanBytes) throw new Fault('PAYLOAD_TOO_LARGE', 'The paper is larger than 5 MB.', 413);
      return evidenceOf(scan);
    };
    const type = findInputType(schema, bidMutation);
    const read = await readOrRefuse(type, form, { ...reader, keep });
    if ('refused' in read) return read.refused;
    // What is missing or wrong in the bid is reported by its own schema.
    const given = coerceInputValue(read.input, type, () => undefined) as object;
    const answer = await send(link, domainData(bidSchema, given), scan);
    // The answer is a list of refusals, or a receipt.
    return 'map' in answer ? answer.map(read.placeInForm) : answer;
  };

/** Stores each document once, even if it is attached to many rows. */
export function storingOnce(keep: (paper: Buffer) => Promise<Evidence>): Store {
  const stored = new Map<File, Promise<Evidence>>();
  return (files) => getOrAdd(stored, files[0]!, () => joinPaper(files).then(keep));
}

const joinPaper = async (files: readonly File[]): Promise<Buffer> =>
  joinedPaper(await Promise.all(files.map(async (file) => Buffer.from(await file.arrayBuffer()))));

const findInputType = (schema: GraphQLSchema, mutation: string) =>
  schema.getType(`${mutation[0]!.toUpperCase()}${mutation.slice(1)}Input`) as GraphQLInputObjectType;

/** The mutation, with all that pages need of its payload. Only some create something, count rows or tell a secret. */
function writeDocument(schema: GraphQLSchema, mutation: string): string {
  const payload = getNamedType(schema.getMutationType()!.getFields()[mutation]!.type) as GraphQLObjectType;
  const fields = payload.getFields();
  const created = Object.values(fields).find(({ type }) => String(type) === 'ID');
  return `mutation($input: ${findInputType(schema, mutation).name}!) {
    done: ${mutation}(input: $input) {
      consistencyToken proposals { kind status noApprover } userErrors { code message path values { name text } }
      ${created ? `createdId: ${created.name}` : ''}
      ${fields['listed'] ? 'listed { entered updated }' : ''}
      ${fields['secret'] ? 'secret' : ''}
    }
  }`;
}

/** The sentence about a malformed value begins with its path. Pages mark the field, and say only what is wrong. */
function withoutPath(refusal: Refusal & { readonly path: string }): Refusal {
  const { code, path, message } = refusal;
  if (code !== 'INVALID_INPUT') return refusal;
  // Several numbers are typed into one field.
  const [phone] = /^.*[pP]hones?\b/.exec(path) ?? [];
  if (phone) return { ...refusal, code: 'NOT_A_PHONE', path: phone };
  return { ...refusal, values: [{ name: 'why', text: message.replace(/^\S+ /, '') }] };
}

/** An unclear text and an unsuitable document are reported beside the form, like every other error. */
async function readOrRefuse(
  type: GraphQLInputObjectType,
  form: FormData,
  reader: FormReader,
): Promise<Read | Pick<Sent, 'refused'>> {
  try {
    const { input, unclear, findField } = await readForm(type, form, reader);
    if (unclear.length > 0) return { refused: unclear };
    return { input, placeInForm: (one) => (one.path ? withoutPath({ ...one, path: findField(one.path) }) : one) };
  } catch (error) {
    if (error instanceof Fault || error instanceof UnsupportedPaper)
      return { refused: [refuseForm(readKnown(error)!)] };
    throw error;
  }
}

/** A refusal that is about no single field. */
const refuseForm = ({ code, message }: Refusal): Refusal => ({ code, message, path: null, values: [] });

/** Mercurius throws if a required field is missing. The form is then shown again, with a text for this code. */
function incomplete(error: unknown): Written {
  if ((error as { readonly code?: string }).code !== 'MER_ERR_GQL_VALIDATION') throw error;
  return { data: null, errors: [{ message: '', extensions: { code: 'GRAPHQL_VALIDATION_FAILED' } }] };
}
