// Some mutations replace an earlier entry. If a client leaves out a field of such a mutation, the field keeps its
// earlier value, although releases up to 0.6 cleared it. The setting JOINTLY_ABSENT_FIELDS chooses between the two
// meanings for a server. This file reads the header Jointly-Absent-Fields, which overrides that setting for one
// request.
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { Fault } from '../http/fault';
import { sendFault } from '../http/respond';

export const absentFieldsModes = ['keep', 'clear'] as const;

/** What happens to the earlier value of a field in core/commands/cleared-fields.ts if a mutation leaves it out. */
export type AbsentFields = (typeof absentFieldsModes)[number];

const header = 'jointly-absent-fields';

const wrongHeaderMessage =
  'The header Jointly-Absent-Fields must be keep or clear. Nothing was done. Correct it, or leave it out to use this server’s setting.';

/** Returns what the request asks for, or undefined without a valid header. */
export const findAbsentFields = ({ headers }: FastifyRequest): AbsentFields | undefined =>
  absentFieldsModes.find((mode) => mode === headers[header]);

/** Answers 400 to clients of `path` whose header has another value, since a guess could move money to a wrong account. */
export function requireValidAbsentFields(server: FastifyInstance, path: string): void {
  server.addHook('onRequest', (request, reply, done) => {
    const hasHeader = request.routeOptions.url === path && request.headers[header] !== undefined;
    if (!hasHeader || findAbsentFields(request)) return done();
    sendFault(request, reply, new Fault('BAD_REQUEST', wrongHeaderMessage, 400));
  });
}
