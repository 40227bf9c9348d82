// Six cafés that have bought together from January to April. Both officers own one of them. The last café is the
// busiest: it has open bills, a booking, a fair ahead, goods to collect, and two invitations.
import { range } from 'es-toolkit';
import { caughtUp } from '../harness/caught-up';
import { moveClock, proposals, verdict, type Client } from '../harness/client';
import type { SpawnedServer } from '../harness/spawned-server';
import { evidence, found, kg, type Village } from './village';
import { accessRules, personOf } from './workshop';

export const euros = (amount: number | string) => ({ amount: String(amount), currency: 'EUR' });
const receipt = { uri: 'file:receipt.pdf', sha256: 'b'.repeat(64) };
const noFees = { minimumCharge: euros(0), noShowFee: euros(0), lateReleaseFee: euros(0) };
const at = (day: string): string => `2026-${day}T08:00:00Z`;

export class Cafes {
  private now = at('01-05');

  private constructor(
    readonly server: SpawnedServer,
    readonly village: Village,
  ) {}

  static async found(server: SpawnedServer): Promise<Cafes> {
    const place = { currency: 'EUR', timeZone: 'Europe/Berlin' };
    const cafes = new Cafes(server, await found(server, 'village', 6, ['coordinator', 'treasurer'], place));
    const { by, members } = cafes.village;
    for (const [index, officer] of [by.coordinator, by.treasurer].entries()) {
      const mandate = { enterpriseId: members[index]!.enterpriseId, scopes: ['COMMIT', 'PLEDGE'], evidence };
      await cafes.approved('appointDelegate', { ...mandate, personId: await personOf(officer) });
    }
    await cafes.approved('changeRules', { membersMayStart: true });
    const account = { provider: 'Town Bank', number: 'DE89370400440532013000', holder: 'Six Cafés' };
    await cafes.approved('proposePaymentAccount', account);
    return cafes;
  }

  /** The coordinator sends a mutation, and the treasurer approves what waits. */
  async approved(mutation: string, input: object, selection = '') {
    const { coordinator, treasurer } = this.village.by;
    const sent = await coordinator.does(mutation, input, `${selection} ${proposals}`);
    if (sent['proposals'].length > 0) await treasurer.does('decide', verdict(sent));
    await caughtUp(this.server);
    return sent;
  }

  async moveTo(day: string): Promise<void> {
    await moveClock(this.server, (this.now = at(day)));
    await caughtUp(this.server);
  }

  async offer(name: string, closesOn: string, further: object = {}): Promise<string> {
    const { clusterId, supplierId } = this.village;
    const prices = { tiers: [{ from: '0', unitPrice: euros(1.05) }], taxRate: '0.07', priceAlone: euros(1.29) };
    const papers = { evidence, comparisonEvidence: receipt, comparedAt: this.now };
    const terms = { minimumQuantity: kg(20), maximumQuantity: kg(900), commitmentsCloseAt: at(closesOn) };
    const item = { name, unit: 'kg', unitDecimals: 0 };
    const purchase = { clusterId, supplierId, item, ...prices, ...papers, ...terms, ...further };
    return (await this.approved('buyAtKnownPrice', purchase, 'purchaseId'))['purchaseId'];
  }

  /** All order 40 kg. The goods arrive on the day after the deadline, and are billed. */
  async buy(name: string, closesOn: string, arrivesOn: string): Promise<string> {
    const { by, members, supplierId } = this.village;
    const purchaseId = await this.offer(name, closesOn);
    const order = { purchaseId, quantity: kg(40), termsVersion: 1, maximumLandedUnitPrice: euros(1.2) };
    for (const { by: delegate, enterpriseId } of members)
      await delegate.does('makeCommitment', { ...order, enterpriseId });
    await this.moveTo(arrivesOn);
    await by.coordinator.does('confirmPurchase', { purchaseId });
    const delivery = { purchaseId, quantity: kg(240), collection: 'At the market hall, from 9 to 12' };
    const { deliveryId } = await by.coordinator.does('recordDelivery', delivery, 'deliveryId');
    await by.treasurer.does('inspectDelivery', { deliveryId, accepted: kg(240), rejected: kg(0) });
    const lines = [{ kind: 'GOODS', amount: euros(252), taxRate: '0.07' }];
    await by.treasurer.does('recordInvoice', { purchaseId, supplierId, number: name, lines, evidence });
    await caughtUp(this.server);
    return purchaseId;
  }

  /** These members pay all that they owe. */
  async pay(indexes: readonly number[]): Promise<void> {
    const { by, members } = this.village;
    for (const index of indexes) {
      const { by: delegate, enterpriseId: id } = members[index]!;
      const query = 'query ($id: ID!) { enterprise(id: $id) { amountsToPay { amount { amount currency } } } }';
      const [{ amount }] = (await delegate.ask(query, { id })).enterprise.amountsToPay;
      const payment = { party: { kind: 'MEMBER', id }, direction: 'IN', amount, paidAt: this.now, evidence };
      // No officer approves the payment of their own café.
      const [sender, approver]: Client[] =
        index === 1 ? [by.treasurer, by.coordinator] : [by.coordinator, by.treasurer];
      const payments = [{ ...payment, reference: `Transfer ${index} ${this.now}` }];
      await approver!.does('decide', verdict(await sender!.does('enterPayments', { payments }, proposals)));
    }
  }

  async openFair(title: string, closesOn: string, heldOn: string): Promise<string> {
    const lines = [{ name: 'Stand', amount: euros(900), alone: euros(400) }];
    const days = { closesAt: at(closesOn), heldAt: at(heldOn) };
    const fair = { title, place: 'Town hall', minimumMembers: 3, lines, evidence, ...days };
    return (await this.approved('openFair', fair, 'campaignId'))['campaignId'];
  }

  async join(actionId: string, indexes: readonly number[]): Promise<void> {
    for (const { by, enterpriseId } of indexes.map((index) => this.village.members[index]!))
      await by.does('pledge', { actionId, enterpriseId, amount: euros(300) });
  }

  async recordPastPurchase(): Promise<void> {
    const rows = this.village.members.map(({ enterpriseId }) => ({ enterpriseId, quantity: '10' }));
    const purchase = { kind: 'PURCHASE', title: 'Napkins', happenedAt: '2025-12-12T08:00:00Z', unit: 'box', rows };
    await this.approved('recordJointAction', {
      ...purchase,
      partyName: 'Market',
      amount: euros(90),
      settlement: 'OUTSIDE',
    });
  }

  async bookRoaster(start: string, end: string): Promise<void> {
    const { by, members, clusterId } = this.village;
    const custodians = [await personOf(by.coordinator), await personOf(by.treasurer)];
    const roaster = { clusterId, title: 'Roaster', kind: 'EQUIPMENT', owner: { kind: 'ASSOCIATION' }, custodians };
    const { assetId } = await this.approved('registerAsset', { ...roaster, rules: accessRules }, 'assetId');
    await this.approved('recordAcquisition', { assetId, price: euros(3650), salvage: euros(0), lifeYears: 10 });
    await this.approved('commissionAsset', { assetId });
    await this.approved('setTariff', { assetId, basis: 'HOUR', member: euros(5), nonMember: euros(8), ...noFees });
    await members[5]!.by.does('requestBooking', { assetId, enterpriseId: members[5]!.enterpriseId, start, end });
  }

  /** The third café asks who else needs this, and the last one answers with 50 kg. */
  async suggest(text: string, kind = 'PURCHASE'): Promise<string> {
    const author = this.village.members[2]!;
    const other = this.village.members[5]!;
    const question = {
      enterpriseId: author.enterpriseId,
      kind,
      text,
      ...(kind === 'PURCHASE' && { quantity: kg(30) }),
    };
    const { suggestionId } = await author.by.does('suggestJointAction', question, 'suggestionId');
    await other.by.does('answerSuggestion', { suggestionId, enterpriseId: other.enterpriseId, quantity: '50' });
    return suggestionId;
  }

  /** Plays until 8 April. Three cafés have paid nothing since January. */
  async playThreeMonths(): Promise<void> {
    await this.recordPastPurchase();
    await this.buy('Sugar', '01-12', '01-13');
    await this.pay(range(6));
    for (const [name, closesOn, arrivesOn] of [
      ['Cups', '02-02', '02-03'],
      ['Milk', '02-09', '02-10'],
      ['Cocoa', '02-16', '02-17'],
      ['Beans', '04-05', '04-06'],
    ] as const)
      await this.buy(name, closesOn, arrivesOn);
    await this.pay([0, 1, 2]);
    await this.moveTo('04-08');
    await this.bookRoaster('2026-04-14T08:00:00Z', '2026-04-14T10:00:00Z');
    await this.join(await this.openFair('Spring fair', '04-15', '04-25'), [3, 4, 5]);
    await this.offer('Oat milk', '04-12', { suggestionId: await this.suggest('Oat milk') });
    await this.offer('Lids', '04-16');
    await this.suggest('Paper bags');
    await caughtUp(this.server);
  }
}
