import * as domain from '@jointly/domain';
import {
  AssetStory,
  Bookkeepers,
  CampaignStory,
  PurchaseStory,
  SaleStory,
  SplitStory,
  Story,
} from '@jointly/domain/testing';
import { article, billAccepting, price, RoundStory, takeExtra } from '@jointly/domain/testing';
import {
  delegateOf,
  etb,
  idIn,
  january,
  kg,
  lastYearEnd,
  memberId,
  treasurer,
  verifier,
  year2026,
} from '@jointly/domain/testing';
import { daysAfter, instant, type PersonId } from '@jointly/kernel';
import type { MandateDocument } from '../../parties/documents';
import { lookAt } from '../../testing/look-at';

/** Lists the marks some days after the story. The officer, by default the treasurer, acts for the first member. */
async function marksOf(story: Pick<Story, 'world' | 'members'>, dayCount = 60, personId: PersonId = treasurer) {
  const { gaps, officerPrices, baselines } = await lookAt(story, ({ comparisons }) =>
    comparisons.ofPeriod({
      period: { periodStartsAt: null, periodEndsAt: null },
      knowledge: {},
      overdue: { asOf: story.world.now, bills: [] },
      now: daysAfter(story.world.now, dayCount),
      mandates: [{ personId, enterpriseId: story.members[0], start: lastYearEnd } as MandateDocument],
      loadMemberships: async (book) =>
        story.members.map((enterprise) => ({ book, enterprise, start: lastYearEnd, end: null })),
    }),
  );
  return [
    ...gaps.flatMap(({ kind, mark, unbilled }) => (mark ? `${kind} ${mark} ${unbilled / 100}` : [])),
    ...officerPrices.flatMap(({ kind, isMarked, advantage }) => (isMarked ? `${kind} favour ${advantage / 100}` : [])),
    ...baselines.flatMap(({ kind, isMarked, saving }) => (isMarked ? `${kind} baseline ${saving / 100}` : [])),
  ];
}

describe('The comparison of a purchase', () => {
  const tiers = [{ from: '1', unitPrice: { amount: '80', currency: etb(0).currency } }];
  const purchase = (more: object = {}) =>
    new PurchaseStory({ wants: ['800', '100', '100'], tiers, charges: [], ...more });

  it.each([
    ['1000', 80_000],
    ['500', 40_000],
  ])('marks %s kg that were never billed, but not in the first weeks', async (delivered, worth) => {
    const story = purchase().order().deliver(delivered);
    expect(await marksOf(story, 7)).toEqual([]);
    expect(await marksOf(story)).toEqual([`GOODS NOT_BILLED ${worth}`]);
  });

  it('marks an invoice that was voided and never entered again', async () => {
    const story = purchase().charge();
    expect(await marksOf(story)).toEqual([]);
    const [invoiceId] = story.purchase.invoices.keys();
    story.does(domain.VoidInvoice, { invoiceId: invoiceId!, reason: 'Wrong.' }, treasurer);
    expect(await marksOf(story)).toEqual(['GOODS NOT_BILLED 80000']);
  });

  it.each([
    [80_000, ['GOODS NOT_BILLED 80000']],
    [30_000, ['GOODS BILLED_IN_PART 30000']],
    [2_000, []],
  ])('weighs a credit note of %i', async (amount, marks) => {
    const story = purchase().charge();
    const [credits] = story.purchase.invoices.keys();
    story.invoice([{ kind: 'GOODS', minor: etb(amount).minor }], 'C-1', { credits: credits! });
    expect(await marksOf(story)).toEqual(marks);
  });

  it('accepts freight that is shared equally, although the officer pays least for a kilogram', async () => {
    const allocation = { ...purchase().terms.allocation, FREIGHT: 'EQUAL' };
    const story = purchase({ terms: { allocation }, charges: [{ kind: 'FREIGHT', amount: etb(5_700) }] });
    story
      .order()
      .deliver('1000')
      .invoice([
        { kind: 'GOODS', minor: 8_000_000 },
        { kind: 'FREIGHT', minor: 570_000 },
      ]);
    expect(story.owes(story.members[1]!)).toBe(etb(9_900).minor);
    expect(await marksOf(story)).toEqual([]);
  });

  it('counts a write-off as a lower price', async () => {
    const story = purchase().charge();
    const firm = story.members[0]!;
    story.wait(60).writeOff(firm, Object.keys(story.openOn(firm))[0]!);
    expect(await marksOf(story)).toEqual(['GOODS favour 64000']);
  });
});

describe('The comparison of a machine', () => {
  const twoHours = (day: number) => [january(day, '07:00'), january(day, '09:00')] as const;

  it('marks a use that is never returned', async () => {
    const story = new AssetStory();
    story.handsOver(story.book(1, ...twoHours(6)), january(6, '07:00'));
    expect(await marksOf(story, 7)).toEqual([]);
    expect(await marksOf(story)).toEqual(['USE NOT_BILLED 400']);
  });

  it.each([
    ['marks an officer’s firm that often pays one of ten booked hours', [1, 1, 1], ['USE BILLED_IN_PART 5400']],
    ['accepts one early return', [1], []],
    ['accepts early returns that others have too', [1, 1, 2], []],
  ])('%s', async (_title, users, marks) => {
    const story = new AssetStory();
    for (const [index, member] of users.entries()) {
      const at = (time: string) => january(6 + index, time);
      const bookingId = story.book(member, at('07:00'), at('17:00'));
      story.handsOver(bookingId, at('07:00'));
      story.takesBack(bookingId, at('08:00'));
    }
    expect(await marksOf(story)).toEqual(marks);
  });

  it('waits for a monthly invoice, and marks one that never comes', async () => {
    const story = new AssetStory({ rules: { isInvoicedMonthly: true, reviewDays: 0 } });
    story.uses(1, ...twoHours(6));
    expect(await marksOf(story.wait(1), 30)).toEqual([]);
    expect(await marksOf(story)).toEqual(['USE NOT_BILLED 400']);
    expect(await marksOf(story.wait(40 * 24))).toEqual([]);
  });

  it('marks a run whose cost is never shared', async () => {
    const story = new AssetStory();
    const [start, end] = twoHours(22);
    const run = { title: 'Pressing', start, end, joiningEndsAt: january(21, '07:00'), capacity: kg(500) };
    const runId = idIn(story.does(domain.ScheduleRun, { ...run, sharing: 'EQUAL', estimatedCost: etb(300) }), 'runId');
    for (const enterpriseId of story.members.slice(0, 2))
      story.does(domain.JoinRun, { runId, enterpriseId, quantity: kg(100) }, delegateOf(enterpriseId));
    expect(await marksOf(story.at(end))).toEqual(['RUN NOT_BILLED 300']);
    story.does(domain.CompleteRun, { runId, cost: etb(300) });
    expect(await marksOf(story)).toEqual([]);
  });
});

describe('The comparison of dues', () => {
  const rates = [{ amount: etb(120) }];
  function begin() {
    const story = new Story({ members: 4 });
    return { story, books: new Bookkeepers(story) };
  }

  it('marks a member that was left out, until a further run charges it', async () => {
    const { story, books } = begin();
    const leftOut = books.payers.pop()!;
    books.approve(books.proposeDues({ rates }));
    expect(await marksOf(story)).toEqual(['DUES NOT_BILLED 120']);
    books.payers.push(leftOut);
    books.approve(books.proposeDues({ rates }));
    expect(await marksOf(story)).toEqual([]);
  });

  it.each([
    [3, ['DUES NOT_BILLED 50', 'DUES favour 50']],
    [2, []],
  ])('takes a levy on %i of 4 members as meant for all or for some', async (count, marks) => {
    const { story, books } = begin();
    const levy = {
      title: 'Roof',
      ...year2026,
      dueAt: year2026.periodEndsAt,
      account: 'revenue:other',
      amount: etb(50),
    };
    books.approve(story.does(domain.ProposeCharges, { ...levy, memberIds: story.members.slice(-count) }, treasurer));
    expect(await marksOf(story)).toEqual(marks);
  });

  it('marks a run that was taken back, until another replaces it', async () => {
    const { story, books } = begin();
    const wrongRun = books.proposeDues({ rates });
    books.approve(wrongRun);
    books.approve(books.proposeReversal(wrongRun));
    expect(await marksOf(story)).toEqual(['DUES NOT_BILLED 480']);
    books.approve(books.proposeDues({ rates: [{ amount: etb(12) }] }));
    expect(await marksOf(story)).toEqual([]);
  });

  it('marks a run of one day that keeps a firm out of the year’s dues, if the firm was an officer’s then', async () => {
    const { story, books } = begin();
    const others = books.payers.splice(1);
    books.approve(books.proposeDues({ rates: [{ amount: etb(1) }], periodEndsAt: instant('2026-01-02T00:00:00Z') }));
    books.payers.push(...others);
    books.approve(books.proposeDues({ rates }));
    story.world.now = daysAfter(story.world.now, 1);
    story.grant(verifier, 'TREASURER');
    story.does(domain.RevokeRole, { personId: treasurer, role: 'TREASURER' });
    expect(await marksOf(story)).toEqual(['DUES favour 119']);
    expect(await marksOf(story, 60, verifier)).toEqual([]);
  });
});

describe('The comparison of a campaign', () => {
  function fair(cost: number, officersPart: number) {
    const story = new CampaignStory({ members: 3 }).budgets(cost);
    story.does(domain.OpenFunding, { target: etb(cost), closesAt: daysAfter(story.world.now, 10) });
    for (const [place, enterpriseId] of story.members.entries()) {
      const amount = etb(place === 0 ? officersPart : (cost - officersPart) / 2);
      story.does(domain.Pledge, { enterpriseId, amount }, delegateOf(enterpriseId));
    }
    story.does(domain.CloseFunding, {});
    story.agrees(story.spends(cost));
    story.does(domain.EndCampaign, { enterpriseIds: [...story.members] });
    return story;
  }

  it.each([
    ['accepts one stand that three members share', 900, 300, []],
    ['marks a stand that the others paid for', 900, 20, ['STAND BILLED_IN_PART 280', 'STAND favour 420']],
    ['marks a price alone far above the whole cost', 90, 30, ['STAND baseline 2610']],
  ])('%s', async (_title, cost, officersPart, marks) => {
    expect(await marksOf(fair(cost, officersPart))).toEqual(marks);
  });
});

describe('The comparison of a sale', () => {
  function sale(tradersPrice: string) {
    const story = new SaleStory().contracts(500, 500).gate(tradersPrice, tradersPrice);
    story.judges(story.sends(story.delivers(1, 500), story.delivers(2, 500)), 1_000);
    story.ends().buyerPays().shares();
    expect(story.owes(memberId(1))).toBeLessThan(0);
    return story;
  }

  it('marks a traders’ price far below what members got', async () => {
    expect(await marksOf(sale('2'))).toEqual([]);
    expect(await marksOf(sale('0.2'))).toEqual([expect.stringMatching(/^SALE baseline/)]);
  });
});

describe('The comparison of a round', () => {
  function billedRound(priceAlone: string) {
    const story = new RoundStory().agreed([article('MILK', '10', { priceAlone: price(priceAlone) })]).opened();
    return story
      .closedWith({ MILK: 50 }, { MILK: 50 })
      .ordered()
      .received()
      .handedOut(memberId(2), { MILK: 48 })
      .billed();
  }

  it('marks a few leftovers that are not billed, and then their low price', async () => {
    const story = billedRound('12');
    expect(await marksOf(story)).toEqual([]);
    takeExtra(story, memberId(1), { source: 'LEFTOVERS', basedOn: 'MILK', unitPrice: price('3'), quantity: '2' });
    expect(await marksOf(story)).toEqual(['GOODS BILLED_IN_PART 6']);
    billAccepting(story);
    expect(await marksOf(story)).toEqual(['GOODS favour 14']);
  });

  it('gives a written-off basket one mark for all its articles', async () => {
    const story = new RoundStory().agreed([article('MILK', '10'), article('SALT', '5')]).opened();
    const basket = { MILK: 50, SALT: 20 };
    story.closedWith(basket, basket).ordered().received().billed();
    story.world.now = daysAfter(story.world.now, 60);
    story.writeOff(memberId(1), Object.keys(story.openOn(memberId(1)))[0]!);
    expect(await marksOf(story)).toEqual(['GOODS favour 600']);
  });

  it('marks a price alone of three times the price', async () => {
    expect(await marksOf(billedRound('30'))).toEqual(['GOODS baseline 1960']);
  });
});

it('An officer’s small share in a split is no better price', async () => {
  const story = new SplitStory();
  story.splits({ rows: [{ enterpriseId: memberId(1), amount: etb(10) }, ...story.boxes.rows.slice(1)] });
  expect(story.approves().refusal ?? story.confirms(2).refusal).toBeUndefined();
  expect(await marksOf(story)).toEqual([]);
});

it('Only the removed row of a split is withdrawn, although the others must confirm again', async () => {
  const story = new SplitStory();
  story.splits();
  expect(story.approves().refusal ?? story.confirms(2).refusal ?? story.confirms(3).refusal).toBeUndefined();
  const rows = [1, 3].map((member) => ({ enterpriseId: memberId(member), quantity: '1' }));
  const paidBy = [{ enterpriseId: memberId(1), amount: etb(120) }];
  story.corrects({ amount: etb(120), costs: undefined, rows, paidBy });
  expect(await marksOf(story)).toEqual(['GOODS WITHDRAWN 40']);
});
