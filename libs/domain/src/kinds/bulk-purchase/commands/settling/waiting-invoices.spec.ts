import { etb, idIn, paper, PurchaseStory, secondTreasurer, supplierId, treasurer } from '../../../../testing';
import { ApproveInvoice, RecordInvoice, VoidInvoice } from '..';

/** The goods were billed as agreed. Freight was not agreed, so its invoice needs approval. */
function delivered() {
  const story = new PurchaseStory().charge();
  story.approvesChanges = false;
  const count = () => [-story.owes(supplierId), story.members.reduce((sum, member) => sum + story.owes(member), 0)];
  const start = count();
  const tryFreight = (birr: number, number: string, more: object = {}) => {
    const lines = [{ kind: 'FREIGHT' as const, amount: etb(birr) }];
    return story.tries(RecordInvoice, { supplierId, number, lines, evidence: paper, ...more }, treasurer);
  };
  return {
    story,
    tryFreight,
    freight: (...paper: Parameters<typeof tryFreight>) => idIn(tryFreight(...paper), 'invoiceId'),
    approve: (invoiceId: string) => story.does(ApproveInvoice, { invoiceId }, secondTreasurer),
    withdraw: (invoiceId: string) => story.does(VoidInvoice, { invoiceId, reason: 'Wrong.' }, treasurer),
    /** What the supplier is owed for freight, and what members owe for it. */
    owed: () => count().map((minor, place) => (minor - (start[place] ?? 0)) / 100),
  };
}

function withApprovedFreight() {
  const scene = delivered();
  const invoiceId = scene.freight(9_000, 'F-1');
  scene.approve(invoiceId);
  return { ...scene, invoiceId };
}

describe('An approved invoice', () => {
  it('is still owed until its correction is approved', () => {
    const { story, invoiceId, freight, approve, owed } = withApprovedFreight();
    const correction = freight(1, 'F-1', { corrects: invoiceId });
    expect(owed()).toEqual([9_000, 9_000]);
    approve(correction);
    expect([owed(), story.world.startOver()]).toEqual([[1, 1], []]);
  });

  it('is still owed if its correction is withdrawn', () => {
    const { invoiceId, freight, withdraw, owed } = withApprovedFreight();
    withdraw(freight(1, 'F-1', { corrects: invoiceId }));
    expect(owed()).toEqual([9_000, 9_000]);
  });

  it('is replaced only by the last of several corrections', () => {
    const { story, invoiceId, freight, approve, owed } = withApprovedFreight();
    freight(1, 'F-1', { corrects: invoiceId });
    const third = freight(3, 'F-1', { corrects: freight(2, 'F-1', { corrects: invoiceId }) });
    expect(owed()).toEqual([9_000, 9_000]);
    approve(third);
    expect([owed(), story.purchase.invoices.count(({ voided }) => !voided)]).toEqual([[3, 3], 2]);
  });

  it('can’t get a credit note while its correction waits for approval', () => {
    const { invoiceId, freight, tryFreight } = withApprovedFreight();
    freight(1, 'F-1', { corrects: invoiceId });
    expect(tryFreight(5, 'C-1', { credits: invoiceId }).refusal?.code).toBe('CORRECTION_WAITS');
  });

  it('is lowered by a credit note only once that note is approved', () => {
    const { invoiceId, freight, approve, withdraw, owed } = withApprovedFreight();
    const note = freight(7_000, 'C-1', { credits: invoiceId });
    expect(owed()).toEqual([9_000, 9_000]);
    approve(note);
    expect(owed()).toEqual([2_000, 2_000]);
    expect(withdraw(note).events).toMatchObject([{ type: 'ChangeProposed' }]);
  });
});

describe('A credit note for an invoice that waits for approval', () => {
  it('takes effect only when the invoice is approved', () => {
    const { story, freight, approve, owed } = delivered();
    const invoiceId = freight(9_000, 'F-1');
    const note = freight(1_000, 'C-1', { credits: invoiceId });
    expect(story.tries(ApproveInvoice, { invoiceId: note }, secondTreasurer).refusal?.code).toBe('NOT_FOUND');
    expect(owed()).toEqual([0, 0]);
    approve(invoiceId);
    expect([owed(), story.world.startOver()]).toEqual([[8_000, 8_000], []]);
  });

  it('is withdrawn when the invoice is withdrawn', () => {
    const { freight, withdraw, owed } = delivered();
    const invoiceId = freight(9_000, 'F-1');
    freight(1_000, 'C-1', { credits: invoiceId });
    expect(withdraw(invoiceId).events).toMatchObject([{ type: 'InvoiceVoided' }, { type: 'InvoiceVoided' }]);
    expect(owed()).toEqual([0, 0]);
  });
});
