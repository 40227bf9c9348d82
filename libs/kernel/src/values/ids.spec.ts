import { createHmac } from 'node:crypto';
import {
  associationId,
  commandId,
  deadlineEventId,
  eventId,
  newId,
  parseStreamId,
  streamId,
  type CommandId,
  type PersonId,
} from './ids';

const reop = associationId('reop');
const person = (id: string) => id as PersonId;
const thing = 'bulkPurchase-reop.bp_1';
const hash = (text: string): Buffer => createHmac('sha256', Buffer.alloc(32, 1)).update(text).digest();
const command = commandId(hash, reop, person('per_1'), 'registerDemand', 'key-1', thing);

describe('Ids', () => {
  // Computed with Python's hmac and uuid.uuid5. A change here is a change of every log ever written.
  test('are derived from a command to fixed values, which no release may change', () => {
    expect(command).toBe('268d48dd-64cc-82d1-a522-5e0d828108c6');
    expect(eventId(command, 0)).toBe('cefd085c-20c6-56e0-a0e3-22946a73f115');
    expect(eventId(command, 1)).toBe('b4b3c355-486c-54f8-b195-3b9a7199cf81');
    expect(deadlineEventId(streamId('bulkPurchase', reop, 'bp_1'), 'demand', '2025-04-01T00:00:00.000Z')).toBe(
      '4f548e46-dc2f-513a-ad80-a2924efa44c6',
    );
    expect(newId('bp', command)).toBe('bp_c301201dea3859fbb24661a9b57df3c7');
    expect(newId('inv', command, 'line-2')).toBe('inv_28fca89b3f645e2482e64ddd926e02ab');
  });

  test.each<[string, CommandId]>([
    ['association', commandId(hash, associationId('samara'), person('per_1'), 'registerDemand', 'key-1', thing)],
    ['actor', commandId(hash, reop, person('per_2'), 'registerDemand', 'key-1', thing)],
    ['operation', commandId(hash, reop, person('per_1'), 'reviseDemand', 'key-1', thing)],
    ['key', commandId(hash, reop, person('per_1'), 'registerDemand', 'key-2', thing)],
    ['thing', commandId(hash, reop, person('per_1'), 'registerDemand', 'key-1', 'bulkPurchase-reop.bp_2')],
    ['boundary between parts', commandId(hash, reop, person('per_1'), 'registerDemandkey', '-1', thing)],
  ])('differ between two commands if the %s differs', (_, otherId) => {
    expect(otherId).not.toBe(command);
  });

  test('differ between all things that one command creates', () => {
    const made = [
      eventId(command, 0),
      eventId(command, 1),
      newId('bp', command),
      newId('bp', command, '2'),
      newId('of', command),
    ];
    expect(new Set(made.map((id) => id.replace(/^.*_/, '').replaceAll('-', ''))).size).toBe(made.length);
  });
});

describe('A stream id', () => {
  test('is built from category, association and id, and is parsed back into them', () => {
    const stream = streamId('legalIdentity', associationId('re_op2'), 'a-Z_0');
    expect(stream).toBe('legalIdentity-re_op2.a-Z_0');
    expect(parseStreamId(stream)).toEqual({ category: 'legalIdentity', association: 're_op2', id: 'a-Z_0' });
  });

  test.each(['', 'Reop', '1reop', 're-op', 're.op', 'reöp', 'r'.repeat(65), 'reop\n'])(
    'can not hold the association "%s"',
    (id) => {
      expect(() => associationId(id)).toThrow(RangeError);
    },
  );

  test.each([
    ['Bulk', 'x'],
    ['bulk-purchase', 'x'],
    ['', 'x'],
    ['bulkPurchase', ''],
    ['bulkPurchase', 'a.b'],
    ['bulkPurchase', 'a/b'],
    ['bulkPurchase', 'x'.repeat(81)],
  ])('can not be made of category "%s" and id "%s"', (category, id) => {
    expect(() => streamId(category, reop, id)).toThrow(RangeError);
  });

  test.each(['$all', 'bulkPurchase', 'bulkPurchase-reop', 'bulkPurchase-reop.', 'x-reop.a-b.c'])(
    'is refused by parseStreamId if it is "%s"',
    (name) => {
      expect(() => parseStreamId(name)).toThrow(RangeError);
    },
  );
});
