import { omit } from 'es-toolkit';
import { instant, type RecordedEvent } from '@jointly/kernel';
import { bills, Disputes, etb, PurchaseStory, type Story } from '../testing';
import { goods, increases, voids } from './billing-again.fixture';
import type { AccountEvent } from './events';
import { computeAccountFigures } from './lender-record/figures';
import { getCounting } from './member-record/counting';
import { makePaymentReference } from './rules/payment-reference';
import { noAccount, type AccountState } from './state/account';
import { openItems } from './state/balances';
import { evolveAccount } from './state/evolve';
import { member, passDays, trustIn } from './trust.fixture';

const openIds = (story: Story, party: string = member) => Object.keys(story.openOn(party));
const listRows = (story: Story, account: AccountState, formulaVersion?: number) =>
  computeAccountFigures(account, 'ETB', story.world.now, getCounting('Africa/Addis_Ababa', formulaVersion)).bills;

describe.each(increases)('After %s is raised and never paid,', (_name, begin) => {
  function raised() {
    const { story, errAndMend } = begin();
    passDays(story, 5);
    errAndMend();
    passDays(story, 80);
    expect(openIds(story).length).toBeGreaterThan(1);
    const openBills = openItems(story.account(member));
    return { story, bill: openBills[0]!, increase: openBills.at(-1)! };
  }

  it('the member has missed one commitment', () => {
    const once = { commitments: { k: 0, n: 1 }, overdue: 1 };
    const { overdue, byAccount } = trustIn(raised().story);
    expect([overdue, byAccount]).toMatchObject([1, once]);
  });

  it('postings of an earlier release form one debt too, and formula 4 still lists each bill', () => {
    const { story } = raised();
    const account = story
      .of(new RegExp(`^account-.*${member}$`))
      .map((event) => ({ ...event, data: omit(event.data, ['debtId']) }) as RecordedEvent<AccountEvent>)
      .reduce<AccountState>(evolveAccount, noAccount);
    expect(listRows(story, account)).toHaveLength(1);
    expect(listRows(story, account, 4)).toHaveLength(openIds(story).length);
  });

  it('a write-off of the increase leaves the rest owed', () => {
    const { story, increase } = raised();
    const owed = story.owes(member);
    story.writeOff(member, increase.itemId);
    expect(story.owes(member)).toBe(owed - increase.open);
  });

  it('a decision on the increase leaves the rest owed and missed', () => {
    const { story, increase } = raised();
    const rest = story.owes(member) - increase.open;
    const disputes = new Disputes(story);
    const dispute = disputes.opens({ enterpriseId: member, lineId: increase.itemId, action: increase.action! });
    const amount = disputes.at(dispute).amount && etb(1);
    disputes.decides(dispute, { ...(amount && { amount }), excused: true });
    expect(story.owes(member)).toBe(rest + (amount?.minor ?? increase.open));
    expect(trustIn(story).byAccount.commitments).toMatchObject({ k: 0, n: 1 });
  });

  it('a write-off of the bill covers the whole debt, and payments for the increase lower the loss', () => {
    const { story, bill, increase } = raised();
    const owed = story.owes(member);
    const earlierLoss = story.balance('loss');
    const figures = () => [story.owes(member), story.balance('loss') - earlierLoss];
    story.writeOff(member, bill.itemId);
    expect(figures()).toEqual([0, owed]);
    story.pay(member, 1_00, { obligationId: increase.itemId });
    expect(figures()).toEqual([0, owed - 1_00]);
    story.pay(member, owed - 1_00, { reference: `Cash ${makePaymentReference(increase.itemId)}` });
    expect(figures()).toEqual([0, 0]);
  });

  it('a dispute and an excuse of the bill cover the whole debt', () => {
    const { story, bill, increase } = raised();
    const disputes = new Disputes(story);
    const dispute = disputes.opens({ enterpriseId: member, lineId: bill.itemId, action: increase.action! });
    expect(trustIn(story).disputed).toBe(1);
    for (const id of openIds(story)) expect(story.entersWriteOff(member, id).refusal?.code).toBe('ITEM_DISPUTED');
    // Mediators can't lower a contribution.
    const lowering = increase.against === 'capital' ? undefined : { amount: etb(1) };
    const owed = lowering?.amount.minor ?? story.owes(member);
    disputes.decides(dispute, { ...lowering, excused: true });
    expect([story.owes(member), trustIn(story)]).toMatchObject([owed, { disputed: 0, byAccount: { n: 0 } }]);
    expect(story.world.startOver()).toEqual([]);
  });
});

it.each([
  ['A', 54_000_00, 0, 44_000_00],
  ['B', 60_000_00, 6_000_00, 44_000_00],
  ['B', 42_000_00, 0, 32_000_00],
])(
  'A supplier’s written-off invoice stays written off if it is entered again as %s of %d',
  (number, total, owed, gain) => {
    const story = new PurchaseStory().order().deliver('600');
    const invoiceId = story.invoice(goods(), 'A');
    const { supplierId } = story.purchase.invoices.get(invoiceId)!;
    story.pay(supplierId, 10_000_00, { obligationId: invoiceId });
    story.wait(100).writeOff(supplierId, invoiceId);
    voids(story, invoiceId);
    story.invoice(goods(total), number);
    expect([0 - story.owes(supplierId), -story.balance('loss')]).toEqual([owed, gain]);
  },
);

it.each([
  ['2026-01-05T20:59:59.999Z', 0, 1],
  ['2026-01-05T21:00:00.000Z', 1, 0],
])(
  'A bill is due until its day ends in Addis Ababa: at %s, %d are overdue and a payment keeps %d',
  (at, overdue, k) => {
    const story = new PurchaseStory();
    bills(story, member, 100_00, 0, 'bill');
    story.world.now = instant(at);
    expect(trustIn(story)).toMatchObject({ overdue, byAccount: { overdue } });
    story.pay(member, 100_00);
    const commitments = { k, n: 1 };
    expect(trustIn(story)).toMatchObject({ commitments, byAccount: { commitments } });
    expect(listRows(story, story.account(member), 4)).toMatchObject([{ daysPastDue: 1 }]);
  },
);
