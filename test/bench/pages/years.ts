// Years of an association, played through the API. Each has dues, a purchase and a round in each month, and is closed in
// the next one. The first year also has one joint action of each other kind.
import { chunk } from 'es-toolkit';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { openCocoa } from '../../support/scenes/cocoa';
import { agreed } from '../../support/scenes/mill';
import { statutes } from '../../support/scenes/statutes';
import { birr, evidence, found, giveRole, kg, opening, plan, type Village } from '../../support/scenes/village';
import { pressInService } from '../../support/scenes/workshop';

type Member = Village['members'][number];

const linesInBasket = 15;

/** The controlled clock begins in this year. */
export const firstYear = 2026;

/** Months count from 0 for the January of the first year. */
const day = (month: number, date: number): string => new Date(Date.UTC(firstYear, month, date, 8)).toISOString();

/** The midnight in Addis Ababa with which a month begins. */
const startOf = (month: number): string => new Date(Date.UTC(firstYear, month, 1, -3)).toISOString();

const priceList = (articles: number): string =>
  [
    'Code\tName\tCase\tPrice\tVAT\tShop price',
    ...Array.from({ length: articles }, (_, n) => {
      const price = 3 + (n % 90);
      return `A${n}\tArticle ${n}\t1\t${price}.37\t${n % 2 ? 6 : 21}\t${price + 2}.00`;
    }),
  ].join('\n');

/** Twenty members at a time. */
async function each(members: readonly Member[], send: (member: Member, at: number) => Promise<unknown>) {
  const left = members.entries();
  const sender = async (): Promise<void> => {
    for (const [at, member] of left) await send(member, at);
  };
  await Promise.all(Array.from({ length: 20 }, sender));
}

class Years {
  private rounds = 0;
  private agreementId = '';
  private now = day(0, 5);

  constructor(
    private readonly server: SpawnedServer,
    private readonly village: Village,
  ) {}

  async play(years: number): Promise<void> {
    await this.startOtherKinds();
    for (let year = 0; year < years; year++) await this.playYear(12 * year);
    const permit = { role: 'AUDITOR', scope: { purpose: 'The yearly audit' }, end: day(12 * years, 4) };
    await giveRole(this.server, this.village, 'auditor@village', permit);
    // The last bills stay open. One more round waits for its invoice, and another round and a purchase are running.
    await this.receive(await this.filledRound());
    await this.filledRound();
    await this.committedPurchase(12 * years);
    await caughtUp(this.server);
  }

  private async playYear(january: number): Promise<void> {
    const { by, members } = this.village;
    if (january > 0) await this.closeYearBefore(january);
    const terms = { expiresAt: day(january + 11, 31) };
    ({ agreementId: this.agreementId } = await agreed(this.village, priceList(5 * members.length), terms));
    const period = {
      periodStartsAt: startOf(january),
      periodEndsAt: startOf(january + 12),
      dueAt: day(january + 1, 1),
    };
    await by.treasurer.doesApproved('proposeDues', { title: 'Dues', ...period, rates: [{ amount: birr(200) }] });
    await this.settle(await this.committedPurchase(january), january);
    for (let month = january; month < january + 12; month++) {
      await this.moveTo(day(month, 25));
      await this.payAll();
      await this.bill(await this.receive(await this.filledRound()));
    }
  }

  private async closeYearBefore(january: number): Promise<void> {
    await this.moveTo(day(january, 5));
    await this.village.by.treasurer.doesApproved('closeYear', { yearEndsAt: startOf(january), cashCounted: birr(0) });
  }

  private async moveTo(time: string): Promise<void> {
    await moveClock(this.server, (this.now = time));
    await caughtUp(this.server);
  }

  private async startOtherKinds(): Promise<void> {
    const { by, clusterId, members } = this.village;
    const { coordinator } = by;
    await by.agent.does('adoptClusterPlan', { clusterId, ...plan });
    await pressInService(this.village);
    await openCocoa(this.village);
    await coordinator.does('openCampaign', { clusterId, title: 'Fair', purpose: 'Buyers', salesRule: 'Ordered there' });
    await coordinator.does('setUpQualityMark', { title: 'Pure', requirements: 'Pure', years: 2, evidence });
    const company = { title: 'REOP plc', registrationDueAt: day(24, 1), rulePackId: 'ethiopia_plc', rules: statutes() };
    const { consortiumId } = await coordinator.does('proposeConsortium', { clusterId, ...company }, 'consortiumId');
    for (const { by: delegate, enterpriseId } of members.slice(0, 10))
      await delegate.does('signStatutes', { consortiumId, enterpriseId, shares: 1, statutesVersion: 1 });
  }

  /** All members take part. */
  private async committedPurchase(month: number): Promise<string> {
    const { by, members, supplierId } = this.village;
    const { coordinator } = by;
    const terms = { demandClosesAt: day(month, 10), commitmentsCloseAt: day(month, 15) };
    const { purchaseId } = await coordinator.does('openBulkPurchase', opening(this.village, terms), 'purchaseId');
    for (const some of chunk(members, 50))
      await coordinator.does('inviteEnterprises', {
        purchaseId,
        enterpriseIds: some.map((member) => member.enterpriseId),
      });
    const wanted = { purchaseId, quantity: kg(100), termsVersion: 1 };
    await each(members, ({ by, enterpriseId }) => by.does('registerDemand', { ...wanted, enterpriseId }));
    await coordinator.does('closeDemand', { purchaseId });
    const schedule = [{ from: '0', unitPrice: birr(12) }];
    const alone = { purchaseId, basis: 'STANDALONE', source: 'Shop', quotedAt: this.now, evidence, schedule };
    await by.verifier.does('decide', verdict(await coordinator.does('declareBaseline', alone, proposals)));
    const prices = { tiers: [{ from: '1', unitPrice: birr(10) }], charges: [], expiresAt: day(month, 28) };
    const { offerId } = await coordinator.does(
      'recordOffer',
      { purchaseId, supplierId, ...prices, evidence },
      'offerId',
    );
    const award = await coordinator.does('awardDirectly', { offerId, reason: 'The only one.' }, proposals);
    await by.approver.does('decide', verdict(award));
    const commitment = { ...wanted, maximumLandedUnitPrice: birr(11) };
    await each(members, ({ by, enterpriseId }) => by.does('makeCommitment', { ...commitment, enterpriseId }));
    return purchaseId;
  }

  private async settle(purchaseId: string, month: number): Promise<void> {
    const { by, members, supplierId } = this.village;
    const quantity = kg(100 * members.length);
    await this.moveTo(day(month, 16));
    await by.coordinator.does('confirmPurchase', { purchaseId });
    const { deliveryId } = await by.coordinator.does('recordDelivery', { purchaseId, quantity }, 'deliveryId');
    await by.inspector.does('inspectDelivery', { deliveryId, accepted: quantity, rejected: kg(0) });
    const lines = [{ kind: 'GOODS', amount: birr(1_000 * members.length) }];
    await by.treasurer.does('recordInvoice', { purchaseId, supplierId, number: `P-${month}`, lines, evidence });
  }

  /** Two thirds of the members order, among them about 70 % of the articles. */
  private async filledRound(): Promise<string> {
    const { by, members, clusterId } = this.village;
    const round = { agreementId: this.agreementId, number: ++this.rounds, clusterId };
    const closesAt = new Date(Date.parse(this.now) + 3 * 86_400_000).toISOString();
    const { roundId } = await by.coordinator.does('openOrderRound', { ...round, closesAt }, 'roundId');
    const articles = Math.round(3.47 * members.length);
    await each(members.slice(0, (2 * members.length) / 3), ({ by, enterpriseId }, at) => {
      const lines = Array.from({ length: linesInBasket }, (_, n) => ({
        article: `A${(at * linesInBasket + n + round.number) % articles}`,
        quantity: `${1 + ((at + n) % 5)}`,
      }));
      return by.does('setBasket', { roundId, enterpriseId, lines });
    });
    return roundId;
  }

  private async receive(roundId: string): Promise<{ roundId: string; total: object }> {
    const { coordinator } = this.village.by;
    await coordinator.does('changeRoundDeadline', { roundId });
    await coordinator.does('placeRoundOrder', { roundId });
    await caughtUp(this.server);
    const selected = 'orderRound { orderTotal { amount currency } }';
    const { orderRound } = await coordinator.does('recordRoundReceipt', { roundId }, selected);
    await caughtUp(this.server);
    return { roundId, total: orderRound.orderTotal };
  }

  private async bill({ roundId, total }: { roundId: string; total: object }): Promise<void> {
    const { treasurer } = this.village.by;
    await treasurer.does('recordRoundInvoice', { roundId, number: `R-${this.rounds}`, total, evidence });
    await treasurer.does('billRound', { roundId });
  }

  /** Members pay each of their open bills, and then the supplier is paid. */
  private async payAll(): Promise<void> {
    const { treasurer, cashier } = this.village.by;
    const { openItems } = await treasurer.ask('{ openItems { id party { id } open { amount currency } } }');
    const all = (openItems as { id: string; party: { id: string } | null; open: object }[]).flatMap((item) => {
      const { id, party, open } = item;
      if (!party) return [];
      const [kind, direction] = party.id === this.village.supplierId ? ['SUPPLIER', 'OUT'] : ['MEMBER', 'IN'];
      const paid = { amount: open, paidAt: this.now, reference: `Transfer ${id.slice(-8)}` };
      return { party: { kind, id: party.id }, direction, obligationId: id, ...paid };
    });
    const inOrder = ['IN', 'OUT'].flatMap((direction) => all.filter((payment) => payment.direction === direction));
    for (const payments of chunk(inOrder, 50))
      await cashier.does('decide', verdict(await treasurer.does('enterPayments', { payments }, proposals)));
  }
}

/** Makes the association `village` with this many members, and `other` with one. */
export async function playYears(server: SpawnedServer, members: number, years: number): Promise<void> {
  await found(server, 'other', 1, ['coordinator', 'treasurer']);
  await new Years(server, await found(server, 'village', members)).play(years);
}
