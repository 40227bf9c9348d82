// A member's bill of 800 is raised by 100, and then by 200. Amounts are in birr.
import { omit } from 'es-toolkit';
import { systemActor } from '@jointly/kernel';
import { article, delegateOf, Disputes, etb, memberId, RecordStory, RoundStory, treasurer } from '../testing';
import type { Answer } from '../testing';
import { WithdrawRecordedAction } from '../kinds/recorded-action';
import { PostObligation } from '.';
import { WriteOff } from './commands/correcting';
import { memberParty } from './settlement/postings';
import { currentDueDate } from './state/account';
import { openItems } from './state/balances';
import { isOnHold } from './state/disputed-bills';
import { lenderFiguresIn, member, passDays, trustIn } from './trust.fixture';

const first = 0;
const increase = 1;
const lastIncrease = 2;

class RaisedBill {
  readonly story = new RoundStory().agreed([article('SALT', '10')]).opened();
  readonly disputes = new Disputes(this.story);
  private readonly ids: string[];

  constructor(daysBetweenBills = 2, amounts = [800, 900, 1100]) {
    this.story.closedWith({ SALT: 120 }, { SALT: 10 }).ordered().received().handedOut(memberId(2), { SALT: 10 });
    for (const birr of amounts) {
      passDays(this.story, daysBetweenBills);
      this.billAgain(birr);
    }
    this.ids = openItems(this.story.account(member)).map(({ itemId }) => itemId);
  }

  get items() {
    return this.story.account(member).items;
  }

  get bills() {
    return this.ids.map((id) => this.items.get(id)!);
  }

  get open() {
    return this.bills.map(({ open }) => open / 100);
  }

  get held() {
    return this.bills.map((bill) => isOnHold(this.items, bill));
  }

  billAgain(birr: number): void {
    this.story.handedOut(member, { SALT: birr / 10 }).billed();
  }

  enterWriteOff(bill: number, birr?: number): Answer {
    const input = { party: memberParty(member), itemId: this.ids[bill]!, reason: 'Bankrupt.', beforeDue: true };
    return this.story.world.ask(WriteOff, { ...input, ...(birr && { amount: etb(birr) }) }, treasurer);
  }

  dispute(bill: number): Answer {
    const { itemId: lineId, action } = this.bills[bill]!;
    return this.disputes.opens({ enterpriseId: member, lineId, action: action! });
  }
}

describe('A write-off of a raised bill', () => {
  it.each([
    [first, undefined, 0, [0, 0, 0]],
    [first, 850, 0, [0, 50, 200]],
    [increase, undefined, 0, [800, 0, 200]],
    [increase, 40, 0, [800, 60, 200]],
    // Programs for 0.6 state the amount of the whole debt.
    [increase, 1100, 0, [0, 0, 0]],
    [increase, undefined, 830, [0, 0, 200]],
    [lastIncrease, undefined, 300, [500, 100, 0]],
  ])(
    'that names bill %d with the amount %s, after %d were paid, leaves %j until reversed',
    (bill, birr, paid, open) => {
      const debt = new RaisedBill();
      if (paid) debt.story.pay(member, paid * 100);
      const openBefore = debt.open;
      const { events } = debt.story.confirm(debt.enterWriteOff(bill, birr));
      expect(debt.open).toEqual(open);
      debt.story.reverse(member, events[0]!.data['itemId'] as string);
      expect(debt.open).toEqual(openBefore);
    },
  );

  it('is refused above the whole debt', () => {
    expect(new RaisedBill().enterWriteOff(increase, 1101).refusal?.code).toBe('ABOVE_OPEN');
  });

  it('can’t be approved once its increase is taken back', () => {
    const debt = new RaisedBill();
    const entry = debt.enterWriteOff(lastIncrease);
    debt.billAgain(900);
    expect(debt.story.confirm(entry).refusal?.code).toBe('NOTHING_OPEN');
  });

  it('stays with its increase when the bill goes down and up again', () => {
    const debt = new RaisedBill();
    passDays(debt.story, 60);
    debt.story.confirm(debt.enterWriteOff(lastIncrease));
    for (const birr of [1000, 900, 700, 1100]) {
      debt.billAgain(birr);
      expect(debt.story.owes(member) / 100).toBe(Math.min(birr, 900));
    }
  });

  it.each([
    [[800], [900], [800]],
    [[100, 900], [1100], [900]],
    [[100, 150, 900], [1100], [900]],
    [[800, 850, 900], [1100], [1000, 900]],
    [[50, 900], [1000, 1100], [900]],
    [
      [50, 900],
      [1000, 1100],
      [1000, 900],
    ],
    [
      [50, 900],
      [950, 1000, 1100],
      [1000, 900],
    ],
  ])(
    'of %j stays when increases to %j, which other credit has paid, fall to %j and come back',
    (bills, raised, lowered) => {
      const debt = new RaisedBill(2, bills);
      debt.story.confirm(debt.enterWriteOff(first));
      for (const birr of raised) debt.billAgain(birr);
      const proceeds = {
        itemId: 'proceeds',
        action: { kind: 'campaign', id: 'campaign_1' } as const,
        amount: etb(-500),
      };
      debt.story.world.ask(PostObligation, { party: memberParty(member), ...proceeds }, systemActor);
      const owed = (raised.at(-1)! - bills.at(-1)! - 500) * 100;
      expect(debt.story.owes(member)).toBe(owed);
      for (const birr of [...lowered, raised.at(-1)!]) debt.billAgain(birr);
      expect(debt.story.owes(member)).toBe(owed);
    },
  );
});

describe('A write-off of an increase in a record', () => {
  const rows = [{ enterpriseId: member, quantity: '1' }];
  const payer = memberId(2);
  const withAmount = (birr: number) => {
    const paidBy = [{ enterpriseId: payer, amount: etb(birr) }];
    return { settlement: 'BILLED' as const, amount: etb(birr), costs: undefined, rows, paidBy };
  };

  it.each([
    ['a share', member, 1],
    ['an outlay', payer, -1],
  ])('stays when %s goes down and up again, and covers no more', (_name, party, sign) => {
    const story = new RecordStory().records(withAmount(100)).corrects(withAmount(120));
    passDays(story, 60);
    const { itemId } = openItems(story.account(party)).find(({ open }) => open === 20_00)!;
    expect(story.writeOff(party, itemId).refusal).toBeUndefined();
    const owed = [110, 100, 120, 150].map((birr) => (sign * story.corrects(withAmount(birr)).owes(party)) / 100);
    expect(owed).toEqual([100, 100, 100, 130]);
    story.does(WithdrawRecordedAction, { reason: 'Wrong.' });
    story.approves();
    const owedAgain = [110, 120, 105, 90].map((birr) => (sign * story.corrects(withAmount(birr)).owes(party)) / 100);
    expect(owedAgain).toEqual([100, 100, 100, 90]);
  });
});

describe('A dispute about an increase', () => {
  it.each<[string, (disputes: Disputes, opened: Answer) => unknown, number]>([
    ['is withdrawn', (disputes, opened) => disputes.withdraws(opened, delegateOf(member)), 100],
    ['lapses', (disputes, opened) => disputes.wait(31, opened), 100],
    ['changes nothing', (disputes, opened) => disputes.decides(opened), 100],
    ['ends with an excuse', (disputes, opened) => disputes.decides(opened, { excused: true }), 100],
    ['lowers it', (disputes, opened) => disputes.decides(opened, { amount: etb(50) }), 50],
    [
      'is decided twice',
      (disputes, opened) => [0, 70].map((birr) => disputes.decides(opened, { amount: etb(birr) })),
      70,
    ],
  ])('leaves the overdue first bill alone if it %s', (_ending, end, rest) => {
    const debt = new RaisedBill(20);
    const listOtherDueDates = () => debt.bills.toSpliced(increase, 1).map((bill) => currentDueDate(debt.items, bill));
    const dueDates = listOtherDueDates();
    const opened = debt.dispute(increase);
    expect([debt.disputes.at(opened).amount, debt.held]).toEqual([etb(100), [false, true, false]]);
    end(debt.disputes, opened);
    expect([debt.open, listOtherDueDates()]).toEqual([[800, rest, 200], dueDates]);
    expect(debt.held).not.toContain(true);
    const missed = { commitments: { k: 0, n: 1 } };
    expect(trustIn(debt.story)).toMatchObject({ ...missed, byAccount: missed });
    expect(lenderFiguresIn(debt.story).bills).toMatchObject([{ isExcused: false }]);
    expect(debt.story.world.startOver()).toEqual([]);
    expect(debt.disputes.at(debt.dispute(first)).amount).toEqual(etb(1000 + rest));
  });

  it('clears the record by an excuse if the other bills were paid in time', () => {
    const debt = new RaisedBill();
    debt.story.pay(member, 900_00);
    passDays(debt.story, 60);
    debt.disputes.decides(debt.dispute(lastIncrease), { excused: true });
    expect(trustIn(debt.story).commitments.n).toBe(0);
  });

  it('blocks only the write-offs and disputes that include the increase', () => {
    const debt = new RaisedBill();
    debt.dispute(increase);
    const answers = [first, lastIncrease].flatMap((bill) => [debt.enterWriteOff(bill), debt.dispute(bill)]);
    expect(answers.map(({ refusal }) => refusal?.code)).toEqual([
      'ITEM_DISPUTED',
      'DISPUTED_ALREADY',
      undefined,
      undefined,
    ]);
  });

  it.each([
    [1000, 950],
    [900, 850],
    [870, 850],
    [820, 820],
    [700, 700],
  ])('that ended at 50 turns a later bill of %d into %d', (billed, owed) => {
    const debt = new RaisedBill();
    debt.disputes.decides(debt.dispute(increase), { amount: etb(50) });
    debt.billAgain(billed);
    expect(debt.story.owes(member) / 100).toBe(owed);
    debt.billAgain(1100);
    expect(debt.story.owes(member) / 100).toBe(1050);
  });

  it('gets no amount once the increase is taken back', () => {
    const debt = new RaisedBill();
    const opened = debt.dispute(lastIncrease);
    debt.billAgain(850);
    expect(debt.disputes.decides(opened, { amount: etb(50) }).refusal?.code).toBe('BILL_VOIDED');
  });
});

describe('A bill of 100 that was mistyped as 1,100 and then corrected to 110', () => {
  const mistyped = () => new RaisedBill(2, [100, 1100, 110]);

  it.each([
    [undefined, 100],
    [10, 100],
    [110, 0],
  ])('is written off with its increase’s id and the amount %s down to %d', (birr, owed) => {
    const debt = mistyped();
    debt.story.confirm(debt.enterWriteOff(increase, birr));
    expect(debt.story.owes(member) / 100).toBe(owed);
  });

  it.each([
    ['0.5', 10, ['isIncreaseOnly', 'countsFrom'], 100],
    ['0.6', 110, ['isIncreaseOnly'], 0],
  ])('gets decisions on what a dispute of release %s states', (_release, stated, newerFields, undisputed) => {
    const debt = mistyped();
    const model = mistyped();
    const opened = model.dispute(increase);
    for (const { stream, type, data } of model.story.world.log.slice(debt.story.world.log.length)) {
      const amountField = type === 'DisputeOpened' && { amount: etb(stated) };
      debt.story.world.tell(stream, { type, data: { ...omit(data, newerFields), ...amountField } });
    }
    for (const birr of [5, 7]) {
      debt.disputes.decides(opened, { amount: etb(birr) });
      expect(debt.story.owes(member) / 100).toBe(undisputed + birr);
    }
  });
});

it('A decision on an increase credits the tax of that increase, whatever rates the first bill has', () => {
  const articles = [article('SALT', '10'), article('OIL', '10', { taxRate: '0.15' })];
  const story = new RoundStory({ rules: { salesTax: '0.15' } }).agreed(articles).opened();
  story.closedWith({ SALT: 10, OIL: 20 }, { SALT: 10 }).ordered().received();
  for (const OIL of [16, 20]) {
    passDays(story, 2);
    story.handedOut(member, { SALT: 10, OIL }).billed();
  }
  const { itemId: lineId, action } = openItems(story.account(member)).at(-1)!;
  const disputes = new Disputes(story);
  const opened = disputes.opens({ enterpriseId: member, lineId, action: action! });
  for (const [birr, net, tax] of [
    [23, -20_00, -3_00],
    [0, -40_00, -6_00],
  ] as const) {
    disputes.decides(opened, { amount: etb(birr) });
    const creditNote = story.world.log.findLast(({ type }) => type === 'DecisionInvoiced')!.data['memberInvoice'];
    expect(creditNote).toMatchObject({ taxes: [{ rate: '0.15', net, tax }] });
  }
});
