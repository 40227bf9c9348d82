import { ConfirmRecordedAction, ObjectToRecordedAction, WithdrawRecordedAction, WriteOff } from '@jointly/domain';
import {
  coordinator,
  delegateOf,
  Disputes,
  etb,
  memberId,
  price,
  RecordStory,
  supplierId,
  treasurer,
} from '@jointly/domain/testing';
import { addUpResults, kindOfAction, listResults } from '@jointly/indicators';
import { daysAfter, daysBefore } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';

const first = memberId(1);
const soft = { comparisonEvidence: undefined, comparedAt: undefined };
const billed = { settlement: 'BILLED' } as const;
const sale = { kind: 'SALE', priceAlone: price('0.5') } as const;
const fair = { kind: 'CAMPAIGN', grant: etb(120) } as const;

const linesOf = (story: RecordStory) => lookAt(story, ({ results }) => results.lines());

/** Returns the amounts of the results that are not zero, with the left side of law 1 as `usedUp`. */
async function amountsOf(story: RecordStory) {
  const row = addUpResults(await linesOf(story), 'ETB');
  const costs = row.costTogether.minor - row.incomeTogether.minor + row.borneByAssociation.minor;
  const minors = {
    saved: row.saved.minor,
    softSaved: row.softSaved.minor,
    subsidy: row.subsidy.minor,
    usedUp: costs + row.subsidy.minor + row.uncompared.minor,
  };
  return Object.fromEntries(Object.entries(minors).flatMap(([name, minor]) => (minor ? [[name, minor / 100]] : [])));
}

/** Everything that a record counts for, without its id. */
async function figuresOf(story: RecordStory) {
  const figures = await lookAt(story, async ({ results, indicators, ties, periods }) => ({
    lines: listResults(await results.lines()).filter((line) => !line.endsWith(' 0')),
    savings: (await indicators.savings()).figure,
    participation: { ...(await indicators.participation()).figure, asOf: null },
    ties: (await ties.byOwnDays()).filter(({ parties }) => parties.length > 0),
    starts: [...(await periods.earlierStarts())],
  }));
  return JSON.parse(JSON.stringify(figures).replaceAll(/recorded_\w+/g, 'record')) as typeof figures;
}

const objects = (story: RecordStory) =>
  story.does(ObjectToRecordedAction, { enterpriseId: first, reason: 'Not ours.' }, delegateOf(first));

function withdraw(story: RecordStory): RecordStory {
  story.does(WithdrawRecordedAction, { reason: 'A mistake.' });
  expect(story.approves().refusal).toBeUndefined();
  return story;
}

function withPaidSales(story: RecordStory): RecordStory {
  if (story.owes(supplierId) > 0) story.pay(supplierId, story.owes(supplierId), { direction: 'IN' });
  return story;
}

const firstBill = (story: RecordStory) => Object.keys(story.openOn(first))[0]!;

function lowerBill(story: RecordStory, reason: string): RecordStory {
  const disputes = new Disputes(story);
  const bill = {
    enterpriseId: first,
    lineId: firstBill(story),
    action: { kind: 'recordedAction', id: story.id } as const,
  };
  disputes.decides(disputes.opens(bill, { reason }), { amount: etb(204) });
  return story;
}

it('A record of debts alone counts for no more than a withdrawn one, even if it was a purchase before', async () => {
  const debts = { isDebtOnly: true, priceAlone: undefined, paidBy: [{ enterpriseId: first, amount: etb(510) }] };
  const nothing = await figuresOf(withdraw(new RecordStory().records()));
  expect(await figuresOf(new RecordStory().records(debts))).toEqual(nothing);
  expect(await figuresOf(new RecordStory().records().corrects(debts))).toEqual(nothing);
});

describe.each(['OUTSIDE', 'BILLED'] as const)('A record with the settlement %s', (settlement) => {
  it.each([
    ['a purchase', { tax: etb(51) }, 'BULK_PURCHASE', { saved: 150, usedUp: 561 }],
    ['an estimated purchase', soft, 'BULK_PURCHASE', { softSaved: 150, usedUp: 510 }],
    ['a sale', sale, 'JOINT_SALE', { saved: 150, usedUp: -450 }],
    ['an estimated sale', { ...sale, ...soft }, 'JOINT_SALE', { softSaved: 150, usedUp: -450 }],
    ['a fair', fair, 'CAMPAIGN', { saved: 150, subsidy: 120, usedUp: 510 }],
    ['an estimated fair', { ...fair, ...soft }, 'CAMPAIGN', { softSaved: 150, usedUp: 510 }],
    ['a machine without a rate', { ...soft, kind: 'MACHINE', priceAlone: undefined }, 'SHARED_ASSET', { usedUp: 510 }],
  ] as const)('counts %s on its own day', async (_title, changes, kind, amounts) => {
    const story = withPaidSales(new RecordStory().records({ ...changes, settlement }));
    expect(await amountsOf(story)).toEqual(amounts);
    const lines = await linesOf(story);
    expect(addUpResults(lines, 'ETB').participants.k).toBe(3);
    for (const { action, at } of lines) expect([kindOfAction(action), at]).toEqual([kind, story.flour.happenedAt]);
  });

  it('counts the same whoever paid, also a member without a row', async () => {
    const paidBy = [1, 4].map((number) => ({ enterpriseId: memberId(number), amount: etb(255) }));
    const paid = new RecordStory({ members: 4 }).records({ settlement, paidBy });
    const withoutAccounts = async (story: RecordStory) => ({
      ...(await figuresOf(story)),
      lines: await amountsOf(story),
    });
    expect(await withoutAccounts(paid)).toEqual(
      await withoutAccounts(new RecordStory({ members: 4 }).records({ settlement })),
    );
  });

  it('counts after a correction as if it had been right at once', async () => {
    const story = new RecordStory();
    const right = { settlement, rows: story.flour.rows.slice(1) };
    const happenedAt = daysBefore(story.world.now, 400);
    story.records({ ...soft, happenedAt, settlement: settlement === 'BILLED' ? 'OUTSIDE' : 'BILLED' });
    expect(await figuresOf(story.corrects(right))).toEqual(await figuresOf(new RecordStory().records(right)));
  });

  it('leaves nothing after its withdrawal, except in answers about the past', async () => {
    const story = new RecordStory().records({ ...fair, settlement });
    const asOf = story.world.now;
    story.world.now = daysAfter(asOf, 1);
    expect(await figuresOf(withdraw(story))).toEqual(await figuresOf(new RecordStory()));
    await lookAt(story, async ({ indicators, results }) => {
      expect((await indicators.participation({}, asOf)).figure).toMatchObject({ actions: 1, funnel: { invited: 0 } });
      expect(addUpResults(await results.lines({}, { asOf }), 'ETB').saved).toEqual(etb(150));
    });
  });

  it('leaves out a member while it objects', async () => {
    const story = new RecordStory().records({ settlement });
    const before = await figuresOf(story);
    objects(story);
    expect(await amountsOf(story)).toEqual({ saved: 75, usedUp: settlement === 'BILLED' ? 510 : 255 });
    expect(await figuresOf(story)).toMatchObject({
      savings: [{ realised: { n: 2, saving: etb(75) } }],
      participation: { members: [{ tookPart: 1 }, { tookPart: 1 }] },
      ties: [{ parties: [memberId(2), memberId(3)] }],
    });
    story.does(ConfirmRecordedAction, { enterpriseId: first }, delegateOf(first));
    expect(await figuresOf(story)).toEqual(before);
  });
});

describe('The bill of a record', () => {
  it.each([
    [{}, { saved: -180, usedUp: 510 }],
    [fair, { saved: -180, subsidy: 60, usedUp: 510 }],
  ])('stands for lost goods once it is written off', async (changes, amounts) => {
    const story = new RecordStory().records({ ...billed, ...changes });
    story.world.now = daysAfter(story.world.now, 200);
    story.writeOff(first, firstBill(story));
    expect(await amountsOf(story)).toEqual(amounts);
    expect(await amountsOf(withdraw(story))).toEqual({});
  });

  it.each([
    ['NOT_AS_AGREED', 150],
    ['NOT_OURS', 84],
  ])('that is lowered for the reason %s leaves a saving of %d', async (reason, saved) => {
    const lowered = () => lowerBill(new RecordStory().records(billed), reason);
    expect(await amountsOf(lowered())).toEqual({ saved, usedUp: 510 });
    expect(await amountsOf(withdraw(lowered()))).toEqual({});
    expect(await amountsOf(lowered().corrects({}))).toEqual({ saved: 150, usedUp: 510 });
  });
});

it('A recorded fair’s grant that is written off is no further cost', async () => {
  const story = new RecordStory().records({ ...billed, ...fair });
  const { party, itemId } = story.record.current!.postings.find((posting) => posting.party.kind === 'BOOK')!;
  story.confirm(story.world.ask(WriteOff, { party, itemId, reason: 'It never came.', beforeDue: true }, treasurer));
  expect(await amountsOf(story)).toMatchObject({ saved: 150, usedUp: 510 });
  expect(addUpResults(await lookAt(story, ({ results }) => results.lines({}, { version: 5 })), 'ETB').saved).toEqual(
    etb(30),
  );
  expect(await amountsOf(withdraw(story))).toEqual({});
});

it('A machine’s rows count on their days, and the saving on the last of them', async () => {
  const story = new RecordStory();
  const days = [1, 3].map((count) => daysAfter(story.flour.happenedAt, count));
  story.records({ kind: 'MACHINE', rows: days.map((usedAt) => ({ enterpriseId: first, quantity: '300', usedAt })) });
  const lines = await linesOf(story);
  const rowOn = (day: string) =>
    addUpResults(
      lines.filter(({ at }) => at === day),
      'ETB',
    );
  expect(days.map(rowOn)).toMatchObject([
    { participants: { k: 1 }, saved: etb(0) },
    { participants: { k: 1 }, saved: etb(150) },
  ]);
});

const twoRows = (...cells: object[]) => ({
  rows: cells.map((row, index) => ({ enterpriseId: memberId(index + 1), ...row })),
});

it.each([
  ['free goods', { amount: etb(0), costs: etb(0) }, 660],
  ['a grant for everything', { ...fair, grant: etb(480), costs: undefined }, 180],
  ['a member without a stand', { ...fair, ...twoRows({ quantity: '0', amount: etb(60) }, { quantity: '600' }) }, 150],
  ['tiny quantities', twoRows({ quantity: '0.000001' }, { quantity: '0.000002' }), -510],
  [
    'a seller whose costs exceed its proceeds',
    { ...sale, ...twoRows({ quantity: '300', amount: etb(1) }, { quantity: '300' }) },
    150,
  ],
  [
    'a seller whose costs equal its proceeds',
    { ...sale, ...twoRows({ quantity: '300', amount: etb(15) }, { quantity: '300' }) },
    150,
  ],
])('A record with %s has the same saving as entered and in the results', async (_title, changes, saved) => {
  const story = new RecordStory().records(changes).records({ ...changes, ...billed, title: 'Billed flour' });
  await lookAt(withPaidSales(story), async ({ recordedActions, results }) => {
    const { entries } = await recordedActions.records({ first: 2 });
    expect(entries.map((record) => record.saved)).toEqual([etb(saved), etb(saved)]);
    expect(addUpResults(await results.lines(), 'ETB').saved).toEqual(etb(2 * saved));
  });
});

it('A withdrawn record that is entered again is found while it waits for a further approval', async () => {
  const story = withdraw(new RecordStory().records(sale)).owns(coordinator, 1).owns(treasurer, 2).records(sale);
  expect(await lookAt(story, ({ recordedActions }) => recordedActions.partlyApprovedIds())).toEqual([story.id]);
});

describe('A share of 255 whose member was wrongly named as a payer', () => {
  const paidBy = (byFirst: number) =>
    [byFirst, 510 - byFirst].flatMap((amount, index) =>
      amount > 0 ? { enterpriseId: memberId(index + 1), amount: etb(amount) } : [],
    );
  const corrected = (wrong: number, right: number) =>
    new RecordStory().records({ ...billed, paidBy: paidBy(wrong) }).corrects({ ...billed, paidBy: paidBy(right) });

  async function readOwed(story: RecordStory, version?: number) {
    const lines = await lookAt(story, ({ results }) => results.lines({ enterprise: first }, { version }));
    const { unpaid, writtenOff } = addUpResults(lines, 'ETB').account!;
    return [unpaid.minor / 100, writtenOff.minor / 100];
  }

  it.each([
    [50, 0, 255],
    [50, 20, 235],
    [255, 0, 255],
    [400, 20, 235],
  ])('is unpaid as if %d had been %d at once', async (wrong, right, unpaid) => {
    expect(await readOwed(corrected(wrong, right))).toEqual([unpaid, 0]);
  });

  it('is paid or written off with the bill that takes the outlay back', async () => {
    const story = corrected(50, 0);
    const obligationId = Object.keys(story.openOn(first)).find((id) => story.openOn(first)[id] === 50_00)!;
    story.pay(first, 20_00, { obligationId });
    expect(await readOwed(story)).toEqual([235, 0]);
    story.world.now = daysAfter(story.world.now, 100);
    story.writeOff(first, obligationId);
    expect(await readOwed(story)).toEqual([205, 30]);
  });

  it('leaves out a refund that has to be paid back', async () => {
    const story = new RecordStory().saves(1000_00).records({ ...billed, paidBy: paidBy(400) });
    story.pay(first, 145_00, { direction: 'OUT' });
    story.corrects({ ...billed, paidBy: paidBy(0) });
    expect([story.owes(first), await readOwed(story)]).toEqual([400_00, [255, 0]]);
  });

  it('lacks the wrong outlay in version 6 of the results', async () => {
    expect(await readOwed(corrected(50, 0), 6)).toEqual([205, 0]);
  });
});
