// Order rounds on a server as it ships. All figures are by the server's processor time, until its read models and
// processes have caught up. Only the waits of other people are by the clock.
import { rmSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { caughtUp } from '../support/harness/caught-up';
import { proposals, verdict } from '../support/harness/client';
import { agreed, opened } from '../support/scenes/mill';
import { SpawnedServer } from '../support/harness/spawned-server';
import { birr, evidence, found, kg, opening, type Village } from '../support/scenes/village';
import { articleCount, linesInBasket, linesOf } from './baskets';
import { interleaved, median, type Bench, type Cost, type Figure } from './figures';
import { isMeasurable, processorTime } from './processor-time';

const repeats = 3;

type Member = Village['members'][number];

/** Runs a large step, and notes a figure of it. */
type Measure = (name: string, step: () => Promise<unknown>) => Promise<void>;

const priceList = [
  'Code\tName\tCase\tPrice\tVAT\tShop price',
  ...Array.from(
    { length: articleCount },
    (_, n) => `A${n}\tArticle ${n}\t6\t${n + 3}.37\t${n % 2 ? 6 : 21}\t${n + 5}.00`,
  ),
].join('\n');

class Desk {
  /** The server's processor time in seconds, by step and number of members. */
  readonly costs = new Map<string, number[]>();
  /** The longest that somebody else waited in milliseconds, by step. */
  readonly waits = new Map<string, { reader: number; writer: number }>();
  private number = 0;

  constructor(
    private readonly server: SpawnedServer,
    private readonly village: Village,
    private readonly agreementId: string,
  ) {}

  /** Resolves to the demands per second. */
  async demands(): Promise<number> {
    const { members, by } = this.village;
    const { purchaseId } = await by.coordinator.does('openBulkPurchase', opening(this.village), 'purchaseId');
    for (let from = 0; from < members.length; from += 50) {
      const enterpriseIds = members.slice(from, from + 50).map(({ enterpriseId }) => enterpriseId);
      await by.coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
    }
    const demand = { purchaseId, quantity: kg(120), termsVersion: 1 };
    return this.each(members, ({ by, enterpriseId }) => by.does('registerDemand', { ...demand, enterpriseId }));
  }

  /** Plays a round to its end. Resolves to its id, and the baskets per second. */
  async round(size: number, measure: Measure = (name, step) => this.noteCost(`${name} ${size}`, step)) {
    const { coordinator, treasurer } = this.village.by;
    const roundId = await opened(this.village, this.agreementId, ++this.number);
    const rate = await this.each(this.village.members.slice(0, size), ({ by, enterpriseId }, at) =>
      by.does('setBasket', { roundId, enterpriseId, lines: linesOf(at) }),
    );
    await coordinator.does('changeRoundDeadline', { roundId });
    await measure('ordering', () => coordinator.does('placeRoundOrder', { roundId }));
    const { orderRound } = await coordinator.does(
      'recordRoundReceipt',
      { roundId },
      'orderRound { orderTotal { amount } }',
    );
    await treasurer.does('recordRoundInvoice', {
      roundId,
      number: roundId,
      total: birr(orderRound.orderTotal.amount),
      evidence,
    });
    await measure('billing', () => treasurer.does('billRound', { roundId }));
    return { roundId, rate };
  }

  /** Plays all large steps once more, beside a member that sets a basket in another round and reads its own write. */
  async noteWaits(): Promise<void> {
    const { members } = this.village;
    const { by, enterpriseId } = members[0]!;
    const openRoundId = await opened(this.village, this.agreementId, ++this.number);
    let count = 0;
    const write = () =>
      by.does('setBasket', { roundId: openRoundId, enterpriseId, lines: linesOf(count++) }, 'orderRound { phase }');
    await write();
    const measure: Measure = async (name, step) => {
      await caughtUp(this.server);
      const work = step().then(() => caughtUp(this.server));
      const [reader, writer] = await Promise.all([longestWait(work, () => this.read()), longestWait(work, write)]);
      this.waits.set(name, { reader, writer });
    };
    const { roundId } = await this.round(members.length, measure);
    await this.correctBill(roundId, enterpriseId, measure);
    await this.chargeDues(measure);
  }

  private async correctBill(roundId: string, enterpriseId: string, measure: Measure): Promise<void> {
    const { coordinator, treasurer } = this.village.by;
    const lines = linesOf(0).map(({ article }) => ({ article, quantity: '0' }));
    await coordinator.does('recordRoundHandOut', { roundId, members: [{ enterpriseId, lines }], evidence });
    await measure('correcting a bill', () => treasurer.does('billRound', { roundId }));
  }

  private async chargeDues(measure: Measure): Promise<void> {
    const { coordinator, treasurer } = this.village.by;
    const period = { periodStartsAt: '2026-01-01T00:00:00Z', periodEndsAt: '2027-01-01T00:00:00Z' };
    const run = {
      title: 'Dues',
      ...period,
      dueAt: period.periodEndsAt,
      rates: [{ amount: birr(100) }],
      isInvoiced: true,
    };
    const proposal = await treasurer.does('proposeDues', run, proposals);
    await measure('charging dues', () => coordinator.does('decide', verdict(proposal)));
  }

  private read(): Promise<unknown> {
    return this.village.by.approver.send('{ association { name } }');
  }

  private async seconds(work: () => Promise<unknown>): Promise<number> {
    await caughtUp(this.server);
    const before = processorTime([this.server.pid]);
    await work();
    await caughtUp(this.server);
    return processorTime([this.server.pid]) - before;
  }

  /** Twenty members at a time. Resolves to the members per second. */
  private async each(
    members: readonly Member[],
    send: (member: Member, at: number) => Promise<unknown>,
  ): Promise<number> {
    const left = members.entries();
    const sender = async (): Promise<void> => {
      for (const [at, member] of left) await send(member, at);
    };
    return members.length / (await this.seconds(() => Promise.all(Array.from({ length: 20 }, sender))));
  }

  /** The cost includes the requests of one reader. */
  private async noteCost(name: string, step: () => Promise<unknown>): Promise<void> {
    const work = this.seconds(step);
    await longestWait(work, () => this.read());
    this.costs.set(name, [...(this.costs.get(name) ?? []), await work]);
  }
}

/** Repeats a request until the work is done. Resolves to the milliseconds of the slowest answer. */
async function longestWait(work: Promise<unknown>, send: () => Promise<unknown>): Promise<number> {
  let longest = 0;
  let isDone = false;
  const sending = async (): Promise<void> => {
    for (; !isDone; await pause(50)) {
      const start = performance.now();
      await send();
      longest = Math.max(longest, performance.now() - start);
    }
  };
  await Promise.all([sending(), work.finally(() => (isDone = true))]);
  return longest;
}

/** Ten times the members may cost twelve times as much. */
function scaling(step: string, memberCount: number, { costs }: Desk): Figure {
  const seconds = (size: number): number[] => costs.get(`${step} ${size}`)!;
  const rates = (size: number): number[] => seconds(size).map((used) => size / used);
  return {
    name: `${step} a round of ${memberCount} baskets, beside one of ${memberCount / 10}`,
    ...{ ours: rates(memberCount), bare: rates(memberCount / 10), unit: 'baskets', goal: 0.83 },
    note: `${median(seconds(memberCount)).toFixed(2)} s`,
  };
}

const listWaits = ({ waits }: Desk): Cost[] =>
  [...waits].map(([step, { reader, writer }]) => ({
    name: `the longest wait of others while ${step}`,
    used: [Math.max(reader, writer)],
    unit: 'ms',
    atMost: 200,
    note: `a reader ${reader.toFixed(0)} ms; a writer who reads its own write ${writer.toFixed(0)} ms`,
  }));

export const bench: Bench = {
  tinySize: 20,
  async run(size = 600): Promise<readonly (Figure | Cost)[]> {
    if (!isMeasurable) return [];
    const memberCount = 10 * Math.ceil(size / 10);
    const server = await SpawnedServer.start(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
    try {
      const village = await found(server, 'bench', memberCount, ['coordinator', 'approver', 'treasurer']);
      const desk = new Desk(server, village, (await agreed(village, priceList)).agreementId);
      const both = async (): Promise<number> => {
        await desk.round(memberCount / 10);
        return (await desk.round(memberCount)).rate;
      };
      const baskets = await interleaved(repeats, both, () => desk.demands());
      await desk.noteWaits();
      const name = `setting a basket of ${linesInBasket} lines, beside registerDemand`;
      return [
        { name, unit: 'requests', goal: 0.33, ...baskets },
        scaling('ordering', memberCount, desk),
        scaling('billing', memberCount, desk),
        ...listWaits(desk),
      ];
    } finally {
      await server.stop();
      rmSync(server.directory, { recursive: true });
    }
  },
};
