// Decisions in a purchase with several invoices. Amounts are the first member's third, in birr.
import { sum, sumBy } from 'es-toolkit';
import { daysAfter } from '@jointly/kernel';
import { currentDueDate } from '../accounts/state/account';
import { openItems } from '../accounts/state/balances';
import { allItems } from '../accounts/state/items';
import { ApproveHandOut, RecordHandOut, VoidInvoice } from '../kinds/bulk-purchase';
import { delegateOf, Disputes, etb, memberId, morning, paper, PurchaseStory, treasurer } from '../testing';

const first = memberId(1);

function delivered(prepaidShare?: string) {
  const terms = prepaidShare ? { prepayment: { share: prepaidShare, dueAt: daysAfter(morning, 65) } } : {};
  const story = new PurchaseStory({ wants: ['100', '200'], terms }).commit();
  if (prepaidShare) for (const id of story.members.slice(0, 2)) story.pay(id, story.owes(id));
  story.order().deliver('300');
  const disputes = new Disputes(story);
  const bills = (number: string, birr: number, credits?: string) =>
    story.invoice(
      [{ kind: number.startsWith('F') ? 'FREIGHT' : 'GOODS', minor: birr * 300 }],
      number,
      credits ? { credits } : {},
    );
  const opens = (number: string) => {
    const lineId = allItems(story.account(first).items).find(({ document }) => document === number)?.itemId ?? '';
    return disputes.opens({ enterpriseId: first, lineId, action: { kind: 'bulkPurchase', id: story.id } });
  };
  const lowers = (number: string, birr: number) => {
    const dispute = opens(number);
    disputes.decides(dispute, { amount: etb(birr) });
    return dispute;
  };
  const voids = (invoiceId: string) => story.does(VoidInvoice, { invoiceId, reason: 'It was wrong.' }, treasurer);
  const overdue = () => {
    const account = story.account(first);
    const late = openItems(account).filter((item) => (currentDueDate(account.items, item) ?? '9') < story.world.now);
    return sumBy(late, ({ open }) => open) / 100;
  };
  return { story, disputes, bills, opens, lowers, voids, overdue, owed: () => story.owes(first) / 100 };
}

describe('The mediators’ decision on one of a member’s several bills', () => {
  it('keeps each bill’s own reduction when two reduced invoices are credited, voided and entered again', () => {
    const { story, bills, lowers, voids, owed } = delivered();
    const invoices = [bills('A', 4_500), bills('B', 4_500)];
    lowers('A', 2_000);
    lowers('B', 2_000);
    const notes = invoices.map((id, place) => bills(`N-${place}`, 1_000, id));
    expect(owed()).toBe(4_000);
    [...notes, ...invoices].forEach(voids);
    bills('F', 500);
    expect(owed()).toBe(500);
    bills('A', 4_500);
    bills('B', 4_500);
    expect(owed()).toBe(4_500);
    expect(story.world.startOver()).toEqual([]);
  });

  it('keeps the goods bill at the decided amount when a reduced freight bill is voided', () => {
    const { bills, lowers, voids, owed } = delivered();
    const goods = bills('A', 9_000);
    const freight = bills('F', 500);
    lowers('A', 4_000);
    lowers('F', 200);
    voids(freight);
    bills('N', 300, goods);
    expect(owed()).toBe(4_000);
  });

  it('keeps the full reduction on the freight bill when the member is handed fewer goods', () => {
    const { story, bills, lowers, owed } = delivered();
    bills('F', 500);
    bills('A', 9_000);
    lowers('F', 200);
    const members = [{ enterpriseId: first, quantity: story.kg('90') }];
    story.does(RecordHandOut, { members, evidence: paper });
    story.does(ApproveHandOut, { handOutId: story.purchase.recordedHandOut?.handOutId ?? '' }, treasurer);
    expect(owed()).toBe(9_500 * 0.9 - 300);
  });

  it('does not reduce the bill for a further delivery that is invoiced after a credit note', () => {
    const { bills, lowers, owed } = delivered();
    const goods = bills('A', 4_500);
    lowers('A', 2_000);
    bills('N', 300, goods);
    bills('B', 4_500);
    expect(owed()).toBe(6_500);
  });

  it('leaves a credit note on prepaid goods intact when the freight bill is decided again', () => {
    const { disputes, bills, lowers, owed } = delivered('1');
    const goods = bills('A', 9_500);
    bills('F', 500);
    const dispute = lowers('F', 200);
    bills('N', 300, goods);
    disputes.decides(dispute, { amount: etb(100) });
    expect(owed()).toBe(100 - 300);
  });
});

it.each([
  ['stands', 6_000, 1_000],
  ['was lifted', 2_000, 2_000],
])(
  'Voiding a credit note late makes no part of a disputed bill overdue if the mediators’ decision %s',
  (decision, credited, rest) => {
    const { story, disputes, bills, lowers, voids, overdue, owed } = delivered();
    const goods = bills('A', 9_000);
    const dispute = lowers('A', 4_000);
    const note = bills('N', credited, goods);
    if (decision === 'was lifted') disputes.decides(dispute);
    story.pay(first, story.owes(first));
    story.wait(60);
    voids(note);
    expect([owed(), overdue()]).toEqual([rest, 0]);
  },
);

describe.each([
  ['lifts the reduction', {}, 5_000],
  ['raises the amount', { amount: etb(6_000) }, 2_000],
])('A second decision on a disputed bill that %s', (_title, outcome, rest) => {
  it.each([
    ['the same bill', undefined],
    ['a bill that was entered again', 'A'],
    ['a bill with another number', 'B'],
  ])('gives the member a new payment period for the rest of %s', (_bill, number) => {
    const { story, disputes, bills, lowers, voids, overdue, owed } = delivered();
    const goods = bills('A', 9_000);
    const dispute = lowers('A', 4_000);
    if (number) {
      voids(goods);
      bills(number, 9_000);
    }
    story.pay(first, story.owes(first));
    story.wait(80);
    disputes.decides(dispute, outcome);
    expect([owed(), overdue()]).toEqual([rest, 0]);
    story.wait(80);
    expect(overdue()).toBe(rest);
  });
});

it.each(['A', 'B'])(
  'The mediators’ decision applies to a bill that was voided during the dispute and entered again with the number %s',
  (number) => {
    const { story, disputes, bills, opens, voids, overdue, owed } = delivered();
    const goods = bills('A', 9_000);
    story.wait(80);
    const dispute = opens('A');
    voids(goods);
    bills(number, 9_000);
    expect(opens(number).refusal?.code).toBe('DISPUTED_ALREADY');
    disputes.decides(dispute, { amount: etb(0) });
    expect(owed()).toBe(0);
    disputes.decides(dispute, { amount: etb(4_000) });
    expect([owed(), overdue()]).toEqual([4_000, 4_000]);
    disputes.decides(dispute);
    expect([owed(), overdue(), story.balance('loss'), story.world.startOver()]).toEqual([9_000, 9_000, 0, []]);
  },
);

describe.each([
  ['is open', undefined],
  ['was decided', 4_000],
])('If a dispute %s and its bill is entered again,', (_state, decided) => {
  it.each([
    ['is higher', [9_400], 0],
    ['has two invoices', [4_500, 4_500], 0],
    ['is partly due anew', [9_000], 40],
  ])('the decision covers the whole debt if the new bill %s', (_title, amounts, daysUntilEntry) => {
    const { story, disputes, bills, opens, voids, owed } = delivered();
    const goods = bills('A', 9_000);
    const dispute = opens('A');
    if (decided) disputes.decides(dispute, { amount: etb(decided) });
    voids(goods);
    story.wait(daysUntilEntry);
    for (const [index, birr] of amounts.entries()) bills(`B${index}`, birr);
    disputes.decides(dispute, { amount: etb(3_000) });
    const increase = sum(amounts) - 9_000;
    expect([owed(), opens('B0').refusal?.code]).toEqual([3_000 + increase, 'DISPUTED_ONCE']);
    disputes.decides(dispute);
    expect([owed(), story.balance('loss'), story.world.startOver()]).toEqual([sum(amounts), 0, []]);
  });
});

it('If mediators lift a reduction, the restored amount gets a new due date, even if the reissued bill was disputed separately', () => {
  const { story, disputes, bills, opens, lowers, voids, overdue, owed } = delivered();
  const goods = bills('A', 9_000);
  const dispute = lowers('A', 4_000);
  voids(goods);
  bills('B', 9_000);
  disputes.withdraws(opens('B'), delegateOf(first));
  story.pay(first, 4_000_00);
  story.wait(80);
  disputes.decides(dispute);
  expect([owed(), overdue()]).toEqual([5_000, 0]);
  const invoiced = story.world.log.findLast(({ type }) => type === 'DecisionInvoiced');
  expect(invoiced?.data['memberInvoice']).toMatchObject({ total: etb(5_000), dueAt: daysAfter(story.world.now, 30) });
});

it('An overdue debt whose two parts were reduced stays overdue when its invoice is entered again', () => {
  const { story, disputes, bills, voids, overdue, owed } = delivered();
  voids(bills('A', 7_000));
  story.wait(5);
  const goods = bills('B', 9_000);
  const { itemId: lineId, action } = openItems(story.account(first))[0]!;
  disputes.decides(disputes.opens({ enterpriseId: first, lineId, action: action! }), { amount: etb(1_000) });
  story.wait(80);
  voids(goods);
  bills('B', 9_000);
  expect([owed(), overdue()]).toEqual([1_000, 1_000]);
});
