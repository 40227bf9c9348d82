// A member's bill of 9,000 birr for its sixth of a purchase. It is due after 30 days.
import { sumBy } from 'es-toolkit';
import { bills, Disputes, PurchaseStory, type Answer } from '../testing';
import { goods, voids } from './billing-again.fixture';
import { currentDueDate } from './state/account';
import { itemsOfAction } from './state/items';
import { member, passDays } from './trust.fixture';

export class LateDebt {
  readonly story = new PurchaseStory().order().deliver('600');
  readonly action = { kind: 'bulkPurchase', id: this.story.id } as const;
  readonly disputes = new Disputes(this.story);
  dispute: Answer | undefined;
  invoiceId: string | undefined;
  noteIds: string[] = [];

  /** The member pays `paid` minor units at once, and then `days` pass. */
  constructor({ paid = 0, days = 110 } = {}) {
    const { story } = this;
    // Punctual months give the member a published figure and a usual amount.
    for (const id of ['one', 'two', 'three']) {
      bills(story, member, 5_000_00, 0, id);
      story.pay(member, 5_000_00);
      passDays(story, 31);
    }
    this.invoiceId = this.enter(9_000);
    if (paid > 0) story.pay(member, paid);
    passDays(story, days);
  }

  enter(birr: number, credits?: string): string {
    return this.story.invoice(goods(birr * 600), `P-${this.story.world.log.length}`, credits ? { credits } : {});
  }

  voidInvoice(): void {
    if (!this.invoiceId) return;
    for (const id of [...this.noteIds.splice(0), this.invoiceId]) voids(this.story, id);
    this.invoiceId = undefined;
  }

  correct(birr: number): void {
    this.voidInvoice();
    this.invoiceId = this.enter(birr);
  }

  correctUnderSameNumber(birr: number): void {
    if (!this.invoiceId) return;
    const { number } = this.story.purchase.invoices.get(this.invoiceId)!;
    this.voidInvoice();
    this.invoiceId = this.story.invoice(goods(birr * 600), number);
  }

  list(kind: string) {
    return itemsOfAction(this.story.account(member).items, this.action).filter(
      (item) => item.kind === kind && !item.undoes,
    );
  }

  pickBill = (choice: number): string => pick(this.list('OBLIGATION'), choice).itemId;
  sum = (kind: string, field: 'left' | 'open' | 'lost'): number => sumBy(this.list(kind), (item) => item[field]);

  sumOverdue(): number {
    const { items } = this.story.account(member);
    return sumBy(this.list('OBLIGATION'), (bill) =>
      currentDueDate(items, bill)! < this.story.world.now ? bill.open : 0,
    );
  }

  openDispute(choice: number): void {
    const opened = this.disputes.opens({ enterpriseId: member, lineId: this.pickBill(choice), action: this.action });
    if (!opened.refusal) this.dispute = opened;
  }

  decide(amount?: { readonly minor: number }): void {
    if (!this.dispute) return;
    const proposed = this.disputes.proposes(this.dispute, amount && { amount });
    if (!proposed.refusal) this.disputes.approves(proposed);
  }

  confirm(entered: Answer): void {
    if (!entered.refusal) this.story.confirm(entered);
  }
}

export const pick = <Value>(values: readonly Value[], choice: number): Value => values[choice % values.length]!;
