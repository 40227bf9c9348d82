import { createSecretKey } from 'node:crypto';
import type { EventId, JsonValue, StreamId } from '@jointly/kernel';
import { BrokenSeal, fieldKey, openField, sealValue } from '..';

const secret = createSecretKey(Buffer.alloc(32, 1));
const place = { stream: 'person-reop.person_3' as StreamId, eventId: 'event-1' as EventId };
const sealing = { secret, path: '/name', schemaVersion: 1, place };
const seal = (value: JsonValue, path = '/name') => sealValue(value, { ...sealing, path });

describe('an encrypted personal value', () => {
  it('has the same length for a short and a long name', () => {
    expect(seal('Ali').ciphertext.length).toBe(seal('Almaz Bekele Tessema').ciphertext.length);
  });

  it.each([60, 61, 62, 63])('is decrypted correctly at the boundary of a padding block (%i characters)', (length) => {
    const value = 'x'.repeat(length);
    const field = seal(value);
    expect(openField(field, fieldKey(field, secret, place), place)).toBe(value);
  });

  it('opens with its own field key, which opens no other field of the same person', () => {
    const name = seal('Almaz');
    const phone = seal('+251 911 000000', '/phone');
    const key = fieldKey(name, secret, place);
    expect(openField(name, key, place)).toBe('Almaz');
    expect(() => openField(phone, key, place)).toThrow(BrokenSeal);
    expect(() => openField({ ...phone, fieldKeyId: name.fieldKeyId }, key, place)).toThrow(BrokenSeal);
  });
});
