// Three years of a village with two members. Purchases, bills and payments cross both ends of 2027.
import { createHash } from 'node:crypto';
import { caughtUp } from '../harness/caught-up';
import { moveClock, proposals, verdict } from '../harness/client';
import type { SpawnedServer } from '../harness/spawned-server';
import { birr, found, kg, opening, type Village } from './village';

/** 2027 in Addis Ababa. */
export const middleYear = { start: '2026-12-31T21:00:00.000Z', end: '2027-12-31T21:00:00.000Z' };

export const hashOfPaper = (title: string): string => createHash('sha256').update(title).digest('hex');
const paperOf = (title: string) => ({ uri: 'file:paper.pdf', sha256: hashOfPaper(title) });

interface Purchase {
  readonly purchaseId: string;
  readonly title: string;
  /** Of one kg. Alone, it costs 2.00 more. */
  readonly price: number;
}

class Years {
  private now = '';

  constructor(
    private readonly server: SpawnedServer,
    readonly village: Village,
  ) {}

  async on(day: string): Promise<void> {
    await caughtUp(this.server);
    await moveClock(this.server, (this.now = `${day}T08:00:00.000Z`));
  }

  /** Each member orders 5 kg. It takes two days. */
  async order(title: string, price: number): Promise<Purchase> {
    const { by, members, supplierId } = this.village;
    const inDays = (count: number) => new Date(Date.parse(this.now) + count * 86_400_000).toISOString();
    const terms = { minimumQuantity: kg(10), demandClosesAt: inDays(0.5), commitmentsCloseAt: inDays(1) };
    const opened = { ...opening(this.village, terms), title };
    const { purchaseId } = await by.coordinator.does('openBulkPurchase', opened, 'purchaseId');
    await by.coordinator.does('inviteEnterprises', {
      purchaseId,
      enterpriseIds: members.map((member) => member.enterpriseId),
    });
    const five = { purchaseId, quantity: kg(5), termsVersion: 1 };
    for (const member of members)
      await member.by.does('registerDemand', { ...five, enterpriseId: member.enterpriseId });
    await by.coordinator.does('closeDemand', { purchaseId });
    const schedule = [{ from: '0', unitPrice: birr((price + 2).toFixed(2)) }];
    const about = { purchaseId, evidence: paperOf(title) };
    const alone = { ...about, basis: 'STANDALONE', source: 'Shop', quotedAt: this.now, schedule };
    await by.verifier.does('decide', verdict(await by.coordinator.does('declareBaseline', alone, proposals)));
    const offer = {
      ...about,
      supplierId,
      tiers: [{ from: '1', unitPrice: birr(price) }],
      charges: [],
      expiresAt: inDays(60),
    };
    const { offerId } = await by.coordinator.does('recordOffer', offer, 'offerId');
    const award = await by.coordinator.does('awardDirectly', { offerId, reason: 'The only one.' }, proposals);
    await by.approver.does('decide', verdict(award));
    for (const { by: member, enterpriseId } of members)
      await member.does('makeCommitment', { ...five, enterpriseId, maximumLandedUnitPrice: birr(20) });
    await this.on(inDays(2).slice(0, 10));
    await by.coordinator.does('confirmPurchase', { purchaseId });
    return { purchaseId, title, price };
  }

  async deliver({ purchaseId }: Purchase): Promise<void> {
    const { coordinator, inspector } = this.village.by;
    const { deliveryId } = await coordinator.does('recordDelivery', { purchaseId, quantity: kg(10) }, 'deliveryId');
    await inspector.does('inspectDelivery', { deliveryId, accepted: kg(10), rejected: kg(0) });
  }

  /** The members' bills are due in 30 days. */
  async invoice({ purchaseId, title, price }: Purchase): Promise<void> {
    const { by, supplierId } = this.village;
    const lines = [{ kind: 'GOODS', amount: birr((price * 10).toFixed(2)) }];
    const invoice = {
      number: title,
      lines,
      invoicedAt: this.now,
      dueAt: this.now,
      evidence: paperOf(`${title} invoice`),
    };
    await by.treasurer.does('recordInvoice', { purchaseId, supplierId, ...invoice });
    await caughtUp(this.server);
  }

  async buy(title: string, price: number): Promise<void> {
    const purchase = await this.order(title, price);
    await this.deliver(purchase);
    await this.invoice(purchase);
  }

  pay(place: number, amount: string): Promise<void> {
    const party = { kind: 'MEMBER', id: this.village.members[place]?.enterpriseId };
    const reference = `${this.now} ${place}`;
    return this.enter('enterPayments', {
      payments: [
        { party, direction: 'IN', amount: birr(amount), paidAt: this.now, reference, evidence: paperOf(reference) },
      ],
    });
  }

  payRent(amount: string): Promise<void> {
    const rent = { account: 'expense:rent', through: 'BANK', paidAt: this.now, reason: 'Rent', reference: amount };
    return this.enter('enterIncomeOrExpense', { ...rent, amount: birr(amount), evidence: paperOf(`Rent ${amount}`) });
  }

  private async enter(mutation: string, input: object): Promise<void> {
    const { treasurer, cashier } = this.village.by;
    await cashier.does('decide', verdict(await treasurer.does(mutation, input, proposals)));
  }
}

/** The salt is bought and paid for in 2026. The bills for oil are due in 2027, and the flour comes then. */
async function playFirstYear(years: Years): Promise<Purchase> {
  await years.on('2026-03-02');
  await years.buy('Early salt', 13.37);
  for (const place of [0, 1]) await years.pay(place, '66.85');
  for (const amount of ['777.77', '111.11']) await years.payRent(amount);
  await years.on('2026-12-10');
  await years.buy('Oil', 10);
  await years.pay(0, '50');
  await years.pay(1, '20');
  return years.order('Flour', 11);
}

/** The second member pays the rest for the oil late, and the sugar not at all. The rice comes without its invoice. */
async function playMiddleYear(years: Years, flour: Purchase): Promise<Purchase> {
  await years.on('2027-01-20');
  await years.pay(1, '30');
  await years.deliver(flour);
  await years.invoice(flour);
  await years.on('2027-01-25');
  for (const place of [0, 1]) await years.pay(place, '55');
  await years.payRent('40');
  await years.on('2027-11-01');
  await years.buy('Sugar', 12);
  await years.pay(0, '60');
  await years.on('2027-12-20');
  const rice = await years.order('Rice', 14);
  await years.deliver(rice);
  return rice;
}

export async function villageOfThreeYears(server: SpawnedServer): Promise<Village> {
  const years = new Years(server, await found(server, 'village', 2));
  const rice = await playMiddleYear(years, await playFirstYear(years));
  await years.on('2028-01-10');
  await years.pay(1, '60');
  await years.invoice(rice);
  await years.payRent('555.55');
  await years.buy('Late tea', 17.19);
  return years.village;
}
