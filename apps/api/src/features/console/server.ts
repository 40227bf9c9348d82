import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { holderOfSession, type Installation } from '@jointly/installation';
import { ifSet, orThrow, type Clock } from '@jointly/kernel';
import type { SessionGrant } from '@jointly/privacy';
import { UnreadableTable, readListInThread } from '@jointly/tables';
import type { Answer, JoinServer, Server, SetupServer } from '@jointly/console-contract';
import { type EvidenceFiles } from '../papers/evidence-files.service';
import { costOfList } from '../../core/graphql/limits/cost';
import type { WorkBudget } from '../../core/graphql/limits/work-budget';
import { Fault } from '../../core/http/fault';
import { userError } from '../../core/graphql/types/mutation-payload';
import type { Download } from '../../core/http/download';
import type { MessagePages } from '../messages/message-pages.service';
import type { BrowserSessions } from '../sessions/browser-sessions.service';
import type { Bidding } from '../tender/bidding.service';
import { Cookies } from './cookies';
import { sendingBids, sendingForms, storingOnce } from './send-form';

/** The services and settings that the pages of the console need. */
export interface ConsoleParts {
  readonly budget: WorkBudget;
  readonly sessions: BrowserSessions;
  readonly tokens: Installation['tokens'];
  readonly clock: Clock;
  /** Whether the log is embedded, so that no other server shares it. */
  readonly isAlone: boolean;
  /** The server's public address, if it is behind a proxy. */
  readonly publicUrl?: string | undefined;
  readonly papers: Pick<EvidenceFiles, 'keep'>;
  readonly messages?: MessagePages;
  readonly bidding: Bidding;
  readonly setup: SetupServer;
  readonly joining: JoinServer;
  readonly exports: Download;
  readonly archives: Download;
}

export type PageRequest = FastifyRequest<{ Params: { association?: string } }>;

/** One request of a browser, with its reply and its cookies. */
interface Visit {
  readonly http: FastifyInstance;
  readonly request: PageRequest;
  readonly reply: FastifyReply;
  readonly cookies: Cookies;
}

/**
 * Returns the function with which a page runs GraphQL documents, inside this process and with the rights of a session.
 * `past` is set if the page shows a joint action as it was at an earlier moment.
 */
function createAsk(grant: SessionGrant | undefined, { http, request, reply, cookies }: Visit): Server['ask'] {
  return async (document, variables = {}, past = undefined) => {
    if (!grant) throw new Fault('UNAUTHENTICATED', 'Sign in first.', 401);
    const holder = holderOfSession(grant);
    const { association } = grant;
    const context = { holder, correlationId: request.id, association, atLeast: cookies.written, isPage: true, past };
    // `reply.graphql` runs no mutation for a GET request. But opening a page may set the language of a person's
    // messages, so that one mutation is run through `http.graphql`.
    const setsMessageLanguage = String(document).includes('done: chooseMessages(');
    const runner = setsMessageLanguage ? http : reply;
    const answer = (await runner.graphql(document, context, variables)) as Answer;
    cookies.noteErrors(answer.errors);
    return answer;
  };
}

/** Makes the `Server` for one request. It is all that a page can do, and has the rights of the browser's session. */
export async function serverFor(
  { sessions, tokens, clock, papers, budget, messages, bidding, isAlone, setup, joining }: ConsoleParts,
  http: FastifyInstance,
  request: PageRequest,
  reply: FastifyReply,
  secure: boolean,
): Promise<Server> {
  const association = request.params.association ?? '';
  const cookies = new Cookies(association, request, reply, secure);
  // The grant says who is signed in, and in which association. It is undefined without a valid session.
  const grant = await sessions.holderOf(request.cookies['session'], association);
  // `cookies.written` is the consistency token of the browser's last write. A restore from a backup makes earlier
  // tokens invalid, so a token that is refused is ignored.
  if (grant && cookies.written) {
    const decodedToken = tokens.decode(grant.association, cookies.written);
    if ('refusal' in decodedToken) cookies.written = undefined;
  }
  const renewedCookie = grant && sessions.renewed(grant, request.headers['user-agent']);
  if (renewedCookie) cookies.remember(association, renewedCookie);

  const visit = { http, request, reply, cookies };
  const ask = createAsk(grant, visit);
  const requireGrant = (): SessionGrant => orThrow(grant, 'the session of a person who sends a file');
  const store = storingOnce((paper) => papers.keep(holderOfSession(requireGrant()), requireGrant(), paper));
  return {
    now: clock.now(),
    signedIn: grant !== undefined,
    isAlone,
    /** Lists the associations in which this browser is signed in, each with a function for queries. */
    async everywhere() {
      const grants = await Promise.all(cookies.copies.map(([id, session]) => sessions.holderOf(session, id)));
      return grants
        .filter((copyGrant) => copyGrant !== undefined)
        .map((copyGrant) => ({ association: copyGrant.association, ask: createAsk(copyGrant, visit) }));
    },
    ask,
    act: sendingForms(http.graphql.schema, ask, cookies, store),
    readList(kind, list) {
      const isPage = true;
      budget.spend(holderOfSession(requireGrant()), costOfList(list.content.length), isPage);
      return readListInThread(kind, list).catch((error: unknown) => {
        if (error instanceof UnreadableTable) return { reason: error.reason };
        throw error;
      });
    },
    /** Signs in with a code. If the sign-in is refused, the result is a refusal, which has a `code` of its own. */
    async enter(code, key) {
      const signInResult = await sessions.enter(code, request.headers['user-agent'], key);
      if ('code' in signInResult) return { ...userError(signInResult), path: null };
      cookies.remember(signInResult.association, signInResult.cookie);
      return { association: signInResult.association };
    },
    async leave() {
      cookies.forget();
      if (grant) await sessions.leave(grant);
    },
    setup,
    joining,
    ...ifSet({ messages }),
    invitation: (link) => bidding.invitation({ ...link, address: request.ip }),
    bid: sendingBids(http.graphql.schema, (link, ...bid) => bidding.send({ ...link, address: request.ip }, ...bid)),
  };
}
