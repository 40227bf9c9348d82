import { orThrow, type Instant } from '@jointly/kernel';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { PastMoment } from '@jointly/console-contract';
import type { Permit } from '@jointly/domain';
import type { Position } from '@jointly/event-store';
import type { TokenHolder } from '@jointly/installation';
import type { AssociationPerson } from '../auth/viewers.service';
import { graphqlResponse, negotiate } from '../http/respond';
import type { AbsentFields } from './absent-fields';

/** What resolvers know about a request. */
export interface RequestContext {
  readonly holder: TokenHolder;
  readonly correlationId: string;
  /** The operation that an HTTP request chooses from its document. */
  readonly operationName?: string | null | undefined;
  /** The association that the request names. */
  readonly association?: string | undefined;
  /** A consistency token: answers must include everything up to it. */
  readonly atLeast?: string | undefined;
  /** The header Accept-Language, for the messages of refusals. */
  readonly acceptLanguage?: string | undefined;
  /** Set only for a request to /graphql. So the pages follow neither the header nor the setting that it comes from. */
  readonly absentFields?: AbsentFields;
  /** Set if the request comes from a page of the console. A page should show what others have just recorded. */
  readonly isPage?: true;
  /** Set if the page shows a joint action as it was at an earlier moment. */
  readonly past?: PastMoment | undefined;
  /**
   * The receiver of a message that the server is writing. The server reads with the rights of this person, who is not
   * signed in. Such a request can't change anything.
   */
  readonly reader?: AssociationPerson;
  /** After a mutation: its position in the log. Later answers in the same request include it. */
  written?: Position;
  /** Set once a command of this request is recorded. Returns the consistency token for all that is recorded so far. */
  tokenOfRecorded?: () => string;
  /** Set for a GraphQL query. It collects the stopped read models whose last good state is in the answer. */
  incomplete?: Set<string>;
  /** The values of filters that name nothing. They are sent as `extensions.unknownValues`. */
  unknownValues?: readonly UnknownValue[];
  /** Charges work that the request's cost did not foresee. It is absent for subscriptions. @throws Fault RATE_LIMITED */
  spend?: (cost: number) => void;
  /** Set while a list is only counted. An auditor sees none of its entries then, so no looks are recorded. */
  readonly isCounting?: true;
  /** Set for an auditor: the scope of their permit. */
  permitted?: Permit['scope'] | undefined;
  /** Set for each answer of a subscription. One that sends a list page by page has the `cursor` of its last page. */
  readonly live?: { readonly cursor: string | undefined };
  /** Set by the resolver of a list that a subscription sends page by page. */
  progress?: Progress;
}

export interface UnknownValue {
  readonly field: string;
  readonly argument: string;
  readonly value: string;
  readonly message: string;
}

/** The server's clock, and the time zone of a request's association. */
export interface ServerCalendar {
  now(): Instant;
  timeZone(context: RequestContext): Promise<string>;
}

/** How far a subscription has come in a list. */
export interface Progress {
  readonly cursor: string;
  readonly isEmpty: boolean;
  readonly hasMore: boolean;
}

/** Headers that apply to a whole request, so that its fields need no arguments for this. */
const requestHeaders = { association: 'jointly-association', atLeast: 'jointly-at-least' } as const;

export function requestContext(request: FastifyRequest, reply: FastifyReply): RequestContext {
  const mediaType = negotiate(request.headers.accept) ?? graphqlResponse;
  void reply.type(`${mediaType}; charset=utf-8`).header('cache-control', 'private, no-cache');
  const headers = request.headers as Record<string, string>;
  const parameters = request.method === 'POST' ? request.body : request.query;
  return {
    operationName: (parameters as Pick<RequestContext, 'operationName'> | undefined)?.operationName,
    holder: orThrow(request.holder, 'the holder of the bearer token'),
    correlationId: request.id,
    association: headers[requestHeaders.association],
    atLeast: headers[requestHeaders.atLeast],
    acceptLanguage: request.headers['accept-language'],
  };
}
