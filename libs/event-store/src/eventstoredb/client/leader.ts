import { leaderNamedBy } from './client-errors';
import { readAddress, type Address } from './connection-string';
import { CallFailed } from '../errors';
import { NodeClient } from './node-client';

/** The milliseconds after which a call counts as slow, and between two questions for the leader while it waits. */
const slow = 500;

/**
 * Sends calls to the leader of a cluster. A leader that hangs keeps its connections open, and only the other nodes know
 * that they have elected a new one. So all nodes are asked at once whenever a call fails or is slow. The client's own
 * search is not used: it begins only after a connection broke, and waits for one node after the other.
 */
export class Leader {
  private readonly address: Address;
  private readonly nodes = new Map<string, NodeClient>();
  /** The nodes that the cluster named last. The address may name only one. */
  private members: readonly string[] = [];
  /** Undefined until a leader is found for the first time. */
  private host: string | undefined;
  private former: string | undefined;
  private onFound = (): void => undefined;
  private readonly found = new Promise<void>((resolve) => (this.onFound = resolve));
  private changes = 0;
  private readonly questions = new Map<string, Promise<void>>();
  /** The nodes that did not answer their last question, and why. */
  private readonly silent = new Map<string, string>();
  /** Each waiting call with the time at which it began, the oldest first. */
  private readonly waiting = new Map<(fault: Error) => void, number>();
  private readonly watch: NodeJS.Timeout | undefined;
  private isClosed = false;

  /** @param onChange called when calls go to another node from now on */
  constructor(
    url: string,
    private readonly callTimeout: number,
    private readonly onChange: (fault: Error) => void,
  ) {
    this.address = readAddress(url);
    // A single node is used by the name in the address, since it may know itself by another one.
    if (this.address.isCluster) this.watch = setInterval(() => this.askIfSlow(), slow).unref();
    else this.host = this.address.hosts[0];
  }

  /** @throws CallFailed if no leader is known or another one is elected meanwhile; the errors of `work` */
  async call<Answer>(work: (leader: NodeClient) => Promise<Answer>): Promise<Answer> {
    const node = this.nodeAt(this.host ?? (await this.first()));
    let abandon!: (fault: Error) => void;
    try {
      return await new Promise<Answer>((resolve, reject) => {
        this.waiting.set((abandon = reject), Date.now());
        work(node).then(resolve, reject);
      });
    } catch (error) {
      this.failed(error);
      throw error;
    } finally {
      this.waiting.delete(abandon);
    }
  }

  /** Looks for another leader after a call or a subscription has failed. */
  failed(error: unknown): void {
    if (!this.address.isCluster) return;
    const named = leaderNamedBy(error);
    if (named) this.changeTo(named);
    else void this.askAll();
  }

  async close(): Promise<void> {
    this.isClosed = true;
    clearInterval(this.watch);
    await Promise.all([...this.nodes.values()].map((node) => node.close()));
  }

  private async first(): Promise<string> {
    await Promise.race([this.found, this.askAll()]);
    if (this.host) return this.host;
    const faults = [...this.silent].map(([host, why]) => `${host}: ${why}`);
    throw new CallFailed('a search for the leader', `no node names a leader. ${faults.join('; ')}`);
  }

  private askIfSlow(): void {
    const [oldest = Infinity] = this.waiting.values();
    if (this.host ? Date.now() - oldest >= slow : this.questions.size > 0) void this.askAll();
  }

  /** Each node has one question at a time, so that a silent one does not delay the next questions to the others. */
  private async askAll(): Promise<void> {
    if (this.isClosed) return;
    for (const host of [...this.address.hosts, ...this.members]) {
      if (this.questions.has(host)) continue;
      const question = this.ask(host).catch(({ message }: Error) => void this.silent.set(host, message));
      this.questions.set(
        host,
        question.finally(() => this.questions.delete(host)),
      );
    }
    await Promise.all(this.questions.values());
  }

  private async ask(host: string): Promise<void> {
    const { changes } = this;
    const members = await this.nodeAt(host).members(this.address.gossipTimeout);
    this.silent.delete(host);
    const leader = members.find(({ isLeader }) => isLeader);
    // An answer to a question from before the last change may be out of date.
    if (!leader || changes !== this.changes) return;
    // A leader that wakes up does not know yet that it was replaced. Its word counts only if its successor is gone.
    if (host === this.former && host === leader.host && !this.silent.has(this.host!)) return;
    this.members = members.map((member) => member.host);
    this.changeTo(leader.host);
  }

  private changeTo(host: string): void {
    const former = this.host;
    if (host === former || this.isClosed) return;
    [this.former, this.host] = [former, host];
    this.changes++;
    if (!former) return this.onFound();
    const fault = new CallFailed(`a call to ${former}`, `the leader is now ${host}`);
    for (const abandon of this.waiting.keys()) abandon(fault);
    this.onChange(fault);
    // After "not the leader", this client would send its calls to the node that was named.
    void this.nodes.get(former)?.close();
    this.nodes.delete(former);
  }

  private nodeAt(host: string): NodeClient {
    const node = this.nodes.get(host) ?? new NodeClient(this.address.urlOf(host), this.callTimeout);
    this.nodes.set(host, node);
    return node;
  }
}
