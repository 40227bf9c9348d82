import * as fc from 'fast-check';
import { VoidInvoice } from '../kinds/bulk-purchase';
import { Disputes, etb, memberId, PurchaseStory, treasurer } from '../testing';

const first = memberId(1);

/** The first member was billed 9,500 for its goods, and a dispute lowered that. */
function loweredBill(birr = 4_000) {
  const story = new PurchaseStory({ wants: ['100', '200'] }).charge();
  const disputes = new Disputes(story);
  const [lineId] = Object.keys(story.openOn(first));
  const opened = disputes.opens({
    enterpriseId: first,
    lineId: lineId!,
    action: { kind: 'bulkPurchase', id: story.id },
  });
  disputes.decides(opened, { amount: etb(birr) });
  const voidsInvoice = () => {
    const invoiceId = story.purchase.invoices.findKey(({ voided }) => !voided)!;
    story.does(VoidInvoice, { invoiceId, reason: 'The total was wrong.' }, treasurer);
  };
  /** Replaces the invoice by one of this amount, and returns what each member owes. */
  const corrects = (birr: number) => {
    voidsInvoice();
    story.invoice([{ kind: 'GOODS', minor: birr * 100 }]);
    return story.members.map((id) => story.owes(id) / 100);
  };
  const losses = () => [story.balance('loss') / 100, story.balance(/^action:/)];
  return { story, disputes, opened, voidsInvoice, corrects, losses };
}

describe('The mediators’ decision on a member’s disputed bill', () => {
  it('still applies after the supplier’s invoice was corrected, however often', () => {
    const { corrects, losses } = loweredBill();
    expect([corrects(28_500), losses()]).toEqual([
      [4_000, 19_000, 0],
      [5_500, 0],
    ]);
    expect(corrects(27_000)).toEqual([4_000, 18_000, 0]);
    expect([corrects(9_000), losses()]).toEqual([
      [3_000, 6_000, 0],
      [0, 0],
    ]);
    expect(corrects(28_500)).toEqual([4_000, 19_000, 0]);
  });

  it('still applies if the corrected invoices have other numbers', () => {
    const { story, voidsInvoice, losses } = loweredBill();
    for (const number of ['B-1', 'C-1']) {
      voidsInvoice();
      story.invoice([{ kind: 'GOODS', minor: 28_500_00 }], number);
      expect([story.owes(first), losses()]).toEqual([4_000_00, [5_500, 0]]);
    }
    expect(story.world.startOver()).toEqual([]);
  });

  it('still applies if the corrected invoice is approved before the wrong one is voided', () => {
    const { story, losses } = loweredBill();
    const wrong = story.purchase.invoices.keySeq().first()!;
    story.invoice([{ kind: 'GOODS', minor: 27_000_00 }], 'B-1');
    story.does(VoidInvoice, { invoiceId: wrong, reason: 'The total was wrong.' }, treasurer);
    expect([story.owes(first), losses()]).toEqual([4_000_00, [5_000, 0]]);
    expect(story.world.startOver()).toEqual([]);
  });

  it('still applies if the supplier credits the whole invoice and sends a new one', () => {
    const { story, losses } = loweredBill();
    const lines = [{ kind: 'GOODS' as const, minor: 28_500_00 }];
    story.invoice(lines, 'N-1', { credits: story.purchase.invoices.keySeq().first()! });
    story.invoice(lines, 'B-1');
    expect([story.owes(first), losses()]).toEqual([4_000_00, [5_500, 0]]);
  });

  it('can be replaced after the supplier’s invoice was corrected', () => {
    const { story, disputes, opened, corrects, losses } = loweredBill();
    corrects(27_000);
    disputes.decides(opened, { amount: etb(3_000) });
    expect([story.owes(first), losses()]).toEqual([3_000_00, [6_000, 0]]);
    // The corrected bill is 500 higher than the one for which 3,000 were decided.
    expect(corrects(28_500)).toEqual([3_500, 19_000, 0]);
    disputes.decides(opened);
    expect([story.owes(first), losses()]).toEqual([9_500_00, [0, 0]]);
    expect(corrects(28_500)).toEqual([9_500, 19_000, 0]);
  });

  it.each([900, 20_000])('still applies after a mistaken credit note of %d is voided', (birr) => {
    const { story, losses } = loweredBill();
    const { invoiceId: credits } = story.events.findLast(({ type }) => type === 'InvoiceRecorded')!.data as {
      invoiceId: string;
    };
    const invoiceId = story.invoice([{ kind: 'GOODS', minor: birr * 100 }], 'N-1', { credits });
    story.does(VoidInvoice, { invoiceId, reason: 'It was another buyer’s.' }, treasurer);
    expect([story.owes(first), losses()]).toEqual([4_000_00, [5_500, 0]]);
  });

  it('leaves no credit and no loss if the invoice is voided', () => {
    const { story, voidsInvoice, losses } = loweredBill();
    voidsInvoice();
    expect(story.members.map((id) => story.owes(id))).toEqual([0, 0, 0]);
    expect(losses()).toEqual([0, 0]);
  });

  it.each([0, 4_000])('does not lower a later invoice of the purchase (decided amount: %d)', (birr) => {
    const { story } = loweredBill(birr);
    story.invoice([{ kind: 'FREIGHT', minor: 300_00 }], 'F-1');
    expect(story.owes(first)).toBe((birr + 100) * 100);
  });

  it('does not count for another invoice if its own was voided and not replaced', () => {
    const { story, voidsInvoice } = loweredBill();
    voidsInvoice();
    story.invoice([{ kind: 'FREIGHT', minor: 18_000_00 }], 'F-1');
    expect(story.owes(first)).toBe(6_000_00);
  });

  it('no longer applies to the corrected invoice if mediators lifted it while the invoice was voided', () => {
    const { story, disputes, opened, voidsInvoice, losses } = loweredBill();
    voidsInvoice();
    disputes.decides(opened);
    story.invoice([{ kind: 'GOODS', minor: 28_500_00 }]);
    expect([story.owes(first), losses()]).toEqual([9_500_00, [0, 0]]);
    expect(story.world.startOver()).toEqual([]);
  });

  it.each([900, 20_000])('stays lifted if mediators lifted it during a mistaken credit note of %d', (birr) => {
    const { story, disputes, opened, losses } = loweredBill();
    const credits = story.purchase.invoices.keySeq().first()!;
    const invoiceId = story.invoice([{ kind: 'GOODS', minor: birr * 100 }], 'N-1', { credits });
    disputes.decides(opened);
    story.does(VoidInvoice, { invoiceId, reason: 'It was another buyer’s.' }, treasurer);
    expect([story.owes(first), losses()]).toEqual([9_500_00, [0, 0]]);
    expect(story.world.startOver()).toEqual([]);
  });

  it.each([900, 9_000, 20_000])(
    'still applies after a credit note of %d is voided, if it was revised while that note stood',
    (birr) => {
      const { story, disputes, opened, losses } = loweredBill();
      const credits = story.purchase.invoices.keySeq().first()!;
      const invoiceId = story.invoice([{ kind: 'GOODS', minor: birr * 100 }], 'N-1', { credits });
      disputes.decides(opened, { amount: etb(2_000) });
      story.does(VoidInvoice, { invoiceId, reason: 'It was another buyer’s.' }, treasurer);
      expect([story.owes(first), losses()]).toEqual([2_000_00, [7_500, 0]]);
      expect(story.world.startOver()).toEqual([]);
    },
  );

  it('determines what the member owes, whichever credit notes and invoices are voided before or after it', async () => {
    const step = fc.oneof(
      fc.record({ notes: fc.subarray([900, 7_000, 20_000], { minLength: 1 }), lastFirst: fc.boolean() }),
      fc.record({ decided: fc.constantFrom(0, 2_000, 8_000, undefined) }),
      fc.constant('the invoice again' as const),
    );
    const property = fc.property(fc.array(step, { maxLength: 6 }), (steps) => {
      const { story, disputes, opened, corrects, losses } = loweredBill();
      let owed = 4_000;
      for (const [n, one] of steps.entries()) {
        if (one === 'the invoice again') corrects(28_500);
        else if ('notes' in one) {
          const credits = story.purchase.invoices.findKey(({ voided }) => !voided)!;
          const ids = one.notes.map((birr) =>
            story.invoice([{ kind: 'GOODS', minor: birr * 100 }], `N-${n}-${birr}`, { credits }),
          );
          for (const invoiceId of one.lastFirst ? ids.toReversed() : ids)
            story.does(VoidInvoice, { invoiceId, reason: 'It was another buyer’s.' }, treasurer);
        } else {
          const outcome = one.decided === undefined ? {} : { amount: etb(one.decided) };
          const proposed = disputes.proposes(opened, outcome);
          if (!proposed.refusal && !disputes.approves(proposed).refusal) owed = one.decided ?? 9_500;
        }
        expect([story.owes(first), losses()]).toEqual([owed * 100, [9_500 - owed, 0]]);
      }
      expect(story.world.startOver()).toEqual([]);
    });
    await fc.assert(property, { numRuns: 40 });
  });

  it('does not change what the member is billed or credited for a separate freight invoice', () => {
    const { story } = loweredBill();
    const freight = [{ kind: 'FREIGHT' as const, minor: 300_00 }];
    story.invoice(freight, 'N-1', { credits: story.invoice(freight, 'F-1') });
    expect(story.owes(first)).toBe(4_000_00);
    story.invoice(freight, 'F-2');
    expect(story.owes(first)).toBe(4_100_00);
  });

  it('can’t be replaced by a decision on another amount while the supplier’s invoice is voided', () => {
    const { story, disputes, opened, voidsInvoice } = loweredBill();
    voidsInvoice();
    const proposed = disputes.proposes(opened, { amount: etb(3_000) });
    expect(disputes.approves(proposed).refusal?.code).toBe('BILL_VOIDED');
    story.invoice([{ kind: 'GOODS', minor: 28_500_00 }]);
    expect(disputes.approves(proposed).refusal).toBeUndefined();
    expect(story.owes(first)).toBe(3_000_00);
  });
});
