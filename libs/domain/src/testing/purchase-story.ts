import { chunk } from 'es-toolkit';
import {
  days,
  later,
  money,
  quantity,
  type EnterpriseId,
  type Money,
  type Quantity,
  type StreamId,
} from '@jointly/kernel';
import * as purchases from '../kinds/bulk-purchase';
import type { Tier } from '../parts/tiers';
import type { BulkPurchaseState, OfferCharge, Purchase, Terms } from '../kinds/bulk-purchase';
import type { Item } from '../parts/item';
import { bulkPurchaseStream } from '../framework/streams';
import { committee, delegateOf, inspector, secondTreasurer, supplierId, treasurer, verifier } from './cast';
import { oilCluster, paper } from './parties';
import { Story, type AssociationSetting } from './story';
import { idIn, morning, testAssociation, type Answer, type World } from './world';

/** Settings of a purchase that differ from the defaults. */
export interface PurchaseSetting extends AssociationSetting {
  readonly item?: Partial<Item>;
  readonly terms?: Partial<Terms>;
  readonly tiers?: readonly Tier[];
  readonly charges?: readonly OfferCharge[];
  readonly offer?: Pick<purchases.Offer, 'pack' | 'payment' | 'deliveryDays'>;
  /** The quantity that each member demands and commits to. Members without one are only invited. */
  readonly wants?: readonly string[];
  /** The consortium that buys. Its officers then replace those of the association. */
  readonly book?: string;
}

/**
 * Oil presses buy oilseed together. Each method plays one stage of the purchase, after the earlier stages that were not
 * played yet. `does` sends a command that must be accepted.
 */
export class PurchaseStory extends Story<'purchaseId'> {
  id = '';

  constructor(
    private readonly setting: PurchaseSetting = {},
    world?: World,
  ) {
    super(setting, world);
  }

  /** This id is added to every command of the story. */
  override get named() {
    return { purchaseId: this.id };
  }

  override get stream(): StreamId {
    return bulkPurchaseStream(testAssociation, this.id);
  }

  get state(): BulkPurchaseState {
    return this.world.state(this.stream);
  }

  get purchase(): Purchase {
    return this.state as Purchase;
  }

  kg = (value: string | number): Quantity => quantity(String(value), this.item.unit);
  money = (minor: number): Money => money(minor, this.currency);
  price = (amount: string) => ({ amount, currency: this.currency });

  wait(dayCount: number): this {
    this.world.now = later(this.world.now, days(dayCount));
    return this;
  }

  open(): this {
    const { book } = this.setting;
    const details = { clusterId: oilCluster, title: 'Niger seed', item: this.item, terms: this.terms };
    const opening = { ...details, ...(book !== undefined && { book }) };
    this.id = idIn(this.does(purchases.OpenBulkPurchase, opening), 'purchaseId');
    return this;
  }

  invite(): this {
    if (!this.id) this.open();
    for (const enterpriseIds of chunk(this.members, 50)) this.does(purchases.InviteEnterprises, { enterpriseIds });
    return this;
  }

  /** Every member registers its demand, as `wants` says. */
  demand(quantities: readonly string[] = this.wants): this {
    this.invite();
    for (const [index, value] of quantities.entries()) this.demandOf(this.members[index]!, value);
    return this;
  }

  demandOf(enterpriseId: EnterpriseId, value: string): Answer {
    const demand = { enterpriseId, quantity: this.kg(value), termsVersion: this.purchase.termsVersion };
    return this.does(purchases.RegisterDemand, demand, delegateOf(enterpriseId));
  }

  close(quantities?: readonly string[]): this {
    this.after('DemandRegistered', () => this.demand(quantities)).does(purchases.CloseDemand, {});
    return this;
  }

  /** Declares and verifies a baseline: the prices that a member would pay if it bought alone. */
  baseline(schedule: Tier[] = [{ from: '0', unitPrice: this.price('100') }]): this {
    const declared = {
      basis: 'STANDALONE' as const,
      schedule,
      source: 'Price list',
      quotedAt: morning,
      evidence: paper,
    };
    const baselineId = idIn(this.does(purchases.DeclareBaseline, declared), 'baselineId');
    this.does(purchases.VerifyBaseline, { baselineId }, verifier);
    return this;
  }

  /** Records the supplier's offer. Returns the offer's id. */
  offer(): string {
    const { tiers = this.usualTiers, charges = [] } = this.setting;
    const expiresAt = later(this.world.now, days(20));
    const offer = { supplierId, tiers: [...tiers], charges: [...charges], expiresAt, evidence: paper };
    return idIn(this.does(purchases.RecordOffer, { ...offer, ...this.setting.offer }), 'offerId');
  }

  award(quantities?: readonly string[]): this {
    const offerId = this.after('DemandClosed', () => this.close(quantities))
      .baseline()
      .offer();
    this.does(purchases.AwardDirectly, { offerId, reason: 'The only supplier with enough seed.' });
    this.does(purchases.ApproveAward, {}, committee);
    return this;
  }

  commitmentOf(enterpriseId: EnterpriseId, value: string, maximum = '1000'): Answer {
    const { termsVersion } = this.purchase;
    const maximumLandedUnitPrice = this.price(maximum);
    const commitment = { enterpriseId, quantity: this.kg(value), maximumLandedUnitPrice, termsVersion };
    return this.does(purchases.MakeCommitment, commitment, delegateOf(enterpriseId));
  }

  commit(quantities: readonly string[] = this.wants, maxima: readonly string[] = []): this {
    this.after('AwardApproved', () => this.award(quantities));
    for (const [index, value] of quantities.entries()) this.commitmentOf(this.members[index]!, value, maxima[index]);
    return this;
  }

  order(quantities?: readonly string[], maxima?: readonly string[]): this {
    this.after('CommitmentMade', () => this.commit(quantities, maxima)).does(purchases.ConfirmPurchase, {});
    return this;
  }

  deliver(delivered: string, accepted = delivered): this {
    const deliveryId = idIn(this.does(purchases.RecordDelivery, { quantity: this.kg(delivered) }), 'deliveryId');
    const rejected = this.kg(Number(delivered) - Number(accepted));
    const rejection = rejected.value === '0' ? {} : { rejectionReason: 'QUALITY' as const };
    this.does(
      purchases.InspectDelivery,
      { deliveryId, accepted: this.kg(accepted), rejected, ...rejection },
      inspector,
    );
    return this;
  }

  /**
   * Records an invoice or, with `credits`, a credit note for the invoice with this id. If it differs from the contract,
   * the other treasurer approves it.
   */
  invoice(
    lines: { kind: purchases.CostKind; minor: number; taxRate?: string }[],
    number = `A-${this.id.slice(-4)}`,
    earlier: { credits?: string; corrects?: string } = {},
  ): string {
    const amounts = lines.map(({ minor, ...line }) => ({ ...line, amount: this.money(minor) }));
    const invoice = { supplierId, number, lines: amounts, evidence: paper, ...earlier };
    const recorded = this.does(purchases.RecordInvoice, invoice, treasurer);
    const invoiceId = idIn(recorded, 'invoiceId');
    if (recorded.events.some(({ data }) => 'awaitsApproval' in data))
      this.does(purchases.ApproveInvoice, { invoiceId, reason: 'It is right all the same.' }, secondTreasurer);
    return invoiceId;
  }

  /** The association pays what exceeds the members' maximums, as a loss or from its reserve. */
  bear(asLoss = true): this {
    this.does(purchases.AbsorbExcessCost, { asLoss }, secondTreasurer);
    return this;
  }

  /** The whole order is delivered and accepted. The invoice is shared, and members are charged. */
  charge(quantities?: readonly string[], maxima?: readonly string[]): this {
    this.after('PurchaseConfirmed', () => this.order(quantities, maxima));
    const { quantity, landedCost } = this.purchase.confirmation!;
    this.deliver(quantity.value).invoice([{ kind: 'GOODS', minor: landedCost.minor }]);
    return this;
  }

  get item(): Item {
    return { name: 'Niger seed', unit: 'kg', unitDecimals: 3, ...this.setting.item };
  }

  get wants(): readonly string[] {
    return this.setting.wants ?? this.members.map((_, index) => String((index + 1) * 100));
  }

  get terms(): Terms {
    return {
      minimumQuantity: this.kg(300),
      minimumMembers: 2,
      demandClosesAt: later(morning, days(30)),
      commitmentsCloseAt: later(morning, days(60)),
      deliveryTolerance: '0.05',
      confirmationDays: 14,
      shortageRule: 'PRO_RATA',
      surplusRule: 'TO_ASSOCIATION',
      allocation: {
        GOODS: 'UNIFORM_PRICE',
        FREIGHT: 'PROPORTIONAL',
        DUTY: 'PROPORTIONAL',
        INSURANCE: 'PROPORTIONAL',
        FEE: 'EQUAL',
        OTHER: 'PROPORTIONAL',
      },
      buyerOfRecord: 'ASSOCIATION_AS_PRINCIPAL',
      ...this.setting.terms,
    };
  }

  /** Plays a stage, unless the event that ends it has already happened. */
  private after(type: string, stage: () => this): this {
    return this.id && this.events.some((event) => event.type === type) ? this : stage();
  }

  private get usualTiers(): Tier[] {
    return [
      { from: '1', unitPrice: this.price('95') },
      { from: '500', unitPrice: this.price('90') },
      { from: '1000', unitPrice: this.price('84') },
    ];
  }
}
