import { etb, exporter, memberId, price, RecordStory } from '@jointly/domain/testing';
import { buildFormulaNote } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { daysAfter, sumMinor } from '@jointly/kernel';
import { mapAsync } from 'es-toolkit';
import { readRecordedSavings } from '../../apps/api/src/features/programme/recorded-savings';
import { withFigures } from '../laws/simulation/figures';

it('A recorded sale that 0.6 counted while it was unpaid counts only once over all quarters', async () => {
  const rows = [1, 2].map((number) => ({ enterpriseId: memberId(number), quantity: '500' }));
  const sale = { amount: etb(1200), costs: undefined, priceAlone: price('1'), rows };
  const story = new RecordStory().records({ kind: 'SALE', settlement: 'BILLED', ...sale });
  const { world } = story;
  const { now: start, log } = world;
  const { length } = log;
  world.now = daysAfter(start, 100);
  story.saves(100);
  world.now = daysAfter(start, 200);
  story.pay(exporter, 120_000, { direction: 'IN' });
  for (const { metadata } of log.slice(length)) Object.assign(metadata, { lookups: buildFormulaNote(6) });

  const quarters = [-1, 89, 179].map((day) => ({ from: daysAfter(start, day), until: daysAfter(start, day + 90) }));
  const clock = { now: () => daysAfter(start, 300) };
  const cache = { answer: (_model: string, _question: string, read: () => unknown) => read() };
  const directory = { association: () => Promise.resolve({ currency: 'ETB' }) };
  const saved = await withFigures(world, ({ results }) =>
    mapAsync(quarters, (quarter) =>
      readRecordedSavings(quarter, { results, directory, clock, cache } as unknown as ReadModels),
    ),
  );
  expect(saved.map(sumMinor)).toEqual([20_000, -20_000, 20_000]);
});
