import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { leafBody, type StoredEvent } from '@jointly/kernel';
import { hashHidden, hashLeaf, leafParts } from '.';

// The published vectors themselves are checked in test/docs/log-format.spec.ts.
const vectors = readFileSync(join(__dirname, '../../../docs/log-format-vectors.json'), 'utf8');
const first = (JSON.parse(vectors) as { leaves: { event: StoredEvent }[] }).leaves[0]!.event;
const leafOf = (event: StoredEvent) => hashLeaf(leafBody(event)).toString('hex');

describe('The Merkle leaf of an event', () => {
  test('is split into a public header and the rest, whatever the event’s data contains', () => {
    const tricky = { ...first, data: { data: [{ a: 1 }, { data: '},{"data":' }] } };
    const [place, rest] = leafParts(leafBody(tricky)).map((part) => JSON.parse(part) as object);
    const { association, stream, revision, recordedAt, ...others } = tricky;
    expect(place).toEqual({ v: 1, association, stream, revision, recordedAt });
    expect(rest).toEqual(others);
  });

  test('can be computed from the header and the hash of the rest', () => {
    const [place, rest] = leafParts(leafBody(first));
    const hash = createHash('sha256').update(rest).digest();
    expect(hashHidden(place, hash).toString('hex')).toBe(leafOf(first));
  });

  test('does not depend on where a store keeps the event, nor on the order of keys', () => {
    const reversed = Object.fromEntries(Object.entries(first).reverse()) as unknown as StoredEvent;
    const moved = { ...reversed, sequence: 12, position: '99', created: '2030-01-01T00:00:00.000Z' };
    expect(leafOf(moved)).toBe(leafOf(first));
  });

  test.each<[keyof StoredEvent, unknown]>([
    ['association', 'samara'],
    ['stream', 'bulkPurchase-reop.bp_2'],
    ['revision', 1],
    ['eventId', '00000000-0000-5000-8000-000000000000'],
    ['type', 'DemandRevised'],
    ['schemaVersion', 2],
    ['occurredAt', '2025-03-01T08:00:00.001Z'],
    ['recordedAt', '2025-03-01T08:00:01.251Z'],
    ['data', { ...first.data, enterpriseId: 'ent_2' }],
    ['metadata', { ...first.metadata, salt: 'AQECAwQFBgcICQoLDA0ODw' }],
  ])('changes with the %s', (field, value) => {
    expect(leafOf({ ...first, [field]: value })).not.toBe(leafOf(first));
  });
});
