import { days, later, type Instant, type PersonId, type Quantity, type StreamId } from '@jointly/kernel';
import type { PaperEvent } from '../authority';
import { allCommands } from '../catalogue/catalogue';
import * as sales from '../kinds/joint-sale';
import type { Sale, SaleTerms } from '../kinds/joint-sale';
import { jointSaleStream } from '../framework/streams';
import { committee, delegateOf, inspector, kg, memberId, price, supplierId, treasurer, verifier } from './cast';
import { oilCluster, paper } from './parties';
import { Story, type AssociationSetting } from './story';
import { coordinator, idIn, testAssociation, type Answer, type World } from './world';

/** Settings of a sale that differ from the defaults. */
export interface SaleSetting extends AssociationSetting {
  readonly terms?: Partial<SaleTerms>;
  readonly book?: string;
  /** Opens it with the exporter as its known buyer. These fields differ from the usual ones. */
  readonly knownBuyer?: object;
}

/** The buyer in most tests. */
export const exporter = supplierId;

const pricedAt = (ordinary: string, fermented: string) => [
  { grade: 'ordinary', unitPrice: price(ordinary) },
  { grade: 'fermented', unitPrice: price(fermented) },
];

const usualBuyer = (now: Instant) => ({
  buyerId: exporter,
  prices: pricedAt('2.6', '3.2'),
  evidence: { uri: 'file:offer.pdf', sha256: 'f'.repeat(64) },
  gatePrices: pricedAt('1.6', '2'),
  comparedAt: now,
  comparisonEvidence: paper,
  promisesDueAt: later(now, days(5)),
  deliveryDueAt: later(now, days(30)),
});

/**
 * Members sell cocoa together. A kilogram of ordinary beans brings 2.60, for which traders at the gate pay 1.60. `does`
 * sends a command that must be accepted, and `tries` one that may be refused.
 */
export class SaleStory extends Story<'saleId'> {
  readonly id: string;

  constructor({ terms, book, knownBuyer, ...setting }: SaleSetting = {}, world?: World) {
    super(setting, world);
    const usual: SaleTerms = {
      target: kg(20_000),
      grades: ['ordinary', 'fermented'],
      priceAlone: 'Two named traders, on the day.',
      advancesFrom: 'BUYER',
      overpaid: 'OWED',
      rejectsBorneBy: 'DELIVERERS',
      countedWeight: 'FIRST',
    };
    const item = { name: 'Cocoa beans', unit: 'kg', unitDecimals: 3 };
    const opening = { clusterId: oilCluster, title: 'Cocoa of the harvest', item, terms: { ...usual, ...terms } };
    this.id = idIn(
      this.does(sales.OpenJointSale, {
        ...opening,
        ...(knownBuyer && { knownBuyer: { ...usualBuyer(this.world.now), ...knownBuyer } }),
        ...(book !== undefined && { book }),
      }),
      'saleId',
    );
  }

  /** This id is added to every command of the story. */
  override get named() {
    return { saleId: this.id };
  }

  override get stream(): StreamId {
    return jointSaleStream(testAssociation, this.id);
  }

  get sale(): Sale {
    return this.world.state(this.stream);
  }

  get phase(): sales.JointSalePhase {
    return sales.salePhase(this.sale);
  }

  /** Moves the clock and records the deadlines that have passed. */
  at(time: Instant): this {
    this.world.now = time;
    this.world.tick(this.stream);
    return this;
  }

  wait(dayCount: number): this {
    return this.at(later(this.world.now, days(dayCount)));
  }

  /** A member, given by its number, promises a quantity in kilograms. */
  promises(member: number, value: number, more: object = {}): Answer {
    const promised = [{ grade: 'ordinary', quantity: kg(value), ...more }];
    const enterpriseId = memberId(member);
    return this.tries(sales.PromiseToSell, { enterpriseId, promised }, delegateOf(enterpriseId));
  }

  /** Notes the price that traders pay for each grade, now or on another day. */
  gate(ordinary = '1.6', fermented = '2', notedAt = this.world.now): this {
    const prices = pricedAt(ordinary, fermented);
    this.does(sales.NoteGatePrices, { prices, notedAt, evidence: paper }, verifier);
    return this;
  }

  /** Records the buyer's price for each grade. */
  offers(ordinary = '2.6', fermented = '3.2', more: object = {}): Answer {
    const offer = {
      buyerId: exporter,
      prices: pricedAt(ordinary, fermented),
      deliveryDueAt: later(this.world.now, days(30)),
      expiresAt: later(this.world.now, days(10)),
      evidence: paper,
    };
    return this.tries(sales.RecordSaleOffer, { ...offer, ...more });
  }

  proposes(): Answer {
    return this.tries(sales.ProposeSaleContract, { buyerId: exporter, reason: 'It pays most.' });
  }

  /** Each member promises a quantity. A buyer is proposed, and another person approves it. */
  contracts(...promised: readonly number[]): this {
    for (const [place, value] of promised.entries()) this.promises(place + 1, value);
    this.gate().offers();
    const contractId = idIn(this.proposes(), 'contractId');
    this.does(sales.ApproveSaleContract, { contractId }, committee);
    return this;
  }

  /** Another person confirms what was recorded about a member from a paper. */
  confirms({ events }: Answer, actor = treasurer): Answer {
    const { wordId, enterpriseId } = events.at(-1)!.data as PaperEvent['data'];
    const definition = allCommands.find(({ type }) => type === 'ConfirmJointSaleWord')!;
    return this.world.ask(definition, { saleId: this.id, wordId, enterpriseId }, actor);
  }

  /** An inspector weighs a member's delivery. */
  weighs(member: number, value: number, more: object = {}): Answer {
    const delivery = { grade: 'ordinary', quantity: kg(value), weighedAt: this.world.now, evidence: paper, ...more };
    return this.weighsBy(inspector, { enterpriseId: memberId(member), ...delivery });
  }

  /** Records a delivery that this person weighed. */
  weighsBy(actor: PersonId, delivery: object): Answer {
    return this.tries(sales.RecordSaleDelivery, delivery as never, actor);
  }

  /** Weighs a delivery, which the member confirms. Returns the delivery's id. */
  delivers(member: number, value: number, more: object = {}): string {
    return idIn(this.confirms(this.weighs(member, value, more), delegateOf(memberId(member))), 'deliveryId');
  }

  /** Sends deliveries to the buyer as a lot. Returns the lot's id. */
  sends(...deliveries: readonly (string | { readonly deliveryId: string; readonly quantity?: Quantity })[]): string {
    const inLot = deliveries.map((delivery) => (typeof delivery === 'string' ? { deliveryId: delivery } : delivery));
    return idIn(this.does(sales.SendSaleLot, { reference: 'Waybill 17', deliveries: inLot }, inspector), 'lotId');
  }

  /** Records the quantity that the buyer accepted. Null withdraws the earlier result. */
  judges(lotId: string, accepted: number | null, more: object = {}): Answer {
    const result = { lotId, ...(accepted !== null && { accepted: kg(accepted) }), evidence: paper, ...more };
    return this.tries(sales.RecordSaleLotResult, result, coordinator);
  }

  /** The buyer pays everything that it owes. */
  buyerPays(minor = this.owes(exporter)): this {
    this.pay(exporter, minor, { direction: 'IN' });
    return this;
  }

  /** A treasurer shares what the buyer paid among the members. */
  shares(): Answer {
    return this.tries(sales.ShareSaleProceeds, {}, treasurer);
  }

  /** Moves the clock past the deadline for deliveries. */
  ends(): this {
    return this.at(this.sale.contract!.deliveryDueAt);
  }
}
