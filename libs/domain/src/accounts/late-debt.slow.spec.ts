// A bill of 9,000 is 80 days overdue, and the member has paid 500 of it. Amounts are the member's sixth, in birr.
import { sumBy } from 'es-toolkit';
import fc from 'fast-check';
import { daysAfter } from '@jointly/kernel';
import { bills, delegateOf, Disputes, etb, PurchaseStory, type Answer } from '../testing';
import { goods, voids } from './billing-again.fixture';
import { allItems, itemsOfAction } from './state/items';
import { member, passDays, trustIn } from './trust.fixture';

const paid = 500_00;

class LateDebt {
  readonly story = new PurchaseStory().order().deliver('600');
  readonly action = { kind: 'bulkPurchase', id: this.story.id };
  readonly disputes = new Disputes(this.story);
  dispute: Answer | undefined;
  invoiceId: string;
  noteIds: string[] = [];

  constructor() {
    const { story } = this;
    // Punctual months give the member a published figure and a usual amount.
    for (const id of ['one', 'two', 'three']) {
      bills(story, member, 5_000_00, 0, id);
      story.pay(member, 5_000_00);
      passDays(story, 31);
    }
    this.invoiceId = this.enter(9_000);
    story.pay(member, paid);
    passDays(story, 110);
  }

  enter(birr: number, credits?: string): string {
    return this.story.invoice(goods(birr * 600), `P-${this.story.world.log.length}`, credits ? { credits } : {});
  }

  list(kind: string) {
    return itemsOfAction(this.story.account(member).items, this.action).filter(
      (item) => item.kind === kind && !item.undoes,
    );
  }

  pickBill = (choice: number): string => pick(this.list('OBLIGATION'), choice).itemId;
  sum = (kind: string, field: 'left' | 'lost'): number => sumBy(this.list(kind), (item) => item[field]);

  decide(amount?: { readonly minor: number }): void {
    if (!this.dispute) return;
    const proposed = this.disputes.proposes(this.dispute, amount && { amount });
    if (!proposed.refusal) this.disputes.approves(proposed);
  }

  confirm(entered: Answer): void {
    if (!entered.refusal) this.story.confirm(entered);
  }
}

const pick = <Value>(values: readonly Value[], choice: number): Value => values[choice % values.length]!;

const steps: Record<string, (debt: LateDebt, choice: number) => unknown> = {
  dispute(debt, choice) {
    const opened = debt.disputes.opens({ enterpriseId: member, lineId: debt.pickBill(choice), action: debt.action });
    if (!opened.refusal) debt.dispute = opened;
  },
  withdraw: ({ dispute, disputes }) => dispute && disputes.withdraws(dispute, delegateOf(member)),
  lose: (debt) => debt.decide(),
  confirmAmount: (debt) => debt.dispute && debt.decide(debt.disputes.at(debt.dispute).amount),
  lower: (debt, choice) => debt.decide(etb(pick([8_999, 4_000], choice))),
  correct(debt, choice) {
    for (const id of [...debt.noteIds.splice(0), debt.invoiceId]) voids(debt.story, id);
    debt.invoiceId = debt.enter(pick([9_000, 9_400, 7_000], choice));
  },
  credit: (debt, choice) => debt.noteIds.push(debt.enter(pick([40, 500], choice), debt.invoiceId)),
  voidCredit: ({ story, noteIds }) => noteIds.splice(0, 1).map((id) => voids(story, id)),
  writeOff: (debt, choice) => debt.confirm(debt.story.entersWriteOff(member, debt.pickBill(choice))),
  reverse(debt) {
    const { story } = debt;
    const entry = allItems(story.account(member).items).findLast(({ kind }) => kind === 'WRITE_OFF');
    if (entry) debt.confirm(story.entersReversal(member, entry.itemId, daysAfter(story.world.now, 30)));
  },
};

const anyStep = fc.tuple(fc.constantFrom(...Object.keys(steps)), fc.nat(5));

it('A late debt stays one missed commitment, and only a lower amount improves its record, whatever is done about it', () => {
  const property = fc.property(fc.array(anyStep, { minLength: 5, maxLength: 12 }), (sequence) => {
    const debt = new LateDebt();
    const { dueDates, expected: firstFigure } = trustIn(debt.story);
    for (const [name, choice] of sequence) {
      steps[name]!(debt, choice);
      const trust = trustIn(debt.story);
      const { expected, overdue, writtenOff } = trust;
      expect(trust).toMatchObject({
        commitments: { k: 3, n: 4 },
        goodRecord: false,
        dueDates,
        byAccount: { expected },
      });
      expect(overdue + writtenOff).toBe(1);
      const billed = debt.sum('OBLIGATION', 'left');
      const isLowered =
        billed < 9_000_00 || debt.noteIds.length > 0 || debt.story.balance('loss') > debt.sum('OBLIGATION', 'lost');
      expect(isLowered || Number(expected) <= Number(firstFigure)).toBe(true);
      const lost = Math.min(debt.sum('WRITE_OFF', 'left'), billed - paid);
      expect([debt.sum('OBLIGATION', 'lost'), debt.story.owes(member)]).toEqual([lost, billed - paid - lost]);
    }
    expect(debt.story.world.startOver()).toEqual([]);
  });
  fc.assert(property, { numRuns: 200, seed: 7 });
});
