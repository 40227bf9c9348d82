import { CloseYear, ConfirmYearChange, splitTitle, WithdrawRecordedAction } from '@jointly/domain';
import { coordinator, etb, idIn, memberId, price, RecordStory, SplitStory, treasurer } from '@jointly/domain/testing';
import { daysBefore, instant } from '@jointly/kernel';
import { awarded, foundBy, newPaper } from './findings.fixture';

const daysAgo = ({ world }: RecordStory, count: number) => ({ happenedAt: daysBefore(world.now, count) });
const withLimit = (birr: number) => new RecordStory({ rules: { sealedBidsAbove: etb(birr) } });

function withdraw(story: RecordStory): RecordStory {
  story.does(WithdrawRecordedAction, { reason: 'A mistake.' });
  story.approves();
  return story;
}

describe('Among recorded actions, the findings show', () => {
  it('split purchases by the days on which they happened, in whatever order they were entered', async () => {
    const story = withLimit(1_000);
    for (const count of [30, 90, 60]) story.records(daysAgo(story, count));
    expect(await foundBy('SPLIT_PURCHASES', story)).toEqual([]);
    story.records(daysAgo(story, 95));
    expect(await foundBy('SPLIT_PURCHASES', story)).toMatchObject([{ count: 2, amount: etb(1_020) }]);
    expect(await foundBy('SPLIT_PURCHASES', withdraw(story))).toEqual([]);
  });

  it('no purchase in debts that were carried over', async () => {
    const debts = {
      isDebtOnly: true,
      priceAlone: undefined,
      paidBy: [{ enterpriseId: memberId(1), amount: etb(510) }],
    };
    const story = withLimit(1_000);
    for (const title of ['Earlier debts 1', 'Earlier debts 2']) story.records({ ...debts, title });
    const aboveLimit = withLimit(500).records(debts);
    expect([await foundBy('SPLIT_PURCHASES', story), await foundBy('UNUSUAL_RECORDS', aboveLimit)]).toEqual([[], []]);
  });

  it('a purchase that is split into a record and an award', async () => {
    const story = withLimit(100_000);
    awarded(story.records({ title: 'Niger seed', amount: etb(5_000), ...daysAgo(story, 3) }));
    expect(await foundBy('SPLIT_PURCHASES', story)).toMatchObject([{ count: 2 }]);
  });

  it('a price alone far above the price paid or an earlier one, until it is corrected', async () => {
    const story = new RecordStory().records({ priceAlone: price('2') });
    const abovePaid = { variant: 'ABOVE_PRICES_PAID', price: price('2'), usualPrice: price('0.85') };
    expect(await foundBy('HIGH_BASELINE', story)).toMatchObject([abovePaid]);
    expect(await foundBy('HIGH_BASELINE', story.corrects({ priceAlone: price('1.6') }))).toEqual([]);
    story.records({ priceAlone: price('1'), ...daysAgo(story, 90) });
    expect(await foundBy('HIGH_BASELINE', story)).toMatchObject([{ variant: 'ABOVE_BASELINES', price: price('1.6') }]);
  });

  it('a high price alone in one row, and in mixed goods', async () => {
    const story = new RecordStory();
    const [first, ...others] = story.flour.rows;
    story.records({ rows: [{ ...first!, alone: etb(600) }, ...others] });
    const rows = story.members.map((enterpriseId) => ({ enterpriseId, amount: etb(160), alone: etb(500) }));
    story.records({ title: 'Tools', priceAlone: undefined, unit: undefined, rows });
    expect(await foundBy('HIGH_BASELINE', story)).toMatchObject([{ subject: 'Tools' }, { subject: 'Flour' }]);
  });

  it('a high shop price in a member’s split, whose goods and shares compare with nothing else', async () => {
    const story = new SplitStory({ sealedBidsAbove: etb(1_000) });
    const rows = [{ enterpriseId: memberId(1), amount: etb(880) }, ...story.boxes.rows.slice(1)];
    const splits = [
      { shopPrice: etb(130) },
      { paid: etb(900), shopPrice: etb(950), rows },
      { paid: etb(10), shopPrice: etb(90) },
    ];
    for (const [splitNumber, split] of splits.entries()) {
      story.splits({ ...split, splitNumber });
      for (const officer of [treasurer, coordinator]) story.approves(officer);
    }
    expect([await foundBy('SPLIT_PURCHASES', story), await foundBy('HIGH_BASELINE', story)]).toMatchObject([
      [],
      [{ price: price('90'), usualPrice: price('10') }],
    ]);
  });

  it('the same for records with the title of splits, unless they began as splits', async () => {
    const story = withLimit(1_000);
    for (const count of [30, 31]) story.records({ title: splitTitle, ...daysAgo(story, count) });
    expect(await foundBy('SPLIT_PURCHASES', story)).toMatchObject([{ count: 2 }]);
    story.records({ title: splitTitle, priceAlone: price('2') });
    expect(await foundBy('HIGH_BASELINE', story)).toMatchObject([{ price: price('2') }]);
    const billed = new SplitStory({ sealedBidsAbove: etb(1_000) });
    for (const splitNumber of [0, 1]) {
      billed.splits({ splitNumber });
      billed.approves();
      billed.corrects({ title: splitTitle, settlement: 'BILLED' });
    }
    expect(await foundBy('SPLIT_PURCHASES', billed)).toEqual([]);
  });

  it('one bill in two records, but not in a correction or after a withdrawal', async () => {
    const story = new RecordStory().records().corrects({ reference: 'A-7' });
    expect(await foundBy('PAPER_REUSED', story)).toEqual([]);
    expect(await foundBy('PAPER_REUSED', withdraw(story).records({ title: 'Wheat' }))).toEqual([]);
    expect(await foundBy('PAPER_REUSED', story.records({ title: 'Sugar' }))).toMatchObject([{ count: 2 }]);
    expect(await foundBy('PAPER_REUSED', story.corrects({ evidence: newPaper() }))).toEqual([]);
  });

  it('purchases above the limit for sealed bids, as far as the permit names them', async () => {
    const story = withLimit(500)
      .records({ kind: 'SALE', amount: etb(900) })
      .records({ title: 'Salt', amount: etb(470) })
      .records();
    const found = { variant: 'SEALED_BIDS', parts: [{ actionId: story.id, amount: etb(510) }] };
    expect(await foundBy('UNUSUAL_RECORDS', story)).toMatchObject([found]);
    expect(await foundBy('UNUSUAL_RECORDS', story, { actions: ['purchase_1'] })).toEqual([]);
  });

  it('what was recorded or withdrawn after its year was closed', async () => {
    const story = new RecordStory();
    const happenedAt = instant('2025-11-13T21:00:00Z');
    story.records({ happenedAt });
    const closing = story.does(
      CloseYear,
      { yearEndsAt: instant('2025-12-31T21:00:00Z'), cashCounted: etb(0) },
      treasurer,
    );
    story.does(ConfirmYearChange, { yearChangeId: idIn(closing, 'yearChangeId') });
    expect(await foundBy('UNUSUAL_RECORDS', story)).toEqual([]);
    withdraw(story).records({ title: 'Sugar', happenedAt }).records(daysAgo(story, 1));
    const lastYear = { end: instant('2025-12-31T21:00:00Z') };
    expect(await foundBy('UNUSUAL_RECORDS', story, lastYear)).toHaveLength(1);
    expect(await foundBy('UNUSUAL_RECORDS', story)).toMatchObject([{ variant: 'CLOSED_YEAR', count: 2 }]);
  });

  it('an approval by an officer whose firm has a row', async () => {
    const story = new RecordStory().owns(coordinator, 1).owns(treasurer, 2).records();
    expect(await foundBy('WITHOUT_THIRD_OFFICER', story)).toMatchObject([{ variant: 'INTERESTED_OFFICER', count: 1 }]);
  });
});
