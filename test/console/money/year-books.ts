// What the spec of a treasurer's year enters and reads over the API.
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict, type Client } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { birr, evidence, type Village } from '../../support/scenes/village';

export type Member = Village['members'][number];

// The year begins and ends at midnight in Addis Ababa.
const startOf2026 = '2025-12-31T21:00:00.000Z';
export const endOf2026 = '2026-12-31T21:00:00.000Z';

const morningOf = (day: string) => `${day}T07:00:00Z`;

const partyOf = ({ enterpriseId: id }: Member) => ({ kind: 'MEMBER', id });

/** The input of `enterPayments` for one payment from a member. */
export const payment = (member: Member, amount: number, day: string, overrides: object = {}) => ({
  payments: [
    {
      party: partyOf(member),
      direction: 'IN',
      amount: birr(amount),
      paidAt: morningOf(day),
      reference: `${day} ${amount}`,
      ...overrides,
    },
  ],
});

/** An entry of the journal. */
export type Entry = {
  sequence: number;
  datedAt: string;
  belongsAt: string | null;
  lines: { account: string; amount: { amount: string } }[];
};

/** Reads an annual statement. The balances of its accounts are written as hledger writes them: "990.00 ETB". */
export async function readStatement(client: Client, yearEndsAt: string | null, number: number | null) {
  const query = `query ($yearEndsAt: DateTime, $number: Int) { annualStatement(yearEndsAt: $yearEndsAt, number: $number) {
    closing { number sequence } surplus { amount } accounts { account amount { amount currency } } } }`;
  const { accounts, ...statement } = (await client.ask(query, { yearEndsAt, number })).annualStatement;
  const rows = accounts as { account: string; amount: { amount: string; currency: string } }[];
  return {
    ...statement,
    accounts: Object.fromEntries(rows.map(({ account, amount }) => [account, `${amount.amount} ${amount.currency}`])),
  };
}

/** Makes the entries of a village with three members: Ama, Bekele and Chaltu. */
export class Bookkeeping {
  private readonly ama: Member;
  private readonly bekele: Member;
  private readonly chaltu: Member;
  private latestRoundId = '';

  constructor(
    private readonly server: SpawnedServer,
    private readonly village: Village,
    private readonly agreementId: string,
  ) {
    [this.ama, this.bekele, this.chaltu] = village.members as [Member, Member, Member];
  }

  /** Enters everything up to 3 January 2027. The second round is delivered, but has no invoice yet. */
  async enterYear(): Promise<void> {
    await this.enterOpeningListAndDues();
    await this.receiveRound(1, morningOf('2026-06-05'));
    await this.billLatestRound('A-1', '2026-06-05');
    await this.goTo('2026-07-01');
    await this.enterPaymentsUntilJune();
    await this.enterRentDonationAndWriteOff();
    await this.goTo('2026-12-10');
    await this.receiveRound(2, morningOf('2026-12-15'));
    await this.goTo('2027-01-03');
    await this.enter('enterPayments', payment(this.ama, 400, '2026-12-31'));
    await this.enter('enterPayments', payment(this.chaltu, 100, '2027-01-02'));
  }

  /** Records the supplier's invoice over 910.00, and bills the members. */
  async billLatestRound(invoiceNumber: string, day: string): Promise<void> {
    const { treasurer } = this.village.by;
    const roundId = this.latestRoundId;
    const invoice = { roundId, number: invoiceNumber, total: birr(910), invoicedAt: morningOf(day), evidence };
    await treasurer.does('recordRoundInvoice', invoice);
    await treasurer.does('billRound', { roundId });
  }

  private async enterOpeningListAndDues(): Promise<void> {
    const lines = [
      { kind: 'BANK', amount: birr(1000) },
      { kind: 'CASH', amount: birr(200) },
      { kind: 'LOAN', amount: birr(300) },
      { kind: 'RECEIVABLE', party: partyOf(this.chaltu), amount: birr(40), dueAt: morningOf('2025-12-01') },
    ];
    await this.enter('proposeOpeningList', { datedAt: morningOf('2025-12-31'), lines });
    const period = { periodStartsAt: startOf2026, periodEndsAt: endOf2026, dueAt: morningOf('2026-03-01') };
    await this.enter('proposeDues', { title: 'Dues 2026', ...period, rates: [{ amount: birr(100) }] });
  }

  /** Ama pays her dues in cash, Bekele's payment bounces, and the supplier is paid for the first round. */
  private async enterPaymentsUntilJune(): Promise<void> {
    await this.enter('enterPayments', payment(this.ama, 100, '2026-02-01', { through: 'CASH' }));
    await this.enter('enterPayments', payment(this.bekele, 100, '2026-02-02'));
    const itemId = await this.findItem(this.bekele, 'PAYMENT_IN');
    await this.enter('reverseItem', { itemId, reason: 'It bounced.', datedAt: morningOf('2026-02-09') });
    const toSupplier = { party: { kind: 'SUPPLIER', id: this.village.supplierId }, direction: 'OUT' };
    await this.enter('enterPayments', payment(this.ama, 910, '2026-06-20', toSupplier));
  }

  private async enterRentDonationAndWriteOff(): Promise<void> {
    const paid = { paidAt: morningOf('2026-06-30'), evidence };
    await this.enter('enterExpense', {
      category: 'RENT',
      amount: birr(150),
      through: 'CASH',
      reason: 'Store.',
      ...paid,
    });
    await this.enter('enterIncome', { category: 'DONATIONS', amount: birr(500), reason: 'A friend.', ...paid });
    await this.enter('writeOff', { itemId: await this.findItem(this.chaltu, 'OPENING'), reason: 'Too old.' });
  }

  /** Ama and Bekele each get four bags, for 880.00 with tax and 30.00 of freight. */
  private async receiveRound(number: number, closesAt: string): Promise<void> {
    const { by, clusterId } = this.village;
    const round = { agreementId: this.agreementId, number, clusterId, closesAt };
    const { roundId } = await by.coordinator.does('openOrderRound', round, 'roundId');
    this.latestRoundId = roundId;
    for (const { by: delegate, enterpriseId } of [this.ama, this.bekele])
      await delegate.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'F1', quantity: '4' }] });
    await moveClock(this.server, closesAt);
    await by.coordinator.does('placeRoundOrder', { roundId });
    await by.inspector.does('recordRoundReceipt', { roundId });
  }

  /** The treasurer sends the mutation, and the cashier approves it. */
  private async enter(mutation: string, input: object): Promise<void> {
    const { treasurer, cashier } = this.village.by;
    await cashier.does('decide', verdict(await treasurer.does(mutation, input, proposals)));
    await caughtUp(this.server);
  }

  private async findItem({ enterpriseId }: Member, kind: string): Promise<string> {
    const query = `{ accountItems(first: 1, partyId: "${enterpriseId}", kinds: [${kind}]) { nodes { id } } }`;
    return (await this.village.by.treasurer.ask(query)).accountItems.nodes[0].id;
  }

  private async goTo(day: string): Promise<void> {
    await moveClock(this.server, `${day}T08:00:00.000Z`);
  }
}
