import * as fc from 'fast-check';
import { hash, Map as PlainMap } from 'immutable';
import { allValues, valuesBy, withPacked, type PackableMap } from './packed-map';

interface Value {
  readonly key: string;
  readonly group: string;
}

// The first two have the same hash. The last is half of a character.
const texts = ['Aa', 'BB', '', '__proto__', 'ቡና "\n', '\ud83d'];
const text = fc.constantFrom(...texts);
const byGroup = ({ group }: Value): string => group;
const sorted = (values: Iterable<Value>): string[] => [...values].map((value) => JSON.stringify(value)).sort();

it('A PackedMap gives the same lookups as a plain Map, whichever entries are packed and set again', async () => {
  expect(hash('Aa')).toBe(hash('BB'));
  const change = fc.oneof(fc.record({ key: text, group: text }), fc.array(text));
  const property = fc.property(fc.array(change, { maxLength: 30, size: 'max' }), (changes) => {
    const plain = new Map<string, Value>();
    let map: PackableMap<Value> = PlainMap<string, Value>();
    for (const one of changes) {
      map = 'key' in one ? map.set(one.key, one) : withPacked<Value>(map, one, [byGroup]);
      if ('key' in one) plain.set(one.key, one);
    }
    expect([map.size, sorted(allValues(map))]).toEqual([plain.size, sorted(plain.values())]);
    for (const one of texts) {
      const ofGroup = [...plain.values()].filter(({ group }) => group === one);
      expect([map.has(one), map.get(one)]).toEqual([plain.has(one), plain.get(one)]);
      expect(sorted(valuesBy(map, byGroup, one))).toEqual(sorted(ofGroup));
    }
  });
  await fc.assert(property, { numRuns: 200 });
});
