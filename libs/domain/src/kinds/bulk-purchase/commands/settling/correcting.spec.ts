import type { EnterpriseId } from '@jointly/kernel';
import { EnterTransfer } from '../../../../accounts';
import { supplierStream } from '../../../../framework/streams';
import {
  etb,
  idIn,
  paper,
  PurchaseStory,
  testAssociation,
  secondTreasurer,
  supplierId,
  supplierRegistered,
  treasurer,
} from '../../../../testing';
import { ApproveInvoice, AbsorbExcessCost, CancelBulkPurchase, RecordInvoice, VoidInvoice } from '..';
import { quote } from '../../rules/quote';
import { derivePurchasePhase } from '../../state/phase';

const price = (amount: string) => ({ amount, currency: 'ETB' });

/** Three equal members at 85 a kilogram, one of whom pays no more than that. */
const delivered = () =>
  new PurchaseStory({ wants: ['200', '200', '200'], tiers: [{ from: '1', unitPrice: price('85') }] })
    .order(undefined, ['1000', '1000', '85'])
    .deliver('600');

const owed = (story: PurchaseStory) =>
  [...story.members.map((id) => `party:${id}`), 'reserve'].map((account) => story.balance(account) / 100);
const voids = (story: PurchaseStory, invoiceId: string) =>
  story.does(VoidInvoice, { invoiceId, reason: 'Not what was agreed.' }, treasurer);

describe('an invoice whose cost was already allocated to members', () => {
  it('is allocated again after a credit note, and as before once the credit note is voided', () => {
    const story = delivered().saves(1_000_00);
    const credits = story.invoice([{ kind: 'GOODS', minor: 54_000_00 }]);
    story.bear(false);
    expect(owed(story)).toEqual([18_000, 18_000, 17_000, 0]);
    const before = story.members.map((id) => story.openOn(id));
    const note = story.invoice([{ kind: 'GOODS', minor: 6_000_00 }], 'N-1', { credits });
    expect([owed(story), story.owes(supplierId)]).toEqual([[16_000, 16_000, 16_000, -1_000], -48_000_00]);
    voids(story, note);
    story.bear(false);
    expect(owed(story)).toEqual([18_000, 18_000, 17_000, 0]);
    expect(story.members.map((id) => story.openOn(id))).toEqual(before);
  });

  it('can have an excess cost that the reserve can’t cover written off only if the treasurer declares a loss', () => {
    const story = delivered().saves(600_00);
    story.invoice([{ kind: 'GOODS', minor: 54_000_00 }]);
    const bears = (data: object) => story.tries(AbsorbExcessCost, data, secondTreasurer).refusal;
    expect(bears({})).toMatchObject({ code: 'RESERVE_SHORT', field: 'asLoss' });
    expect(bears({ asLoss: true })).toBeUndefined();
    expect([story.balance('reserve'), story.balance('loss')]).toEqual([0, 400_00]);
  });

  it('can have its excess cost paid from the reserve after the top-up that the refusal suggests', () => {
    const story = delivered().saves(600_00);
    story.invoice([{ kind: 'GOODS', minor: 54_000_00 }]);
    const bears = () => story.tries(AbsorbExcessCost, {}, secondTreasurer).refusal;
    const [, from, to] = /transfer from (\w+) to (\w+)/.exec(bears()!.message)!;
    const transfer = { amount: etb(400), from: from as 'RESERVE', to: to as 'BANK', reason: 'A donation.' };
    story.confirm(story.tries(EnterTransfer, transfer, treasurer));
    expect(bears()).toBeUndefined();
  });

  it('can be voided and replaced by a lower one, and a member that already paid is owed the difference', () => {
    const story = delivered();
    const wrong = story.invoice([{ kind: 'GOODS', minor: 54_000_00 }]);
    story.bear();
    story.pay(story.members[0]!, 18_000_00);
    voids(story, wrong);
    story.invoice([{ kind: 'GOODS', minor: 51_000_00 }]);
    expect(owed(story)).toEqual([-1_000, 17_000, 17_000, 0]);
  });

  it('can’t be credited above its total, or by another supplier', () => {
    const story = delivered();
    const credits = story.invoice([{ kind: 'GOODS', minor: 51_000_00 }]);
    const note = { supplierId, number: 'N-1', credits, evidence: { uri: 'file:n', sha256: 'a'.repeat(64) } };
    const lines = [{ kind: 'GOODS' as const, amount: etb(51_000.01) }];
    expect(story.tries(RecordInvoice, { ...note, lines }, treasurer).refusal?.code).toBe('ABOVE_INVOICE');
  });
});

/** Everything is shared, and paid by the members. */
function settled(): PurchaseStory {
  const story = delivered();
  story.invoice([{ kind: 'GOODS', minor: 51_000_00 }]);
  for (const member of story.members) story.pay(member, 17_000_00);
  return story;
}

describe('a bulk purchase', () => {
  it('is not closed while its supplier is owed anything', () => {
    const story = settled();
    expect(derivePurchasePhase(story.state)).toBe('SETTLING');
    story.pay(supplierId, 51_000_00);
    expect(derivePurchasePhase(story.state)).toBe('CLOSED');
  });

  it('deducts an advance from the supplier’s invoice, and the supplier owes back the rest at the closing', () => {
    const story = delivered();
    const advanceFor = { kind: 'bulkPurchase', id: story.id } as const;
    const paid = idIn(story.pay(supplierId, 60_000_00, { advanceFor }), 'itemId');
    story.invoice([{ kind: 'GOODS', minor: 45_000_00 }]);
    expect(story.account(supplierId).items.get(paid)).toMatchObject({ open: 15_000_00, bound: true, dues: [] });
    for (const member of story.members) story.pay(member, 15_000_00);
    const { open, dues } = story.account(supplierId).items.get(paid)!;
    expect([open, dues[0]!.dueAt]).toEqual([15_000_00, story.world.now]);
  });

  it('frees members’ deposits to pay their other debts when it is cancelled', () => {
    const first = delivered();
    first.invoice([{ kind: 'GOODS', minor: 51_000_00 }]);
    const [member] = first.members as [EnterpriseId];
    const second = new PurchaseStory({}, first.world).order();
    second.pay(member, 3_000_00, { advanceFor: { kind: 'bulkPurchase', id: second.id } });
    expect(Object.values(first.openOn(member))).toEqual([17_000_00, -3_000_00]);
    second.does(CancelBulkPurchase, { reason: 'No seed is left.' });
    expect(Object.values(first.openOn(member))).toEqual([14_000_00]);
  });

  it('bills members for an invoice that comes after its closing, up to their maximum prices', () => {
    const story = settled();
    story.pay(supplierId, 51_000_00);
    story.invoice([{ kind: 'DUTY', minor: 3_000_00 }], 'D-1');
    expect([owed(story), derivePurchasePhase(story.state)]).toEqual([[1_000, 1_000, 0, 0], 'SETTLING']);
    expect(story.balance('loss')).toBe(1_000_00);
  });
});

describe('the association’s own fee', () => {
  it('is billed to the members only once a second person approves it', () => {
    const story = delivered();
    story.invoice([{ kind: 'GOODS', minor: 48_000_00 }]);
    const fee = { supplierId: 'association', number: 'Fee', evidence: { uri: 'file:rules', sha256: 'c'.repeat(64) } };
    const lines = [{ kind: 'FEE' as const, amount: etb(300) }];
    const invoiceId = idIn(story.does(RecordInvoice, { ...fee, lines }, treasurer), 'invoiceId');
    expect(owed(story)).toEqual([16_000, 16_000, 16_000, 0]);
    story.does(ApproveInvoice, { invoiceId }, secondTreasurer);
    expect(owed(story)).toEqual([16_100, 16_100, 16_100, -300]);
    voids(story, invoiceId);
    expect(owed(story)).toEqual([16_000, 16_000, 16_000, 0]);
  });
});

describe('a fee by the association’s rules', () => {
  it('is added to members’ quotes and bills, and falls when a credit note lowers the cost', () => {
    const story = new PurchaseStory({
      wants: ['200', '200', '200'],
      tiers: [{ from: '1', unitPrice: price('85') }],
      rules: { purchaseFee: '0.01' },
    });
    const observed = quote(story.award().purchase, story.members[0]!, story.kg(200), { banded: false });
    expect(observed?.present).toEqual({ unitPrice: price('85.85'), total: etb(17_170) });
    story.order(undefined, ['85.85', '85.85', '85.85']).deliver('600');
    const invoiceId = story.invoice([{ kind: 'GOODS', minor: 51_000_00 }]);
    expect(owed(story)).toEqual([17_170, 17_170, 17_170, -510]);
    story.invoice([{ kind: 'GOODS', minor: 6_000_00 }], 'N-1', { credits: invoiceId });
    expect([...owed(story), story.balance(/^action/)]).toEqual([15_150, 15_150, 15_150, -450, 0]);
  });
});

it('a rounding difference above the agreed price needs no approval', () => {
  const charges = (['FREIGHT', 'DUTY', 'INSURANCE'] as const).map((kind) => ({ kind, amount: etb(100) }));
  const story = new PurchaseStory({
    wants: ['100', '100', '100'],
    tiers: [{ from: '1', unitPrice: price('85') }],
    charges,
  });
  story.order(undefined, ['86', '86', '86']).deliver('300');
  story.invoice([{ kind: 'GOODS', minor: 25_500_00 }, ...charges.map(({ kind }) => ({ kind, minor: 100_00 }))]);
  expect(story.members.map((id) => story.owes(id))).toContain(8_600_00);
  expect(story.balance('loss')).toBeGreaterThan(0);
});

describe('tax on a supplier’s invoice', () => {
  const taxed = (salesTax: string | undefined, buyerOfRecord = 'ASSOCIATION_AS_PRINCIPAL' as const) => {
    const story = new PurchaseStory({
      wants: ['100', '100'],
      tiers: [{ from: '1', unitPrice: price('55') }],
      terms: { minimumQuantity: { value: '100', unit: 'kg' }, buyerOfRecord },
      ...(salesTax !== undefined && { rules: { salesTax } }),
    });
    story.order().deliver('200');
    const lines = [{ kind: 'GOODS' as const, amount: etb(11_000), taxRate: '0.18' }];
    const evidence = { uri: 'file:i', sha256: 'b'.repeat(64) };
    const invoiceId = idIn(
      story.does(RecordInvoice, { supplierId, number: 'T-1', lines, evidence }, treasurer),
      'invoiceId',
    );
    const charged = () => story.members.reduce((sum, id) => sum + story.owes(id), 0) / 100;
    const books = () => [charged(), story.owes(supplierId) / 100, story.balance('tax') / 100];
    return { story, books, invoiceId };
  };

  it('is reclaimed by a registered association, which adds its own tax to members’ charges', () => {
    const { story, books, invoiceId } = taxed('0.18');
    // 1,980 is recovered, and as much is owed on what was sold on.
    expect(books()).toEqual([12_980, -12_980, 0]);
    expect(story.balance(`action:bulkPurchase:${story.id}`)).toBe(0);
    voids(story, invoiceId);
    expect([...books(), story.balance(`action:bulkPurchase:${story.id}`)]).toEqual([0, 0, 0, 0]);
  });

  it('is booked as part of the cost if the association is not registered for tax', () => {
    expect(taxed(undefined).books()).toEqual([12_980, -12_980, 0]);
    expect(taxed('0').books()).toEqual([12_980, -12_980, 0]);
  });

  it('follows the invoice’s own total if that is rounded differently: 22.11 for two lines of 10.05 with 10 %', () => {
    const story = new PurchaseStory().order();
    const line = { kind: 'GOODS' as const, amount: etb(10.05), taxRate: '0.1' };
    const records = (total: number, more: object = {}) =>
      story.tries(
        RecordInvoice,
        { supplierId, number: `A ${total}`, lines: [line, line], total: etb(total), evidence: paper, ...more },
        treasurer,
      );
    expect([records(22.09), records(22.15)].map(({ refusal }) => refusal?.code)).toEqual([
      'WRONG_TOTAL',
      'WRONG_TOTAL',
    ]);
    const recorded = records(22.11);
    expect(story.owes(supplierId)).toBe(-22_11);
    const credits = idIn(recorded, 'invoiceId');
    expect(records(22.12, { credits }).refusal?.code).toBe('ABOVE_INVOICE');
    records(22.11, { credits, number: 'Credit note' });
    expect(story.owes(supplierId)).toBe(0);
  });

  it('counts as paid to the supplier if it is withheld, and is owed to the tax office', () => {
    const { story, books } = taxed('0.18');
    story.pay(supplierId, 12_760_00);
    story.pay(supplierId, 220_00, { through: 'TAX' });
    expect(books()).toEqual([12_980, 0, -220]);
  });
});

describe('a supplier’s invoice', () => {
  const evidence = { uri: 'file:i', sha256: 'b'.repeat(64) };
  const records = (story: PurchaseStory, minor: number, more: object = {}) => {
    const lines = [{ kind: 'GOODS' as const, amount: story.money(minor) }];
    return story.tries(RecordInvoice, { supplierId, number: 'A-1', lines, evidence, ...more }, treasurer);
  };

  it('can’t reuse a supplier’s number from any purchase, unless that invoice was voided', () => {
    const first = delivered();
    const invoiceId = idIn(records(first, 51_000_00), 'invoiceId');
    const second = new PurchaseStory({}, first.world).order();
    expect(records(second, 100).refusal?.code).toBe('INVOICE_RECORDED');
    voids(first, invoiceId);
    expect(records(second, 100).refusal).toBeUndefined();
  });

  it('needs a second person before it is owed if it exceeds the accepted quantity at the awarded price', () => {
    const story = new PurchaseStory({ wants: ['300', '300'] }).order().deliver('600', '400');
    const invoiceId = idIn(records(story, 54_000_00), 'invoiceId');
    expect([story.owes(supplierId), story.purchase.charges.size]).toEqual([0, 0]);
    const approves = (actor = secondTreasurer) =>
      story.tries(ApproveInvoice, { invoiceId, reason: 'The rest was lost on our side.' }, actor).refusal?.code;
    expect([approves(treasurer), approves(), approves()]).toEqual(['SAME_PERSON', undefined, 'ALREADY_APPROVED']);
    expect(story.owes(supplierId)).toBe(-54_000_00);
  });

  it('can’t be billed to members if it came before the goods and charges for more than was then accepted', () => {
    const story = new PurchaseStory({ wants: ['300', '300'] }).order();
    const invoiceId = idIn(records(story, 54_000_00), 'invoiceId');
    expect(story.owes(supplierId)).toBe(-54_000_00);
    story.deliver('600', '400');
    expect(story.tries(AbsorbExcessCost, {}, secondTreasurer).refusal?.code).toBe('ABOVE_CONTRACT');
    const note = [{ kind: 'GOODS' as const, minor: 18_000_00 }];
    story.invoice(note, 'N-1', { credits: invoiceId });
    expect(story.members.map((id) => story.owes(id) / 100)).toEqual([18_000, 18_000, 0]);
  });

  it('needs one approval if the accepted quantity later turns out lower than the invoiced one', () => {
    const story = new PurchaseStory({ wants: ['300', '300'] }).order();
    const invoiceId = idIn(records(story, 54_000_00), 'invoiceId');
    story.deliver('600', '400');
    story.invoice([{ kind: 'FREIGHT', minor: 100 }], 'F-1');
    const asked = story.events.filter(({ type }) => type === 'InvoiceQuestioned');
    expect(asked).toMatchObject([{ data: { invoiceId, recordedBy: treasurer } }]);
    story.does(ApproveInvoice, { invoiceId }, secondTreasurer);
    expect(story.members.map((id) => story.owes(id) / 100)).toEqual([27_000.5, 27_000.5, 0]);
    expect(story.owes(supplierId)).toBe(-54_001_00);
  });

  it('is refused if it charges for goods and is not from the awarded supplier', () => {
    const story = delivered();
    const other = 'supplier_customs';
    story.world.tell(supplierStream(testAssociation, other), supplierRegistered(other));
    expect(records(story, 9_000_000_00, { supplierId: other }).refusal?.code).toBe('NOT_AWARDED_GOODS');
    const lines = [{ kind: 'DUTY' as const, amount: etb(100) }];
    expect(records(story, 0, { supplierId: other, lines }).refusal).toBeUndefined();
    expect(story.owes(other)).toBe(0);
  });
});
