// Order rounds on a server as it ships. All figures are by the server's processor time, until its read models and
// processes have caught up.
import { rmSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { caughtUp } from '../support/harness/caught-up';
import { agreed, opened } from '../support/scenes/mill';
import { SpawnedServer } from '../support/harness/spawned-server';
import { birr, evidence, found, kg, opening, type Village } from '../support/scenes/village';
import { articleCount, linesInBasket, linesOf } from './baskets';
import { interleaved, median, type Bench, type Figure } from './figures';
import { isMeasurable, processorTime } from './processor-time';

const repeats = 3;

type Member = Village['members'][number];

/** The server's processor time for a step, and the longest that another request waited meanwhile, in seconds. */
interface Cost {
  readonly seconds: number;
  readonly longestWait: number;
}

const priceList = [
  'Code\tName\tCase\tPrice\tVAT\tShop price',
  ...Array.from(
    { length: articleCount },
    (_, n) => `A${n}\tArticle ${n}\t6\t${n + 3}.37\t${n % 2 ? 6 : 21}\t${n + 5}.00`,
  ),
].join('\n');

class Desk {
  readonly orders = new Map<number, Cost[]>();
  readonly billings = new Map<number, Cost[]>();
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

  /** Plays a round to its end. Resolves to the baskets per second. */
  async round(size: number): Promise<number> {
    const { coordinator, treasurer } = this.village.by;
    const roundId = await opened(this.village, this.agreementId, ++this.number);
    const rate = await this.each(this.village.members.slice(0, size), ({ by, enterpriseId }, at) =>
      by.does('setBasket', { roundId, enterpriseId, lines: linesOf(at) }),
    );
    await coordinator.does('changeRoundDeadline', { roundId });
    await this.note(this.orders, size, () => coordinator.does('placeRoundOrder', { roundId }));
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
    await this.note(this.billings, size, () => treasurer.does('billRound', { roundId }));
    return rate;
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

  private async note(costs: Map<number, Cost[]>, size: number, step: () => Promise<unknown>): Promise<void> {
    let longestWait = 0;
    let isDone = false;
    const asking = async (): Promise<void> => {
      for (; !isDone; await pause(50)) {
        const start = performance.now();
        await this.village.by.approver.send('{ association { name } }');
        longestWait = Math.max(longestWait, (performance.now() - start) / 1000);
      }
    };
    const asked = asking();
    const seconds = await this.seconds(step);
    isDone = true;
    await asked;
    costs.set(size, [...(costs.get(size) ?? []), { seconds, longestWait }]);
  }
}

/** Ten times the members may cost twelve times as much. */
function scaling(step: string, memberCount: number, costs: ReadonlyMap<number, readonly Cost[]>): Figure {
  const rates = (size: number): number[] => costs.get(size)!.map(({ seconds }) => size / seconds);
  const large = costs.get(memberCount)!;
  const seconds = median(large.map((cost) => cost.seconds));
  const wait = Math.max(...large.map((cost) => cost.longestWait));
  return {
    name: `${step} a round of ${memberCount} baskets, beside one of ${memberCount / 10}`,
    ...{ ours: rates(memberCount), bare: rates(memberCount / 10), unit: 'baskets', goal: 0.83 },
    note: `${seconds.toFixed(1)} s (at most 5); others waited ${wait.toFixed(2)} s at most`,
  };
}

export const bench: Bench = {
  tinySize: 20,
  async run(size = 600): Promise<readonly Figure[]> {
    if (!isMeasurable) return [];
    const memberCount = 10 * Math.ceil(size / 10);
    const server = await SpawnedServer.start(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
    try {
      const village = await found(server, 'bench', memberCount, ['coordinator', 'approver', 'treasurer']);
      const desk = new Desk(server, village, (await agreed(village, priceList)).agreementId);
      const both = async (): Promise<number> => {
        await desk.round(memberCount / 10);
        return desk.round(memberCount);
      };
      const baskets = await interleaved(repeats, both, () => desk.demands());
      const name = `setting a basket of ${linesInBasket} lines, beside registerDemand`;
      return [
        { name, unit: 'requests', goal: 0.33, ...baskets },
        scaling('ordering', memberCount, desk.orders),
        scaling('billing', memberCount, desk.billings),
      ];
    } finally {
      await server.stop();
      rmSync(server.directory, { recursive: true });
    }
  },
};
