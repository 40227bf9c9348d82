// People who use the API in the demonstration.
import { setTimeout as pause } from 'node:timers/promises';
import { orThrow } from '@jointly/kernel';
import { Failure, GraphQLClient, isCaughtUp, type Payload } from '@jointly/terminal';
import { takeUnsentPapers } from './evidence';

type Input = Readonly<Record<string, unknown>>;

export interface WithId {
  readonly id: string;
}

/** One page of a list. */
export interface Nodes<Node> {
  readonly nodes: readonly Node[];
}

/** The answer of a mutation whose proposal another person has to decide on. */
export interface Proposing {
  readonly proposals: readonly WithId[];
}
/** The GraphQL selection that makes a mutation answer with `Proposing`. */
export const proposalSelection = 'proposals { id }';

/** A person in an association who uses the public API with a token of their own. */
export class Actor {
  private readonly client: GraphQLClient;
  /** The number of mutations so far. Each gets an idempotency key of its own. */
  private mutationCount = 0;

  constructor(
    private readonly url: string,
    readonly association: string,
    readonly subject: string,
    readonly token: string,
  ) {
    this.client = new GraphQLClient(url, token, association);
  }

  /**
   * Uploads the papers that the input names, and then sends one mutation.
   * @param selection the GraphQL fields that the answer should have
   * @throws Refused, Failure
   */
  async do<Selected>(mutation: string, input: Input, selection = ''): Promise<Selected & Payload> {
    this.mutationCount++;
    const idempotencyKey = `${this.subject}-${this.mutationCount}`;
    for (const file of takeUnsentPapers(input)) await this.upload(file);
    return this.client.mutate(mutation, { idempotencyKey, ...input }, selection);
  }

  private async upload(file: Buffer): Promise<void> {
    const sender = { authorization: `Bearer ${this.token}`, 'jointly-association': this.association };
    const headers = { ...sender, 'content-type': 'application/pdf' };
    const answer = await fetch(`${this.url}/evidence`, { method: 'POST', headers, body: new Uint8Array(file) });
    const explanation = await answer.text();
    if (!answer.ok) throw new Failure(`A paper was not accepted: ${explanation}`);
  }

  /** Sends a mutation that creates something. @returns the field `idField` of its answer. @throws Refused, Failure */
  async create(mutation: string, input: Input, idField: string): Promise<string> {
    const payload = await this.do<Record<string, string>>(mutation, input, idField);
    return orThrow(payload[idField], `the ${idField} of ${mutation}`);
  }

  /**
   * Sends a mutation that needs a second person, and has `approver` approve it. If it gives rights to `holder`, the
   * approver also enters how that person signs in.
   * @throws Refused, Failure
   */
  async propose(mutation: string, input: Input, approver: Actor, holder?: Actor): Promise<void> {
    const proposed = await this.do<Proposing>(mutation, input, proposalSelection);
    await approver.decide(proposed, { login: holder && { subject: holder.subject } });
  }

  /**
   * Approves the proposals of somebody else's mutation, unless `decision` has another verdict.
   * @throws Refused, Failure
   */
  decide({ proposals }: Proposing, decision: Input = {}): Promise<Payload> {
    return this.do('decide', {
      decisions: proposals.map(({ id }) => ({ proposalId: id, verdict: 'FOR', ...decision })),
    });
  }

  /** The id of this person. @throws Failure */
  async person(): Promise<string> {
    return (await this.read<{ person: WithId }>('{ me { person { id } } }')).person.id;
  }

  /** The value of the only root field of a query. @throws Failure */
  async read<Value>(document: string, variables: Input = {}): Promise<Value> {
    const data = await this.ask<Record<string, Value>>(document, variables);
    return orThrow(Object.values(data)[0], 'the root field of the answer');
  }

  /** Sends a query, and returns all of its root fields. @throws Failure */
  async ask<Data>(document: string, variables: Input = {}): Promise<Data> {
    // The consistency token covers only this person's own mutations, but the story builds on what others just did.
    while (!(await isCaughtUp(this.url))) await pause(10);
    return this.client.query(document, variables);
  }
}

const workerCount = 8;

/** Runs the work for several items at a time. Resolves with all results, in the order of `items`. */
export async function inParallel<Item, Result>(
  items: readonly Item[],
  work: (item: Item, index: number) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  // All workers share this iterator, so each item is taken once.
  const queue = items.entries();
  const worker = async (): Promise<void> => {
    for (const [index, item] of queue) results[index] = await work(item, index);
  };
  await Promise.all(Array.from({ length: workerCount }, worker));
  return results;
}
