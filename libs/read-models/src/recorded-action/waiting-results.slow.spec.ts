import * as fc from 'fast-check';
import { etb, memberId, price, RecordStory } from '@jointly/domain/testing';
import { addUpResults } from '@jointly/indicators';
import { money } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';

const locale = { currency: 'ETB', timeZone: 'Africa/Addis_Ababa' };
const anyMoney = (min: number, max: number) => fc.integer({ min, max }).map((minor) => money(minor, 'ETB'));
const anyRow = fc.record(
  { quantity: fc.integer({ min: 1, max: 400 }).map(String), alone: anyMoney(1, 300_00) },
  { requiredKeys: ['quantity'] },
);
const anyFigures = fc.record({
  amount: anyMoney(200_00, 700_00),
  costs: anyMoney(0, 40_00),
  tax: anyMoney(1, 40_00),
  priceAlone: fc.constantFrom(price('0.37'), price('1.93'), undefined),
  rows: fc
    .array(anyRow, { minLength: 1, maxLength: 3 })
    .map((rows) => rows.map((row, index) => ({ ...row, enterpriseId: memberId(index + 1) }))),
});

const kinds = [
  [{ kind: 'PURCHASE' }, { purchaseFee: '0.035', salesTax: '0.19' }],
  [{ kind: 'SALE' }, { commission: etb(10) }],
  [{ kind: 'CAMPAIGN', grant: etb(101) }, { isTurnover: true }],
  [{ kind: 'MACHINE' }, { isTurnover: true }],
] as const;

async function listRecords([kind, terms]: (typeof kinds)[number]) {
  const sorts = [
    kind,
    { ...kind, evidence: undefined, comparisonEvidence: undefined, isEstimate: true },
    { ...kind, ...terms, settlement: 'BILLED' as const },
    { ...kind, ...terms, settlement: 'BILLED' as const, comparisonEvidence: undefined },
  ];
  const samples = await Promise.all(sorts.map((_, seed) => fc.sample(anyFigures, { seed, numRuns: 4 })));
  return sorts
    .flatMap((sort, index) => samples[index]!.map((figures) => ({ ...sort, ...figures })))
    .map((record, index) => ({ ...record, title: `Action ${index}` }));
}

// Each kind has its own books, since a sale's invoice would be set off against the same party's unpaid purchases.
test.each(kinds)('Waiting records with %j have the figures that their approval gives them', async (...kind) => {
  const records = await listRecords(kind as (typeof kinds)[number]);
  const story = new RecordStory({ rules: { salesTax: '0.19' } });
  const ids = records.map((record) => {
    expect(story.enters(record).refusal).toBeUndefined();
    return story.id;
  });
  const waiting = await lookAt(story, async ({ recordedActions, results }) => {
    expect(await results.lines()).toEqual([]);
    return recordedActions.waiting(locale);
  });
  for (const id of ids) {
    story.id = id;
    expect(story.approves().refusal).toBeUndefined();
  }
  expect(story.enters({ ...records.at(-1), corrects: story.id, amount: etb(900) }).refusal).toBeUndefined();

  await lookAt(story, async ({ recordedActions, results }) => {
    async function readResults(action: string[]) {
      const { saved, softSaved, participants, actions } = addUpResults(await results.lines({ action }), 'ETB');
      return { saved, softSaved, memberCount: participants.k, actions };
    }
    const { byAction, ...total } = waiting.figures;
    expect(byAction).toHaveLength(ids.length);
    for (const { actionId, ...savings } of byAction) expect(await readResults([actionId])).toMatchObject(savings);
    expect(total).toEqual(await readResults(ids));
    expect((await recordedActions.waiting(locale)).records).toEqual([]);
  });
});

test('A carried debt is not among the records that will add results', async () => {
  const story = new RecordStory();
  const paidBy = [{ enterpriseId: memberId(1), amount: etb(510) }];
  expect(story.enters({ paidBy, priceAlone: undefined, isDebtOnly: true }).refusal).toBeUndefined();
  expect((await lookAt(story, ({ recordedActions }) => recordedActions.waiting(locale))).records).toHaveLength(0);
});
