import { chunk, range } from 'es-toolkit';
import { PurchaseStory, testAssociation } from '@jointly/domain/testing';
import { associationId } from '@jointly/kernel';
import { ProjectionInMemory } from '@jointly/projections';
import { Reader } from '../reader';
import { history } from './projection';
import { HistoryQueries } from './queries';

const sequences = range(1, 600);
const divisors = [1, 2, 3, 4, 199, 200];
const multiplesOf = (divisor: number) => sequences.filter((sequence) => sequence % divisor === 0);
const sample = new PurchaseStory().open().events.at(-1)!;

/** Two associations take turns. In each, an event is about "thing_3" if its number is a multiple of 3. */
const events = sequences.flatMap((sequence) =>
  [testAssociation, associationId('neighbour')].map((association) => {
    const thingIds = divisors.filter((divisor) => sequence % divisor === 0).map((divisor) => `thing_${divisor}`);
    const data = { thingIds, lines: [{ thingId: 'thing_1' }] };
    const event = { ...sample, type: 'EnterpriseInvited', association, data, sequence, position: 0n };
    return { category: 'bulkPurchase', event };
  }),
);

describe.each([1, 77, 2_000])('A history that is folded in batches of %i', (batchSize) => {
  const folded = new ProjectionInMemory(history);
  for (const batch of chunk(events, batchSize)) folded.fold(batch);
  const reader = new Reader(history, folded.read(), testAssociation);
  const queries = new HistoryQueries(reader);

  it('has three rows for 599 events about one thing', async () => {
    expect(await reader.count('subjects', { id: 'thing_1' })).toBe(3);
  });

  it.each(divisors)('lists the events about thing %i from any cursor, in both directions', async (divisor) => {
    const id = `thing_${divisor}`;
    const all = multiplesOf(divisor);
    const read = async (after: number, backward: boolean) =>
      (await queries.about(id, { first: 30, after, backward })).entries.map(({ since }) => since);
    for (const after of [0, 198, 199, 200, 201, 400, 599]) {
      const earlier = all.filter((sequence) => sequence < after).reverse();
      expect(await read(after, true)).toEqual(earlier.slice(0, 30));
      expect(await read(after, false)).toEqual(all.filter((sequence) => sequence > after).slice(0, 30));
    }
    expect(await queries.lastAbout(id)).toBe(all.at(-1));
    expect(await queries.events.count({ about: id })).toBe(all.length);
  });

  it('finds the events that two things share', async () => {
    expect(await queries.eventsAboutBoth('thing_2', 'thing_3')).toEqual(multiplesOf(6));
    expect(await queries.subjectsWith(['thing_2', 'nothing'], 'thing_3')).toEqual(['thing_2']);
    expect(await queries.subjectsWith(['thing_2', 'thing_199'], 'thing_200')).toEqual(['thing_2']);
    expect(await queries.hasEventAbout(['thing_199', 'thing_200'])).toBe(false);
    expect(await queries.hasEventAbout(['thing_2', 'thing_3'], 'thing_4')).toBe(true);
    expect(await queries.hasEventAbout(['thing_4', 'thing_3'], 'thing_2')).toBe(false);
  });
});
