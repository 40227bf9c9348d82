import { days, ifSet, later, money, type EnterpriseId } from '@jointly/kernel';
import { orderRoundStream, priceListStream } from '../framework/streams';
import {
  agreementIdOf,
  agreedInvoice,
  ApproveSupplyTerms,
  BillRound,
  calculateInvoiceGross,
  ImportPriceList,
  OpenOrderRound,
  PlaceRoundOrder,
  ProposeSupplyTerms,
  RecordRoundHandOut,
  RecordRoundInvoice,
  RecordRoundReceipt,
  roundIdOf,
  SetBasket,
  withExtras,
  type Article,
  type SupplierPriceList,
  type Round,
  type SupplyTerms,
} from '../kinds/order-round';
import { committee, delegateOf, price, supplierId, treasurer } from './cast';
import { oilCluster } from './parties';
import { Story } from './story';
import { coordinator, idIn, testAssociation, type Answer } from './world';

/** An article that is sold singly at this price, without tax. */
export const article = (code: string, amount: string, overrides: Partial<Article> = {}): Article => ({
  code,
  name: code.toLowerCase(),
  unit: 'piece',
  unitDecimals: 0,
  step: '1',
  caseSize: '1',
  taxRate: '0',
  tiers: [{ from: '0', unitPrice: price(amount) }],
  ...overrides,
});

/** Quantities by article. In a basket, a pair is the quantity and the most that the member accepts. */
export type Quantities<Value = number> = Readonly<Record<string, Value>>;

const toLines = (quantities: Quantities) =>
  Object.entries(quantities).map(([code, quantity]) => ({ article: code, quantity: String(quantity) }));

export const basketLines = (wanted: Quantities<number | readonly [number, number]>) =>
  Object.entries(wanted).map(([code, quantities]) => {
    const [quantity, most] = [quantities].flat().map(String);
    return { article: code, quantity: quantity!, ...(most !== undefined && { most }) };
  });

type InvoiceInput = Parameters<typeof RecordRoundInvoice.decide>[0]['data'];

/** Plays order rounds with one supplier through their commands, for tests. */
export class RoundStory extends Story<'roundId' | 'agreementId'> {
  readonly paper = { uri: 'file:paper.pdf', sha256: 'a'.repeat(64) };
  supplierId = supplierId;
  code = 'MILL';
  number = 0;
  /** The consortium that buys. Absent for the association. */
  book?: string;

  override get named() {
    const agreementId = agreementIdOf(this.supplierId, this.book);
    return { agreementId, roundId: roundIdOf(agreementId, this.number) };
  }

  override get stream() {
    return orderRoundStream(testAssociation, this.named.roundId);
  }

  get round(): Round {
    return this.world.state(this.stream);
  }

  get articles() {
    const list = this.world.state<SupplierPriceList>(priceListStream(testAssociation, this.round.priceListId));
    return withExtras(this.round, list.articles);
  }

  /** The input that proposes these articles and terms. The list is imported first. */
  proposal(articles: readonly Article[], terms: Partial<SupplyTerms> = {}) {
    const { supplierId, code, paper: evidence, currency, world } = this;
    const list = { supplierId, articles: [...articles], isLast: true, ...ifSet({ book: this.book }) };
    const imported = this.does(ImportPriceList, list);
    const usual: SupplyTerms = {
      freight: money(0, currency),
      freightTaxRate: '0',
      freightBy: 'VALUE',
      fillFrom: '1',
      paidAhead: false,
      ceiling: money(1e9, currency),
      payment: 'IN_30_DAYS',
      expiresAt: later(world.now, days(365)),
    };
    const pricesAlone = { quotedAt: world.now, evidence };
    const priceListId = idIn(imported, 'priceListId');
    return { supplierId, code, priceListId, terms: { ...usual, ...terms }, evidence, pricesAlone };
  }

  /** Proposes these articles and terms, and has the committee approve them. */
  agreed(...version: Parameters<RoundStory['proposal']>): this {
    const { events } = this.does(ProposeSupplyTerms, this.proposal(...version));
    this.does(ApproveSupplyTerms, { version: events.at(-1)!.data['version'] as number }, committee);
    return this;
  }

  /** Opens the next round, which closes in three days. */
  opened(): this {
    const closesAt = later(this.world.now, days(3));
    this.number++;
    this.does(OpenOrderRound, { number: this.number, clusterId: oilCluster, closesAt });
    return this;
  }

  /** A member's delegate sets its basket. The command may be refused. */
  fill(enterpriseId: EnterpriseId, wanted: Parameters<typeof basketLines>[0]): Answer {
    return this.tries(SetBasket, { enterpriseId, lines: basketLines(wanted) }, delegateOf(enterpriseId));
  }

  /** The members fill these baskets in their order, and the deadline passes. */
  closedWith(...baskets: Parameters<typeof basketLines>[0][]): this {
    baskets.forEach((wanted, index) => {
      const enterpriseId = this.members[index]!;
      this.does(SetBasket, { enterpriseId, lines: basketLines(wanted) }, delegateOf(enterpriseId));
    });
    this.world.now = this.round.closesAt;
    this.world.tick(this.stream);
    return this;
  }

  ordered(): this {
    this.does(PlaceRoundOrder, {});
    return this;
  }

  received(differences: Quantities = {}, actor = coordinator): this {
    this.does(RecordRoundReceipt, { lines: toLines(differences) }, actor);
    return this;
  }

  handedOut(enterpriseId: EnterpriseId, taken: Quantities, actor = coordinator): this {
    this.does(RecordRoundHandOut, { members: [{ enterpriseId, lines: toLines(taken) }], evidence: this.paper }, actor);
    return this;
  }

  /** The treasurer records an invoice, by default as it was agreed. The command may be refused. */
  invoice(input: Partial<InvoiceInput> = {}): Answer {
    const total = money(calculateInvoiceGross(this.round, agreedInvoice(this.round, this.articles)), this.currency);
    const usual = { number: `${this.round.reference}/1`, lines: [], total, evidence: this.paper };
    return this.tries(RecordRoundInvoice, { ...usual, ...input }, treasurer);
  }

  /** Bills the members, after recording the agreed invoice if there is none. */
  billed(): this {
    if (this.round.invoices.length === 0) this.invoice();
    this.does(BillRound, {}, treasurer);
    return this;
  }
}
