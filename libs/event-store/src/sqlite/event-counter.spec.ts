import { openDatabase } from '@jointly/sqlite';
import { EventCounter } from './event-counter';

/** A copy with events at these positions. Every third one belongs to another association. */
function counterOf(positions: readonly number[]): EventCounter {
  const db = openDatabase(':memory:').exec(`
    CREATE TABLE events (position, association, sequence);
    CREATE VIEW associations AS SELECT association, count(*) AS size FROM events GROUP BY association`);
  const insert = db.prepare(
    'INSERT INTO events SELECT @position, @association, count(*) + 1 FROM events WHERE association = @association',
  );
  positions.forEach((position, index) => insert.run({ position, association: index % 3 ? 'reop' : 'samara' }));
  return new EventCounter(db);
}

describe('The events between two positions of the log', () => {
  const positions = [3, 4, 9, 15, 16, 22, 23, 24, 31, 40];

  it('are counted exactly, even if the positions have gaps', () => {
    const counter = counterOf(positions);
    for (let after = 0; after <= 40; after++)
      for (let upTo = 0; upTo <= 40; upTo++)
        expect(counter.between(BigInt(after), BigInt(upTo))).toBe(
          positions.filter((at) => at > after && at <= upTo).length,
        );
  });

  it('are estimated, never as zero, if the local copy of the log has not reached those positions', () => {
    const counter = counterOf(positions);
    expect([counter.between(24n, 60n), counter.between(40n, 41n), counter.between(52n, 60n)]).toEqual([7, 1, 2]);
    expect(counterOf([]).between(0n, 15_000n)).toBe(10);
  });
});
