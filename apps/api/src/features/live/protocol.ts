// Handles the steps of the graphql-ws protocol. `admit` checks the token of a new connection, `prepare` validates a
// subscription, `watch` starts it, and `read` answers it each time that it may have changed. A subscriber is a person
// with a token, or a program whose token is the secret of its key. A `Watch` is one running subscription.
import { randomUUID } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import { orThrow } from '@jointly/kernel';
import { GraphQLError, type ExecutionArgs, type GraphQLSchema } from 'graphql';
import { makeServer, type Server, type SubscribePayload } from 'graphql-ws';
import type { Logger } from 'pino';
import { BadToken, type Installation, type TokenHolder } from '@jointly/installation';
import { readBearerToken } from '../../core/auth/bearer';
import { isKeySecret, requireActiveKey, verifyKey } from '../../core/auth/program-keys';
import type { Viewers } from '../../core/auth/viewers.service';
import { limits } from '../../core/graphql/execution/options';
import { costOfRequest, describeExcess } from '../../core/graphql/limits/cost';
import type { WorkBudget } from '../../core/graphql/limits/work-budget';
import { Fault } from '../../core/http/fault';
import { unforeseen } from '../../core/http/respond';
import { answerOnce, isTransientFault, knownFault } from './answers';
import { Documents } from './documents';
import { closeCodes, type Socket } from './socket';
import { Subscribers, type Subscriber } from './subscribers';
import { Turns } from './turns';
import { Watch, type Place, type Read } from './watch';

export interface Connection {
  readonly socket: Socket;
  /** The headers of the HTTP request that opened it. */
  readonly headers: Pick<IncomingHttpHeaders, string>;
  /** Set once its token was accepted. */
  subscriber?: Subscriber;
}

interface Parts {
  readonly schema: GraphQLSchema;
  readonly installation: Installation;
  readonly viewers: Viewers;
  readonly budget: WorkBudget;
  readonly log: Logger;
}

const costOfConnecting = 100;

/** The milliseconds in which a new connection has to send its token. A phone may have to refresh the token first. */
const connectionInitWaitTimeout = 15_000;

export class Protocol {
  readonly subscribers: Subscribers;
  readonly server: Server<Connection>;
  private readonly documents: Documents;
  private readonly turns = new Turns();

  constructor(private readonly parts: Parts) {
    this.subscribers = new Subscribers(parts.installation);
    this.documents = new Documents(parts.schema);
    this.server = makeServer<Record<string, unknown>, Connection>({
      connectionInitWaitTimeout,
      onConnect: ({ extra, connectionParams = {} }) =>
        this.admit(extra, connectionParams).catch((error: unknown) => this.drop(extra.socket, error)),
      onSubscribe: ({ extra }, _id, payload) =>
        this.prepare(orThrow(extra.subscriber, 'the subscriber of a connection'), payload),
      subscribe: (args) => this.watch(args.contextValue as Subscriber, args),
      onError: (_context, _id, _payload, errors) => errors.map(({ originalError }) => this.toErrorBody(originalError)),
      onClose: ({ extra: { subscriber } }) => subscriber && this.subscribers.remove(subscriber),
    });
  }

  /** Closes the connection if its token has expired. A program's key is checked whenever it reads instead. */
  checkToken({ socket, subscriber }: Connection): void {
    const { verifier } = this.parts.installation;
    if (!subscriber || !socket.isOpen) return;
    const isProgram = isKeySecret(subscriber.token);
    if (isProgram || verifier.known(subscriber.token)) return;
    verifier.verify(subscriber.token).catch((error: unknown) => this.drop(socket, error));
  }

  /** Closes the connection with the error's message as the reason. It returns false, by which `onConnect` refuses. */
  drop(socket: Socket, error: unknown): false {
    const { status, message } = this.faultOf(error, randomUUID());
    const isTemporary = status === 429 || status >= 500;
    socket.close(isTemporary ? closeCodes.tryLater : closeCodes.forbidden, message);
    return false;
  }

  /**
   * Checks the token of a new connection, and registers its subscriber. Browsers can't set headers on a WebSocket, so
   * the headers may also come as `connectionParams`.
   */
  private async admit(connection: Connection, params: Readonly<Record<string, unknown>>): Promise<boolean> {
    const { socket, headers } = connection;
    const header = (name: string): string | undefined => {
      const [, paramValue] = Object.entries(params).find(([key]) => key.toLowerCase() === name) ?? [];
      const value = paramValue ?? headers[name];
      return typeof value === 'string' ? value : undefined;
    };
    const token = readBearerToken(header('authorization'));
    if (!token)
      throw new BadToken('This needs a token: send { "authorization": "Bearer <token>" } as connectionParams.');
    const holder = await this.verifyToken(token);
    this.parts.budget.spend(holder, costOfConnecting);
    const sender = isKeySecret(token)
      ? await requireActiveKey(holder, this.parts.installation.models)
      : await this.parts.viewers.identify({ holder, association: header('jointly-association') });
    const association = sender.association;
    const id = 'person' in sender ? sender.person : sender.programKeyId;
    if (!socket.isOpen) return false;
    const subscriber = { socket, token, holder, association, id, watches: new Set<Watch>() };
    this.subscribers.add(subscriber);
    connection.subscriber = subscriber;
    return true;
  }

  private verifyToken(token: string): Promise<TokenHolder> {
    const { models, verifier } = this.parts.installation;
    return isKeySecret(token) ? verifyKey(token, models) : verifier.verify(token);
  }

  private prepare(subscriber: Subscriber, payload: SubscribePayload): ExecutionArgs | GraphQLError[] {
    const { query, variables: variableValues, operationName } = payload;
    const { schema, budget } = this.parts;
    try {
      const chargeForParsing = () => budget.spend(subscriber.holder, query.length);
      const document = this.documents.read(query, chargeForParsing);
      const args = { schema, document, variableValues, operationName, contextValue: subscriber };
      const cost = costOfRequest(args);
      if (cost > limits.cost) throw new Fault('GRAPHQL_VALIDATION_FAILED', describeExcess(cost, limits.cost), 400);
      // The work budget is charged once, and not for later answers. Otherwise it would show how much others write.
      budget.spend(subscriber.holder, cost);
      return args;
    } catch (error) {
      // graphql-ws passes this wrapper to `onError`, which sends the original error to the client.
      return [new GraphQLError('refused', { originalError: error as Error })];
    }
  }

  private watch(subscriber: Subscriber, args: ExecutionArgs): AsyncIterable<never> | Watch {
    const cost = costOfRequest(args);
    try {
      this.subscribers.requireRoom(subscriber, cost);
    } catch (error) {
      const refusal = error as Error;
      // An iterator that fails at once ends only this subscription. A thrown error would close the connection.
      return { [Symbol.asyncIterator]: () => ({ next: () => Promise.reject(refusal) }) };
    }
    const { watches } = subscriber;
    const read: Read = (place) => this.read(subscriber, args, place);
    const onEnd = () => watches.delete(watch);
    const watch: Watch = new Watch(cost, read, this.turns, onEnd);
    watches.add(watch);
    return watch;
  }

  /** Computes one answer, and checks the token and the rights again. Returns undefined if no answer is possible now. */
  private async read(subscriber: Subscriber, args: ExecutionArgs, { cursor, isFirst }: Place): ReturnType<Read> {
    const { socket, token, association } = subscriber;
    try {
      const holder = await this.verifyToken(token);
      // An app often subscribes to what it has just created, so the first answer can't be as old as the last beat.
      if (isFirst) await this.subscribers.catchUp(association);
      const atLeast = this.subscribers.atLeastIn(association);
      return await answerOnce(args, { holder, association, atLeast, correlationId: randomUUID(), live: { cursor } });
    } catch (error) {
      if (knownFault(error)?.code === 'UNAUTHENTICATED') this.drop(socket, error);
      else if (!isTransientFault(error)) throw error;
      return undefined;
    }
  }

  private toErrorBody(error: unknown) {
    const correlationId = randomUUID();
    const { code, message, extensions } = this.faultOf(error, correlationId);
    return { message, extensions: { code, correlationId, ...extensions } };
  }

  private faultOf(error: unknown, correlationId: string): Fault {
    const fault = knownFault(error);
    if (!fault) this.parts.log.error({ err: error, correlationId }, 'unforeseen fault');
    return fault ?? unforeseen;
  }
}
