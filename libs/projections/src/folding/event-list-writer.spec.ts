import { associationId } from '@jointly/kernel';
import { openDatabase } from '@jointly/sqlite';
import { eventLists } from '../event-lists';
import { tableDdl } from '../tables';
import { EventListWriter } from './event-list-writer';

it('Events that are folded again after a rollback are listed once', () => {
  const database = openDatabase(':memory:');
  database.exec(tableDdl('lists', eventLists()));
  const place = { association: associationId('reop'), sequence: 0 };
  const writer = new EventListWriter(database, 'lists', place);
  const fold = (...sequences: number[]): void => {
    for (const sequence of sequences) {
      place.sequence = sequence;
      writer.add('mill');
    }
  };
  fold(198);
  writer.flush();

  database.exec('BEGIN');
  fold(199, 200, 201);
  writer.afterRollback();
  database.exec('ROLLBACK');
  fold(199, 200, 201);
  writer.flush();

  expect(database.prepare('SELECT sequence, offsets FROM lists').all()).toEqual([
    { sequence: 0, offsets: '198,199' },
    { sequence: 200, offsets: '0,1' },
  ]);
});
