import { associationBook } from '@jointly/domain';
import { linesOfFacts, type LineOptions } from '@jointly/indicators';
import { instant, money, type EnterpriseId } from '@jointly/kernel';
import type { Closing } from './documents';
import { readSavedInYear, type Book, type SavingQueries } from './saved-in-year';

const birr = (minor: number) => money(minor, 'ETB');
const saving = (basis: string, day: string) => ({
  action: { kind: 'bulkPurchase' } as const,
  basis,
  class: 'HARD',
  recordedAt: instant(day),
  baselineCost: birr(600),
  jointCost: birr(400),
});

test('An annual statement closed by an earlier release still counts savings against any kind of comparison price', async () => {
  const changes = [
    saving('STANDALONE', '2026-01-01'),
    { ...saving('GATE_PRICE', '2026-05-01'), action: { kind: 'jointSale' }, class: 'SOFT', jointCost: birr(800) },
    { ...saving('LAST_PAID', '2026-05-01'), jointCost: birr(350), tax: 50 },
  ];
  const models = { periods: { savingChanges: () => Promise.resolve(changes) } } as unknown as SavingQueries;
  const years = {
    previousStartsAt: instant('2025-01-01'),
    startsAt: instant('2026-01-01'),
    endsAt: instant('2027-01-01'),
    closing: { showsResults: false } as Closing,
  };
  expect(await readSavedInYear({ id: associationBook, currency: 'ETB' } as Book, years, models)).toEqual({
    membersSaved: [{ isHard: true, amount: birr(400), previous: birr(200) }],
    borneByAssociation: null,
    uncounted: null,
    saved: null,
  });
});

test.each([
  [3, 0],
  [4, -500],
])('A statement that was closed under version %d of the formula keeps its savings', async (resultsVersion, saved) => {
  const action = { kind: 'sharedAsset', id: 'asset_1' } as const;
  const wear = { fact: 'worn', action, id: 'wear_1', minor: 500, at: instant('2026-05-01'), isGranted: false } as const;
  const lines = (_scope: object, options: LineOptions) => Promise.resolve(linesOfFacts([wear], options));
  const years = {
    previousStartsAt: instant('2025-01-01'),
    startsAt: instant('2026-01-01'),
    endsAt: instant('2027-01-01'),
    closing: { showsResults: true, resultsVersion } as Closing,
  };
  const book = { id: associationBook, currency: 'ETB' } as Book;
  const figures = await readSavedInYear(book, years, { results: { lines } } as unknown as SavingQueries);
  expect(figures.saved?.amount).toEqual(birr(saved));
});

test.each([
  [4, true],
  [5, false],
])('Under version %d of the formula, a gain that only sellers have seen is hard: %s', (version, isHard) => {
  const place = {
    action: { kind: 'jointSale', id: 'sale_1' } as const,
    enterprise: 'enterprise_1' as EnterpriseId,
    at: instant('2026-05-01'),
  };
  const baselines = [{ basis: 'GATE_PRICE', class: 'HARD', minor: 600 }] as const;
  const [line] = linesOfFacts(
    [{ fact: 'compared', ...place, bill: -800, compared: -800, baselines, isUnchecked: true }],
    { version },
  );
  expect(line?.amounts).toMatchObject(isHard ? { incomeAlone: 600, incomeTogether: 800 } : { softSaved: 200 });
});
