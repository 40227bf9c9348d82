import { leaderNamedBy } from './client-errors';
import { readAddress, type Address } from './connection-string';
import { CallFailed } from '../errors';
import { NodeClient } from './node-client';

/** A call counts as slow after this time. While it waits, the nodes are asked for their leader at this interval. */
const slowAfterMs = 500;

/**
 * Sends calls to the leader of a cluster. A leader that hangs keeps its connections open, and only the other nodes know
 * that they have elected a new one. So all nodes are asked at once whenever a call fails or is slow. The client's own
 * search is not used: it begins only after a connection broke, and waits for one node after the other.
 */
export class Leader {
  private readonly address: Address;
  private readonly nodes = new Map<string, NodeClient>();
  /** The hosts of all nodes, as the cluster last reported them. The connection string may name only one of them. */
  private members: readonly string[] = [];
  /** The host of the leader. It is undefined until the first leader is found. */
  private host: string | undefined;
  /** The host of the previous leader. */
  private formerHost: string | undefined;
  private onFound = (): void => undefined;
  /** Resolves when the first leader is found. */
  private readonly firstLeaderFound = new Promise<void>((resolve) => (this.onFound = resolve));
  /** How often the leader has changed. */
  private changeCount = 0;
  /** The nodes that were asked who leads, and have not answered yet. */
  private readonly openQuestions = new Map<string, Promise<void>>();
  /** The nodes that did not answer their last question, and why. */
  private readonly silentNodes = new Map<string, string>();
  /** For each waiting call, the function that makes it fail and the time at which it began. The oldest comes first. */
  private readonly waitingCalls = new Map<(fault: Error) => void, number>();
  private readonly slowCallTimer: NodeJS.Timeout | undefined;
  private isClosed = false;

  /** @param onChange called when the leader has changed, with the error that the waiting calls fail with */
  constructor(
    url: string,
    private readonly callTimeout: number,
    private readonly onChange: (fault: Error) => void,
  ) {
    this.address = readAddress(url);
    // A single node is used by the name in the address, since it may know itself by another one.
    if (this.address.isCluster) this.slowCallTimer = setInterval(() => this.askIfSlow(), slowAfterMs).unref();
    else this.host = this.address.hosts[0];
  }

  /**
   * Runs `work` with the client of the leader.
   * @throws CallFailed if no leader is known or another one is elected meanwhile; the errors of `work`
   */
  async call<Answer>(work: (leader: NodeClient) => Promise<Answer>): Promise<Answer> {
    const node = this.nodeAt(this.host ?? (await this.findFirstLeader()));
    let abandon!: (fault: Error) => void;
    try {
      return await new Promise<Answer>((resolve, reject) => {
        abandon = reject;
        this.waitingCalls.set(abandon, Date.now());
        work(node).then(resolve, reject);
      });
    } catch (error) {
      this.failed(error);
      throw error;
    } finally {
      this.waitingCalls.delete(abandon);
    }
  }

  /** Looks for another leader after a call or a subscription has failed. */
  failed(error: unknown): void {
    if (!this.address.isCluster) return;
    const namedLeader = leaderNamedBy(error);
    if (namedLeader) this.changeTo(namedLeader);
    else void this.askAll();
  }

  async close(): Promise<void> {
    this.isClosed = true;
    clearInterval(this.slowCallTimer);
    await Promise.all([...this.nodes.values()].map((node) => node.close()));
  }

  private async findFirstLeader(): Promise<string> {
    await Promise.race([this.firstLeaderFound, this.askAll()]);
    if (this.host) return this.host;
    const faults = [...this.silentNodes].map(([host, why]) => `${host}: ${why}`);
    throw new CallFailed('a search for the leader', `no node names a leader. ${faults.join('; ')}`);
  }

  private askIfSlow(): void {
    const [oldestCallBegan] = this.waitingCalls.values();
    const hasSlowCall = oldestCallBegan !== undefined && Date.now() - oldestCallBegan >= slowAfterMs;
    const isLeaderKnown = Boolean(this.host);
    const isStillSearching = this.openQuestions.size > 0;
    const shouldAsk = isLeaderKnown ? hasSlowCall : isStillSearching;
    if (shouldAsk) void this.askAll();
  }

  /**
   * Asks all nodes who leads. Each node has one question at a time, so that a silent one does not delay the next
   * questions to the others.
   */
  private async askAll(): Promise<void> {
    if (this.isClosed) return;
    for (const host of [...this.address.hosts, ...this.members]) {
      if (this.openQuestions.has(host)) continue;
      const question = this.ask(host)
        .catch(({ message }: Error) => void this.silentNodes.set(host, message))
        .finally(() => this.openQuestions.delete(host));
      this.openQuestions.set(host, question);
    }
    await Promise.all(this.openQuestions.values());
  }

  /** Asks one node who leads, and switches to the leader that it names. */
  private async ask(host: string): Promise<void> {
    const changesBeforeQuestion = this.changeCount;
    const members = await this.nodeAt(host).members(this.address.gossipTimeout);
    this.silentNodes.delete(host);
    const leader = members.find(({ isLeader }) => isLeader);
    // An answer to a question from before the last change may be out of date.
    if (!leader || changesBeforeQuestion !== this.changeCount) return;
    // A former leader that wakes up may not know yet that it was replaced, and still claims to lead. It is believed
    // only if its successor does not answer.
    const formerLeaderNamesItself = host === this.formerHost && host === leader.host;
    const isSuccessorSilent = this.host !== undefined && this.silentNodes.has(this.host);
    if (formerLeaderNamesItself && !isSuccessorSilent) return;
    this.members = members.map((member) => member.host);
    this.changeTo(leader.host);
  }

  private changeTo(host: string): void {
    const formerHost = this.host;
    if (host === formerHost || this.isClosed) return;
    this.formerHost = formerHost;
    this.host = host;
    this.changeCount++;
    const isFirstLeader = !formerHost;
    if (isFirstLeader) return this.onFound();
    const fault = new CallFailed(`a call to ${formerHost}`, `the leader is now ${host}`);
    for (const abandon of this.waitingCalls.keys()) abandon(fault);
    this.onChange(fault);
    // The former leader's client is dropped. After a "not the leader" answer, it would send its calls to another node.
    void this.nodes.get(formerHost)?.close();
    this.nodes.delete(formerHost);
  }

  private nodeAt(host: string): NodeClient {
    const node = this.nodes.get(host) ?? new NodeClient(this.address.urlOf(host), this.callTimeout);
    this.nodes.set(host, node);
    return node;
  }
}
