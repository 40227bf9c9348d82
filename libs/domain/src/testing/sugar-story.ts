import { daysAfter, type PersonId } from '@jointly/kernel';
import { ApproveAward, BuyAtKnownPrice } from '../kinds/bulk-purchase';
import type { Statement } from '../kinds/bulk-purchase/known-price/statement';
import { committee, supplierId } from './cast';
import { receipt } from './good-record';
import { oilCluster, paper } from './parties';
import { PurchaseStory } from './purchase-story';
import { idIn, morning } from './world';

/** Members buy 100 to 500 kg of sugar at 8.00 with 40.00 of freight. Alone, they would pay 10.00. */
export class SugarStory extends PurchaseStory {
  override approvesChanges = false;

  override get named() {
    return (this.id ? { purchaseId: this.id } : {}) as { purchaseId: string };
  }

  tiersAt = (amount: string) => [{ from: '0', unitPrice: this.price(amount) }];

  statement(changes: object = {}): Statement {
    const fields = {
      clusterId: oilCluster,
      item: this.item,
      supplierId,
      tiers: this.tiersAt('8'),
      charges: [{ kind: 'FREIGHT', amount: this.money(4000) }],
      evidence: paper,
      priceAlone: this.price('10'),
      comparedAt: morning,
      comparisonEvidence: receipt,
      minimumQuantity: this.kg(100),
      maximumQuantity: this.kg(500),
      maximumUnitPrice: this.price('8.8'),
      commitmentsCloseAt: daysAfter(this.world.now, 7),
      ...changes,
    };
    return Object.fromEntries(
      Object.entries(fields).filter(([, value]) => value !== undefined),
    ) as unknown as Statement;
  }

  propose(changes?: object): this {
    const answer = this.does(BuyAtKnownPrice, this.statement(changes));
    this.id ||= idIn(answer, 'purchaseId');
    return this;
  }

  approve(approver: PersonId = committee): this {
    this.does(ApproveAward, { invitedIds: this.members.slice(0, 2) }, approver);
    return this;
  }
}
