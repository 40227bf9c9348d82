import { IntrinsicException } from '@nestjs/common';
import { isTransient } from '@jointly/event-store';
import { ifSet } from '@jointly/kernel';

/** The codes for clients in `errors[].extensions.code`. docs/reference/errors.md explains each one. */
export type FaultCode =
  | 'BAD_REQUEST'
  | 'GRAPHQL_PARSE_FAILED'
  | 'GRAPHQL_VALIDATION_FAILED'
  | 'BAD_USER_INPUT'
  | 'UNAUTHENTICATED'
  | 'FORBIDDEN'
  | 'NOT_FOUND'
  | 'ASSOCIATION_UNKNOWN'
  | 'CURSOR_VOID'
  | 'METHOD_NOT_ALLOWED'
  | 'NOT_ACCEPTABLE'
  | 'PAYLOAD_TOO_LARGE'
  | 'UNSUPPORTED_MEDIA_TYPE'
  | 'PROJECTION_BEHIND'
  | 'PROJECTION_FAULTED'
  | 'RATE_LIMITED'
  | 'OVERLOADED'
  | 'UNAVAILABLE'
  | 'INTERNAL';

/**
 * An answer that is an error, with a message for the person. `status` is the HTTP status if there is no data. Nest does
 * not log these, since they are no failures of the server.
 */
export class Fault extends IntrinsicException {
  constructor(
    readonly code: FaultCode,
    message: string,
    readonly status = 200,
    readonly extensions: Readonly<Record<string, unknown>> = {},
  ) {
    super(message);
    this.name = 'Fault';
  }
}

/** The same answer is given for things that do not exist and things that the viewer may not see. */
export const notFound = (entityName: string): Fault =>
  new Fault('NOT_FOUND', `This ${entityName} does not exist, or you may not see it. Check the id.`);

export const forbidden = (message: string): Fault => new Fault('FORBIDDEN', message);

/**
 * The fault for an invalid argument, which `extensions.field` can name. The status is 200, since GraphQL reports errors
 * in the body.
 */
export const badInput = (message: string, extensions?: Fault['extensions']): Fault =>
  new Fault('BAD_USER_INPUT', message, 200, extensions);

/** Converts an error of another library to a fault; undefined if it does not know the error. */
type FaultReader = (error: Error) => Fault | undefined;

const toWholeSeconds = (milliseconds: number): number => Math.max(1, Math.ceil(milliseconds / 1_000));

const unavailable = ({ message }: Error): Fault => new Fault('UNAVAILABLE', message, 503);

/** The faults for errors from the libraries in libs/, by the name of the error's class. */
const faultsByName: Readonly<Record<string, (error: Error & { retryAfterMs?: number }) => Fault>> = {
  Overloaded: ({ message, retryAfterMs = 1_000 }) =>
    new Fault('OVERLOADED', message, 503, { retryAfter: toWholeSeconds(retryAfterMs) }),
  Contended: ({ message }) => new Fault('OVERLOADED', message, 503, { retryAfter: 1 }),
  OutcomeUnknown: () =>
    new Fault(
      'OVERLOADED',
      'It is not known yet whether this was recorded. Repeat it with the same idempotencyKey; it is recorded only once.',
      503,
      { retryAfter: 1 },
    ),
  LogStopped: () =>
    new Fault('UNAVAILABLE', 'The log can’t be written at the moment. Nothing was recorded. Try again later.', 503),
  LogUnreachable: unavailable,
  BucketUnreachable: unavailable,
  BidsMissing: unavailable,
  ProviderUnreachable: unavailable,
  UnsupportedPaper: ({ message }) => new Fault('UNSUPPORTED_MEDIA_TYPE', message, 415),
  NotReadableYet: ({ message, retryAfterMs = 1_000 }) =>
    new Fault('UNAVAILABLE', message, 503, { retryAfter: toWholeSeconds(retryAfterMs) }),
  UnknownEvent: () =>
    new Fault(
      'UNAVAILABLE',
      'Another server wrote this with a newer version than this server has. Try again in a moment; the operator has to update this server.',
      503,
      { retryAfter: 5 },
    ),
  ClockInDoubt: () =>
    new Fault(
      'UNAVAILABLE',
      'This server’s clock may be wrong. Nothing was recorded. Try again later. The operator finds in /health/ready what to do.',
      503,
    ),
  ProjectionFaulted: (error) =>
    new Fault(
      'PROJECTION_FAULTED',
      'A read model that this needs has stopped. Recorded data is safe. Tell the operator of this server.',
      503,
      { projection: (error as typeof error & { projection?: string }).projection },
    ),
  BadToken: ({ message }) => new Fault('UNAUTHENTICATED', message, 401),
  // A time that is calculated from an argument, such as the end of its month, can lie outside the calendar.
  OutsideCalendar: () =>
    badInput('A date is too far in the past or the future. Use the years 1900 to 2200.', {
      reason: 'OUTSIDE_CALENDAR',
    }),
  SubjectErased: ({ message }) => new Fault('BAD_USER_INPUT', message),
  AppendTooLarge: ({ message }) => new Fault('BAD_USER_INPUT', message),
  ProjectionBehind: (error) => {
    const { projection, lagEvents, percent, retryAfterMs = 1_000 } = error as typeof error & Record<string, unknown>;
    const reason =
      percent === undefined ? 'The latest data is not visible yet.' : 'This server is still preparing its data.';
    return new Fault(
      'PROJECTION_BEHIND',
      `${reason} Try again in a moment, with the same token and idempotencyKey.`,
      503,
      {
        retryAfter: toWholeSeconds(retryAfterMs),
        projection,
        lagEvents,
        ...ifSet({ percent }),
      },
    );
  },
};

const diskNotWritable = new Fault(
  'UNAVAILABLE',
  'This server’s disk can’t be written at the moment. Repeat this later with the same idempotencyKey; it is recorded only once.',
  503,
);

/**
 * Converts an error of our own libraries to a fault. A transient error that is not in the table above comes from a disk
 * that can't be written at present.
 */
export const readKnown: FaultReader = (error) => {
  if (error instanceof Fault) return error;
  const toFault = faultsByName[error.name];
  if (toFault) return toFault(error);
  return isTransient(error) ? diskNotWritable : undefined;
};

/** Whether an error only says that a read model is late. */
export const isBehind = (error: unknown): boolean =>
  error instanceof Error && readKnown(error)?.code === 'PROJECTION_BEHIND';

/**
 * Lets work on all associations go on if a read model has stopped for one of them. The stop is logged when it happens.
 * @throws any other error again
 */
export function skipIfStopped(error: unknown): undefined {
  if (error instanceof Error && readKnown(error)?.code === 'PROJECTION_FAULTED') return undefined;
  throw error;
}

const fastifyFaults: Readonly<Record<string, [FaultCode, string]>> = {
  FST_ERR_CTP_INVALID_MEDIA_TYPE: [
    'UNSUPPORTED_MEDIA_TYPE',
    'Send the body as application/json, or evidence as a PDF or a photo.',
  ],
  FST_ERR_CTP_INVALID_JSON_BODY: ['BAD_REQUEST', 'The body is not JSON.'],
  FST_ERR_CTP_EMPTY_JSON_BODY: ['BAD_REQUEST', 'The body is empty. Send {"query": "..."} as JSON.'],
  MER_ERR_METHOD_NOT_ALLOWED: ['METHOD_NOT_ALLOWED', 'Send mutations by POST, not by GET.'],
  MER_ERR_GQL_PERSISTED_QUERY_NOT_FOUND: ['BAD_REQUEST', 'The body has no query. Send {"query": "..."} as JSON.'],
};

/** For a body or a file with more than `maxBytes`. */
export function tooLarge(maxBytes: number): Fault {
  const kilobytes = Math.floor(maxBytes / 1_024);
  const size = kilobytes < 1_024 ? `${kilobytes} kB` : `${Math.floor(kilobytes / 1_024)} MB`;
  const message = `This is larger than the limit of ${size}. Send a smaller file, or less at once.`;
  return new Fault('PAYLOAD_TOO_LARGE', message, 413, { maxBytes });
}

/** Converts errors with which Fastify and Mercurius refuse a request before our code runs. */
export const readTransport = (error: Error, bodyLimit: number): Fault | undefined => {
  const { code = '', statusCode } = error as Error & { code?: string; statusCode?: number };
  if (code === 'FST_ERR_CTP_BODY_TOO_LARGE') return tooLarge(bodyLimit);
  const fastifyFault = fastifyFaults[code];
  if (fastifyFault) {
    const [faultCode, message] = fastifyFault;
    return new Fault(faultCode, message, statusCode ?? 400);
  }
  if (error instanceof SyntaxError && statusCode === 400) return new Fault('BAD_REQUEST', 'The body is not JSON.', 400);
  if (statusCode === undefined || statusCode < 400 || statusCode >= 500) return undefined;
  return new Fault('BAD_REQUEST', 'The request is malformed.', statusCode);
};
