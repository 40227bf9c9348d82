import { setTimeout as pause } from 'node:timers/promises';
import { proposals, verdict } from '../../support/harness/client';
import { birr, type Village } from '../../support/scenes/village';

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- what a test reads of an answer, it checks itself
type Json = any;

export const feedFields = 'nodes { id sequence type data } pageInfo { endCursor hasNextPage }';

export async function sendWith(url: string, token: string, query: string, variables: object = {}): Promise<Json> {
  const answer = await fetch(`${url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
    body: JSON.stringify({ query, variables }),
  });
  return { status: answer.status, ...((await answer.json()) as object) };
}

/** A program that follows the feed as docs/apps.md says. */
export class Follower {
  events: Json[] = [];
  cursor: string | undefined;
  /** A restore of the log makes the cursor void. For each restore, this has the last sequence that survived it. */
  readonly survived: number[] = [];

  constructor(
    readonly token: string,
    private readonly types?: readonly string[],
  ) {}

  /**
   * Reads one page, and resolves to whether there are more. After a restore, it drops the events that the log has lost.
   * @throws for an error that waiting does not mend
   */
  async readPage(url: string): Promise<boolean> {
    const query = `query ($after: String, $types: [String!]) { eventFeed(first: 3, after: $after, types: $types) { ${feedFields} } }`;
    const { data, errors, extensions } = await sendWith(url, this.token, query, {
      after: this.cursor,
      types: this.types,
    });
    const error = errors?.[0] ?? extensions?.withheld[0];
    if (!error) return this.take(data.eventFeed);
    const { code, lastSequence, cursor, retryAfter } = error.extensions ?? {};
    if (retryAfter) return pause(retryAfter * 1_000, true);
    if (code !== 'CURSOR_VOID') throw new Error(error.message);
    this.events = this.events.filter(({ sequence }) => sequence <= lastSequence);
    this.cursor = cursor;
    this.survived.push(lastSequence);
    return true;
  }

  take({ nodes, pageInfo }: Json): boolean {
    this.events.push(...nodes);
    this.cursor = pageInfo.endCursor;
    return pageInfo.hasNextPage;
  }

  /** Asks the servers in turn, until one has no more. */
  async catchUp(...servers: readonly { readonly url: string }[]): Promise<this> {
    for (let page = 0; ; page++) {
      const { url } = servers[page % servers.length]!;
      const hasMore = await this.readPage(url);
      if (!hasMore) return this;
    }
  }

  /** The balance of each account in minor units, from the lines of all postings. */
  get totals(): Record<string, number> {
    const totals: Record<string, number> = {};
    const postings = this.events.filter(({ type }) => type === 'ItemPosted');
    for (const { data } of postings)
      for (const { account, minor } of data.lines) totals[account] = (totals[account] ?? 0) + minor;
    return totals;
  }
}

export async function totalsOfApi({ by }: Village): Promise<Record<string, number>> {
  const { trialBalance } = await by.treasurer.ask('{ trialBalance { account balance { amount } } }');
  return Object.fromEntries(
    (trialBalance as Json[]).map(({ account, balance }) => [account, Math.round(balance.amount * 100)]),
  );
}

/** The treasurer enters an income or, below zero, an expense. The coordinator confirms it. */
export async function book({ by }: Village, amount: number): Promise<void> {
  const [mutation, category] = amount > 0 ? ['enterIncome', 'DONATIONS'] : ['enterExpense', 'RENT'];
  const entry = {
    amount: birr(Math.abs(amount)),
    category,
    paidAt: '2026-01-05T07:00:00Z',
    reason: 'For the test.',
    reference: `Voucher ${amount}`,
  };
  await by.coordinator.does('decide', verdict(await by.treasurer.does(mutation, entry, proposals)));
}

/** The treasurer makes a key, and the coordinator approves it. */
export async function approvedKey({ by }: Village, scopes: readonly string[], endsAt = '2026-12-01T00:00:00Z') {
  const created = await by.treasurer.does(
    'createProgramKey',
    { name: 'Books', scopes, endsAt },
    `programKeyId secret ${proposals}`,
  );
  await by.coordinator.does('decide', verdict(created));
  return { programKeyId: created['programKeyId'] as string, secret: created['secret'] as string };
}

export async function resume({ by }: Village, programKeyId: string): Promise<void> {
  await by.coordinator.does(
    'decide',
    verdict(await by.treasurer.does('resumeProgramKey', { programKeyId }, proposals)),
  );
}
