import { instant } from '@jointly/kernel';
import { AnswerCache } from '@jointly/projections';
import { Reader } from '../../reader';
import { facts } from '../projection';
import { KnownRows } from './known-rows';

test('A large joint action is compared again only for new rows, another version or other knowledge', async () => {
  const counts: Record<string, number> = { resultFacts: 500, supplyNotes: 5 };
  const reader = new Reader(facts, undefined as never, 'village' as never, new AnswerCache({ position: () => 0n }));
  reader.count = async (table) => counts[table]!;
  let runs = 0;
  const compare = (version: string, knowledge = {}) =>
    new KnownRows(reader, knowledge).ofAction('round_1', version, async () => ++runs);
  expect([await compare('a'), await compare('a'), await compare('b')]).toEqual([1, 1, 2]);
  counts['resultFacts'] = 501;
  expect(await compare('b')).toBe(3);
  counts['supplyNotes'] = 6;
  expect(await compare('b')).toBe(4);
  expect(await compare('b', { end: instant('2026-01-01T00:00:00Z') })).toBe(5);
});
