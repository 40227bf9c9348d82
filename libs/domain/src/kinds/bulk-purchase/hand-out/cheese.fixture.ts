import type { EnterpriseId, PersonId } from '@jointly/kernel';
import { findMemberInvoice } from '../../../invoices/content';
import { idIn, inspector, PurchaseStory, treasurer } from '../../../testing';
import type { PurchaseSetting } from '../../../testing/purchase-story';
import { ApproveHandOut, RecordHandOut } from './commands';

/** Members order 5 kg of cheese each, at 10.00, and all of it arrives. */
export class CheeseStory extends PurchaseStory {
  constructor({ wants = ['5', '5'], ...setting }: PurchaseSetting = {}, maxima?: string[]) {
    const tiers = [{ from: '1', unitPrice: { amount: '10', currency: 'ETB' } }];
    super({ wants, tiers, terms: { minimumQuantity: { value: '1', unit: 'kg' } }, ...setting });
    this.order(wants, maxima).deliver(this.purchase.confirmation!.quantity.value);
  }

  bill(): string {
    return this.invoice([{ kind: 'GOODS', minor: this.purchase.confirmation!.landedCost.minor }]);
  }

  records(taken: Readonly<Record<string, string>>, actor: PersonId = inspector) {
    const members = Object.entries(taken).map(([id, value]) => ({
      enterpriseId: id as EnterpriseId,
      quantity: this.kg(value),
    }));
    return this.tries(RecordHandOut, { members }, actor);
  }

  handsOut(taken: Readonly<Record<string, string>>): this {
    this.does(ApproveHandOut, { handOutId: idIn(this.records(taken), 'handOutId') }, treasurer);
    return this;
  }

  get bills() {
    return this.events.flatMap((event) => findMemberInvoice(event) ?? []);
  }

  get owed(): number[] {
    return this.wants.map((_, index) => this.owes(this.members[index]!));
  }
}
