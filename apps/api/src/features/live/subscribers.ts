// Knows who is connected, and tells their subscriptions when they may be outdated. A "beat" is the periodic check for
// that.
import { sumBy } from 'es-toolkit';
import type { Installation, TokenHolder } from '@jointly/installation';
import type { AssociationId } from '@jointly/kernel';
import { limits } from '../../core/graphql/execution/options';
import { Fault } from '../../core/http/fault';
import type { Socket } from './socket';
import type { Watch } from './watch';

/** The limits for one person or key, on one server. Together, their subscriptions cost no more than one request may. */
const quota = { connections: 10, subscriptions: 50, cost: limits.cost };

export interface Subscriber {
  readonly socket: Socket;
  readonly token: string;
  readonly holder: TokenHolder;
  readonly association: AssociationId;
  /** The id of the person or the key. */
  readonly id: string;
  /** The running subscriptions of this connection. */
  readonly watches: Set<Watch>;
}

/** The subscribers in one association. */
interface Audience {
  /** The connections of each person or key. */
  readonly byId: Map<string, Set<Subscriber>>;
  /** The size of the association's log and the minute of the last beat, joined into one text for comparing. */
  seen?: string;
  /** A consistency token for the end of the log at that time. */
  atLeast?: string;
}

export class Subscribers {
  private readonly audiences = new Map<AssociationId, Audience>();

  constructor(private readonly installation: Installation) {}

  /** @throws Fault RATE_LIMITED */
  add(subscriber: Subscriber): void {
    const audience: Audience = this.audiences.get(subscriber.association) ?? { byId: new Map() };
    const connections = audience.byId.get(subscriber.id) ?? new Set();
    if (connections.size >= quota.connections)
      throw new Fault('RATE_LIMITED', `You have ${quota.connections} connections already. Close one of them.`, 429);
    this.audiences.set(subscriber.association, audience);
    connections.add(subscriber);
    audience.byId.set(subscriber.id, connections);
  }

  remove(subscriber: Subscriber): void {
    const audience = this.audiences.get(subscriber.association);
    if (!audience) return;
    const connections = audience.byId.get(subscriber.id);
    connections?.delete(subscriber);
    if (connections?.size === 0) audience.byId.delete(subscriber.id);
    if (audience.byId.size === 0) this.audiences.delete(subscriber.association);
  }

  /** @throws Fault RATE_LIMITED */
  requireRoom({ association, id }: Subscriber, cost: number): void {
    const connections = this.audiences.get(association)?.byId.get(id) ?? [];
    const runningWatches = [...connections].flatMap(({ watches }) => [...watches]);
    const totalCost = cost + sumBy(runningWatches, (watch) => watch.cost);
    if (runningWatches.length < quota.subscriptions && totalCost <= quota.cost) return;
    const limit = `${quota.subscriptions} subscriptions that cost ${quota.cost} together`;
    throw new Fault('RATE_LIMITED', `You can have ${limit}. End one, or select fewer fields.`, 429);
  }

  /** Makes all further answers in an association include the events that are in the log now. */
  async catchUp(association: AssociationId): Promise<void> {
    const { models, tokens } = this.installation;
    const audience = this.audiences.get(association);
    if (audience) audience.atLeast = tokens.encode(association, await models.head());
  }

  /** Returns the consistency token of the last `catchUp`. An answer has to include all events up to that token. */
  atLeastIn(association: AssociationId): string | undefined {
    return this.audiences.get(association)?.atLeast;
  }

  /**
   * Runs several times a second, and marks an association's subscriptions as outdated if its log has grown. The local
   * copy of the log includes other servers' events. Rights and answers also change with time, so all subscriptions are
   * also marked once a minute.
   */
  async beat(): Promise<void> {
    const { models } = this.installation;
    for (const [association, audience] of this.audiences) {
      const minute = models.clock.now().slice(0, 'YYYY-MM-DDThh:mm'.length);
      const seen = `${models.log.sizeOf(association)} ${minute}`;
      const hasChanged = seen !== audience.seen;
      if (hasChanged) {
        await this.catchUp(association);
        audience.seen = seen;
      }
      for (const connections of audience.byId.values()) {
        for (const { watches } of connections) {
          for (const watch of watches) {
            if (hasChanged || watch.wantsNextBeat) watch.outdate();
          }
        }
      }
    }
  }
}
