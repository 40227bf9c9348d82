// The purchase of the manual's worked examples, made through the API.
import { caughtUp } from '../support/harness/caught-up';
import { proposals, verdict } from '../support/harness/client';
import type { SpawnedServer } from '../support/harness/spawned-server';
import { birr, evidence, kg, type Village } from '../support/scenes/village';

export const orders = [
  { name: 'Alder', kilograms: 300 },
  { name: 'Cedar', kilograms: 200 },
  { name: 'Damson', kilograms: 100 },
] as const;

type Party = (typeof orders)[number]['name'] | 'Mill';

const firstDay = '2026-01-05T00:00:00Z';
const freight = { kind: 'FREIGHT', amount: birr(30) };
const offer = {
  item: { name: 'Flour', unit: 'kg', unitDecimals: 0 },
  tiers: [{ from: '1', unitPrice: birr('0.80') }],
  charges: [freight],
  evidence,
  priceAlone: birr('1.10'),
  comparedAt: '2026-01-02T00:00:00Z',
  comparisonEvidence: { uri: 'file:receipt.pdf', sha256: 'b'.repeat(64) },
  minimumQuantity: kg(600),
  maximumQuantity: kg(600),
  commitmentsCloseAt: '2026-01-20T00:00:00Z',
};

export class FlourPurchase {
  private constructor(
    private readonly server: SpawnedServer,
    private readonly village: Village,
    private readonly purchaseId: string,
  ) {}

  static async billed(server: SpawnedServer, village: Village): Promise<FlourPurchase> {
    const { by, clusterId, supplierId, members } = village;
    const statement = { ...offer, clusterId, supplierId };
    const stated = await by.coordinator.does('buyAtKnownPrice', statement, `purchaseId ${proposals}`);
    await by.approver.does('decide', verdict(stated));

    const { purchaseId } = stated;
    const terms = { purchaseId, termsVersion: 1, maximumLandedUnitPrice: birr('0.85') };
    for (const [index, { kilograms }] of orders.entries()) {
      const { enterpriseId, by: delegate } = members[index]!;
      await delegate.does('makeCommitment', { ...terms, enterpriseId, quantity: kg(kilograms) });
    }
    await by.coordinator.does('confirmPurchase', { purchaseId });

    const { deliveryId } = await by.coordinator.does('recordDelivery', { purchaseId, quantity: kg(600) }, 'deliveryId');
    const invoice = { number: 'M-1', lines: [{ kind: 'GOODS', amount: birr(480) }, freight], evidence };
    await by.inspector.does('inspectDelivery', { deliveryId, accepted: kg(600), rejected: kg(0) });
    await by.treasurer.does('recordInvoice', { ...invoice, purchaseId, supplierId });
    return new FlourPurchase(server, village, purchaseId);
  }

  idOf(party: Party): string {
    const { supplierId, members } = this.village;
    return party === 'Mill' ? supplierId : members[orders.findIndex(({ name }) => name === party)]!.enterpriseId;
  }

  async ask(query: string) {
    await caughtUp(this.server);
    return this.village.by.treasurer.ask(query);
  }

  /** Returns the balances of the three members, the mill and the bank. */
  async balances(): Promise<number[]> {
    const answer = await this.ask('{ trialBalance { account balance { amount } } }');
    const accounts: { account: string; balance: { amount: string } }[] = answer.trialBalance;
    const owners = [...orders.map(({ name }) => this.idOf(name)), this.idOf('Mill'), 'bank'];
    return owners.map((owner) =>
      accounts
        .filter(({ account }) => account.includes(owner))
        .reduce((sum, { balance }) => sum + Number(balance.amount), 0),
    );
  }

  async pay(name: Party, amount: number, paidAt = firstDay): Promise<void> {
    const [kind, direction] = name === 'Mill' ? ['SUPPLIER', 'OUT'] : ['MEMBER', 'IN'];
    const payment = { party: { kind, id: this.idOf(name) }, direction, amount: birr(amount), paidAt, reference: name };
    await this.village.by.treasurer.doesApproved('enterPayments', { payments: [payment] });
  }

  async recordCreditNote(amount: number): Promise<void> {
    const { purchaseId } = this;
    const { by, supplierId } = this.village;
    const { bulkPurchase } = await this.ask(`{ bulkPurchase(id: "${purchaseId}") { invoices { id } } }`);
    const note = {
      number: 'M-2',
      credits: bulkPurchase.invoices[0].id,
      lines: [{ kind: 'GOODS', amount: birr(amount) }],
    };
    await by.treasurer.does('recordInvoice', { ...note, purchaseId, supplierId, evidence });
  }

  async writeOff(name: Party): Promise<void> {
    const { accountItems } = await this.ask(
      `{ accountItems(first: 1, partyId: "${this.idOf(name)}") { nodes { id } } }`,
    );
    const loss = { itemId: accountItems.nodes[0].id, reason: 'The firm has closed.' };
    await this.village.by.treasurer.doesApproved('writeOff', loss);
  }
}
