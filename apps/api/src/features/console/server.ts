import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { coerceInputValue, getNamedType, type GraphQLInputObjectType, type GraphQLObjectType } from 'graphql';
import { bidSchema, type Evidence } from '@jointly/domain';
import { holderOfSession } from '@jointly/installation';
import type { Clock, JsonObject } from '@jointly/kernel';
import type { SessionGrant } from '@jointly/privacy';
import { UnreadableTable, readTableInThread, readTextInThread } from '@jointly/tables';
import { asSignedList, evidenceOf, joinedPaper, maxScanBytes, UnsupportedPaper } from '@jointly/papers';
import { myDayPath, type Answer, type ApiError, type BidLink, type Sent, type Server } from '@jointly/console-contract';
import { type EvidenceFiles } from '../papers/evidence-files.service';
import { costOfList } from '../../core/graphql/limits/cost';
import { domainData } from '../../core/graphql/types/input';
import type { WorkBudget } from '../../core/graphql/limits/work-budget';
import { Fault, readKnown } from '../../core/http/fault';
import { userError, type UserError } from '../../core/graphql/types/mutation-payload';
import type { LogExports } from '../log-export/log-exports.service';
import type { MessagePages } from '../messages/message-pages.service';
import type { BrowserSessions } from '../sessions/browser-sessions.service';
import { bidMutation, type Bidding } from '../tender/bidding.service';
import { inputOf } from './form';

export interface ConsoleParts {
  readonly budget: WorkBudget;
  readonly sessions: BrowserSessions;
  readonly clock: Clock;
  /** The server's public address, if it is behind a proxy. */
  readonly publicUrl?: string | undefined;
  readonly papers: Pick<EvidenceFiles, 'keep'>;
  readonly messages?: MessagePages;
  readonly bidding: Bidding;
  readonly exports: Pick<LogExports, 'send'>;
}

/** The browser sends a copy of each session to the page "My day", under the name of its association. */
const copyOf = (association: string): string => `session-${association}`;

export type PageRequest = FastifyRequest<{ Params: { association?: string } }>;

/** Makes the `Server` for one request, with the rights of the browser's session. */
export async function serverFor(
  { sessions, clock, papers, budget, messages, bidding }: ConsoleParts,
  http: FastifyInstance,
  request: PageRequest,
  reply: FastifyReply,
  secure: boolean,
): Promise<Server> {
  const association = request.params.association ?? '';
  const cookies = new Cookies(association, request, reply, secure);
  const grant = await sessions.holderOf(request.cookies['session'], association);
  const renewed = grant && sessions.renewed(grant, request.headers['user-agent']);
  if (renewed) cookies.remember(association, renewed);
  const askAs =
    (who: SessionGrant | undefined): Server['ask'] =>
    async (document, variables = {}) => {
      if (!who) throw new Fault('UNAUTHENTICATED', 'Sign in first.', 401);
      const holder = holderOfSession(who);
      const { association } = who;
      const context = { holder, correlationId: request.id, association, atLeast: cookies.written, isPage: true };
      const answer = (await reply.graphql(document, context, variables)) as Answer;
      cookies.noteErrors(answer.errors);
      return answer;
    };
  const ask = askAs(grant);
  return {
    now: clock.now(),
    signedIn: grant !== undefined,
    async everywhere() {
      const grants = await Promise.all(cookies.copies.map(([id, session]) => sessions.holderOf(session, id)));
      return grants.flatMap((one) => (one ? [{ association: one.association, ask: askAs(one) }] : []));
    },
    ask,
    act: sendingForms(http, ask, cookies, storingOnce(papers, grant)),
    ...readingLists(budget, grant),
    keptColumns: { text: request.cookies['columns'] ?? '', keep: (text) => cookies.keepColumns(text) },
    async enter(code) {
      const entered = await sessions.enter(code, request.headers['user-agent']);
      if ('code' in entered) return { ...userError(entered), path: null };
      cookies.remember(entered.association, entered.cookie);
      return { association: entered.association };
    },
    async leave() {
      cookies.forget();
      if (grant) await sessions.leave(grant);
    },
    ...(messages && { messages }),
    invitation: (link) => bidding.invitation({ ...link, address: request.ip }),
    bid: sendingBids(http, (link, ...bid) => bidding.send({ ...link, address: request.ip }, ...bid)),
  };
}

/** For this many seconds after a write, answers wait until they include it. While read models lag, that time begins anew. */
const freshSeconds = 60;

/** The cookies of a browser in one association: its session, and how far it has written. */
class Cookies {
  /** The consistency token of the last write. Answers include everything up to it. */
  written: string | undefined;
  private readonly options;

  constructor(
    private readonly association: string,
    private readonly request: PageRequest,
    private readonly reply: FastifyReply,
    secure: boolean,
  ) {
    this.written = request.cookies['written'];
    this.options = { path: `/${association}`, httpOnly: true, sameSite: 'lax', secure } as const;
  }

  /** Remembers a write for the browser's next requests, and for answers in this request, which must include it too. */
  noteWrite(consistencyToken: string): void {
    this.written = consistencyToken;
    this.reply.setCookie('written', consistencyToken, { ...this.options, maxAge: freshSeconds });
  }

  /** A fault names what was recorded before it. While read models lag, the browser must not forget what it wrote. */
  noteErrors(errors: Answer['errors'] = []): void {
    for (const { extensions: { code, consistencyToken } = {} } of errors) {
      if (typeof consistencyToken === 'string') this.noteWrite(consistencyToken);
      else if (code === 'PROJECTION_BEHIND' && this.written) this.noteWrite(this.written);
    }
  }

  remember(id: string, session: string): void {
    const forMonths = { ...this.options, maxAge: 180 * 86_400 };
    this.reply.setCookie('session', session, { ...forMonths, path: `/${id}` });
    this.reply.setCookie(copyOf(id), session, { ...forMonths, path: myDayPath });
  }

  keepColumns(text: string): void {
    this.reply.setCookie('columns', text, { ...this.options, maxAge: 400 * 86_400 });
  }

  forget(): void {
    this.reply.clearCookie('session', this.options);
    this.reply.clearCookie(copyOf(this.association), { ...this.options, path: myDayPath });
  }

  /** The sessions in all associations, which only the page `/my-day` gets. */
  get copies(): [association: string, session: string | undefined][] {
    const ids = Object.keys(this.request.cookies).map((name) => /^session-(.*)$/.exec(name)?.[1] ?? '');
    return ids.map((id) => [id, this.request.cookies[copyOf(id)]]);
  }
}

/** Stores each document once, even if it is attached to many rows. */
function storingOnce(papers: ConsoleParts['papers'], grant: SessionGrant | undefined) {
  const stored = new Map<File, Promise<Evidence>>();
  return (files: readonly File[]): Promise<Evidence> => {
    const { association } = grant!;
    const evidence =
      stored.get(files[0]!) ?? paperIn(files).then((bytes) => papers.keep(holderOfSession(grant!), association, bytes));
    stored.set(files[0]!, evidence);
    return evidence;
  };
}

const inputTypeOf = (http: FastifyInstance, mutation: string) =>
  http.graphql.schema.getType(`${mutation[0]!.toUpperCase()}${mutation.slice(1)}Input`) as GraphQLInputObjectType;

/** The mutation, with all that pages need of its payload. Only some create something, count rows or tell a secret. */
function documentFor(http: FastifyInstance, mutation: string): string {
  const payload = getNamedType(http.graphql.schema.getMutationType()!.getFields()[mutation]!.type) as GraphQLObjectType;
  const fields = payload.getFields();
  const created = Object.values(fields).find(({ type }) => String(type) === 'ID');
  return `mutation($input: ${inputTypeOf(http, mutation).name}!) {
    done: ${mutation}(input: $input) {
      consistencyToken proposals { status } userErrors { code message path values { name text } }
      ${created ? `createdId: ${created.name}` : ''}
      ${fields['listed'] ? 'listed { entered updated }' : ''}
      ${fields['secret'] ? 'secret' : ''}
    }
  }`;
}

/** Sends forms as mutations. */
const sendingForms =
  (
    http: FastifyInstance,
    ask: Server['ask'],
    cookies: Cookies,
    store: (files: readonly File[]) => Promise<Evidence>,
  ): Server['act'] =>
  async (mutation, form, reading) => {
    const type = inputTypeOf(http, mutation);
    // A list that many members signed shows their telephone numbers, so fewer people may look at it.
    const keep = async (files: readonly File[]) =>
      form.has('isSignedList') ? asSignedList(await store(files)) : store(files);
    const read = await inputOf(type, form, { ...reading, keep }).catch(asFault);
    if (read instanceof Fault) return { refused: refusedBy(read) };
    const { input, unclear, fieldOf } = read;
    if (unclear.length > 0) return { refused: unclear };
    const { data, errors } = (await ask(documentFor(http, mutation), { input }).catch(incomplete)) as Written;
    if (!data)
      return {
        refused: (errors ?? []).map(({ message, extensions: { code } }) => ({ code, message, path: null, values: [] })),
      };
    const { consistencyToken, userErrors, listed, createdId, secret } = data.done;
    const refused = userErrors.map((one) => inForm(one, fieldOf));
    if (consistencyToken) cookies.noteWrite(consistencyToken);
    return {
      refused,
      awaitsApproval: awaitsApproval(data.done, errors),
      createdId,
      secret,
      listed: listed === undefined ? null : { entered: 0, updated: 0, ...listed },
    };
  };

/** The list of proposals is also empty if it could not be read. It then has an error. */
const awaitsApproval = ({ proposals }: Done, errors: Written['errors'] = []): boolean | 'unknown' =>
  errors.some(({ path }) => path?.[1] === 'proposals') ? 'unknown' : proposals.some(({ status }) => status === 'OPEN');

/** Reads lists. The work counts against the budget of the person who sent them. */
function readingLists(budget: WorkBudget, grant: SessionGrant | undefined): Pick<Server, 'textOf' | 'tableOf'> {
  const reading = async <Read>(size: number, read: () => Promise<Read>) => {
    budget.spend(holderOfSession(grant!), costOfList(size));
    return read().catch((error: unknown) => {
      if (error instanceof UnreadableTable) return { reason: error.reason };
      throw error;
    });
  };
  return {
    textOf: (file) => reading(file.size, async () => readTextInThread(await bytesOf(file))),
    tableOf: (list) =>
      typeof list === 'string'
        ? reading(list.length, () => readTableInThread(list))
        : reading(list.size, async () => readTableInThread(await bytesOf(list))),
  };
}

type SendBid = (link: BidLink, bid: JsonObject | undefined, scan: Buffer | undefined) => ReturnType<Bidding['send']>;

/** Sends a supplier's form as a bid. Its document is kept with the sealed bid, and not among the other documents. */
const sendingBids =
  (http: FastifyInstance, send: SendBid): Server['bid'] =>
  async (link, form, reading) => {
    const type = inputTypeOf(http, bidMutation);
    let scan: Buffer | undefined;
    const keep = async (files: readonly File[]) => {
      scan = await paperIn(files);
      if (scan.length > maxScanBytes) throw new Fault('PAYLOAD_TOO_LARGE', 'The paper is larger than 5 MB.', 413);
      return evidenceOf(scan);
    };
    const read = form && (await inputOf(type, form, { ...reading, keep }).catch(asFault));
    if (read instanceof Fault) return refusedBy(read);
    if (read && read.unclear.length > 0) return read.unclear;
    // What is missing or wrong in the bid is reported by its own schema.
    const given = read && (coerceInputValue(read.input, type, () => undefined) as object);
    const answer = await send(link, given && domainData(bidSchema, given), scan);
    return read && 'map' in answer ? answer.map((one) => inForm(one, read.fieldOf)) : answer;
  };

const bytesOf = async (file: File): Promise<Uint8Array> => new Uint8Array(await file.arrayBuffer());

const paperIn = async (files: readonly File[]): Promise<Buffer> =>
  joinedPaper(await Promise.all(files.map(async (file) => Buffer.from(await file.arrayBuffer()))));

/** An unsuitable document is reported beside the form, like every other error. */
function asFault(error: unknown): Fault {
  if (error instanceof Fault || error instanceof UnsupportedPaper) return readKnown(error)!;
  throw error;
}

/** A refusal with the path of the field in the form. */
const inForm = <Refused extends { readonly path: string | null }>(
  refused: Refused,
  fieldOf: (path: string) => string,
) => ({
  ...refused,
  path: refused.path && fieldOf(refused.path),
});

const refusedBy = ({ code, message }: Fault) => [{ code, message, path: null, values: [] }];

/** Mercurius throws if a required field is missing. The form is then shown again, with a text for this code. */
function incomplete(error: unknown): Written {
  if ((error as { readonly code?: string }).code !== 'MER_ERR_GQL_VALIDATION') throw error;
  return { data: null, errors: [{ message: '', extensions: { code: 'GRAPHQL_VALIDATION_FAILED' } }] };
}

interface Done {
  readonly createdId?: string | null;
  readonly secret?: string | null;
  readonly proposals: readonly { readonly status: string }[];
  readonly consistencyToken: string | null;
  readonly userErrors: readonly UserError[];
  /** How many members a list added and changed. */
  readonly listed?: Sent['listed'];
}

interface Written {
  readonly data: { readonly done: Done } | null;
  readonly errors?: readonly (ApiError & { readonly extensions: { readonly code: string } })[];
}
