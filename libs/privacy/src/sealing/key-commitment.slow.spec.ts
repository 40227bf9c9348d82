import { createCipheriv, createSecretKey, randomBytes } from 'node:crypto';
import { canonicalJson, type EventId, type SealPlace, type StreamId } from '@jointly/kernel';
import { BrokenSeal, openField } from '..';
import { keyIdOf } from '../keys/key-store';

// AES-GCM lets whoever chooses two keys make one ciphertext that is authentic under both: the tag is linear in each block
// of the ciphertext, so one block that nobody reads makes the two tags the same.

const place: SealPlace = { stream: 'person-reop.person_3' as StreamId, eventId: 'event-1' as EventId };

const bigInt = (bytes: Uint8Array): bigint => BigInt(`0x${Buffer.from(bytes).toString('hex') || '0'}`);
const block = (value: bigint): Buffer => Buffer.from(value.toString(16).padStart(32, '0'), 'hex');
const xor = (a: Buffer, b: Buffer): Buffer => Buffer.from(a.map((byte, index) => byte ^ b[index]!));
const padded = (bytes: Buffer): Buffer => Buffer.concat([bytes, Buffer.alloc(-bytes.length & 15)]);

/** In GCM's field of 2^128 elements, whose bits are written the other way round. */
function times(a: bigint, b: bigint): bigint {
  let product = 0n;
  for (let bit = 127n; bit >= 0n; bit--) {
    if ((a >> bit) & 1n) product ^= b;
    b = b & 1n ? (b >> 1n) ^ (0xe1n << 120n) : b >> 1n;
  }
  return product;
}
const one = 1n << 127n;
const power = (a: bigint, exponent: bigint): bigint =>
  exponent === 0n ? one : times(power(times(a, a), exponent >> 1n), exponent & 1n ? a : one);
const inverse = (a: bigint): bigint => power(a, 2n ** 128n - 2n);

const aes = (key: Buffer, input: Buffer): Buffer => createCipheriv('aes-256-ecb', key, null).update(input);
const nonce = Buffer.alloc(12, 7);
const counter = (at: number): Buffer => Buffer.concat([nonce, Buffer.of(0, 0, 0, at)]);
const stream = (key: Buffer): Buffer => aes(key, Buffer.concat([2, 3, 4, 5].map(counter)));

/** The tag of a ciphertext under a key, by the definition. */
function tagOf(key: Buffer, additional: Buffer, ciphertext: Buffer): bigint {
  const lengths = Buffer.alloc(16);
  lengths.writeUInt32BE(additional.length * 8, 4);
  lengths.writeUInt32BE(ciphertext.length * 8, 12);
  const all = Buffer.concat([padded(additional), padded(ciphertext), lengths]);
  const h = bigInt(aes(key, Buffer.alloc(16)));
  let hash = 0n;
  for (let at = 0; at < all.length; at += 16) hash = times(hash ^ bigInt(all.subarray(at, at + 16)), h);
  return hash ^ bigInt(aes(key, counter(1)));
}

/** One ciphertext that is authentic under two keys, and opens as `first` under one and as `second` under the other. */
function ambiguous(first: string, second: string, additional: string) {
  for (;;) {
    const one = randomBytes(32);
    const beginning = xor(stream(one), Buffer.from(`${first}\x80`, 'latin1').subarray(0, 2)).subarray(0, 2);
    let other = randomBytes(32);
    while (!xor(stream(other).subarray(0, 2), beginning).equals(Buffer.from(`${second}\x80`, 'latin1')))
      other = randomBytes(32);
    const ciphertext = Buffer.concat([beginning, randomBytes(46), Buffer.alloc(16)]);
    const aad = Buffer.from(additional);
    const [h1, h2] = [one, other].map((key) => bigInt(aes(key, Buffer.alloc(16)))) as [bigint, bigint];
    const difference = tagOf(one, aad, ciphertext) ^ tagOf(other, aad, ciphertext);
    block(times(difference, inverse(times(h1, h1) ^ times(h2, h2)))).copy(ciphertext, 48);
    const garbage = [one, other].map((key) => xor(stream(key), ciphertext).subarray(2));
    if (garbage.some((bytes) => bytes.includes(0x80))) continue;
    return { keys: [one, other], bytes: Buffer.concat([ciphertext, block(tagOf(one, aad, ciphertext))]) };
  }
}

it('a ciphertext that is valid under two keys opens only with the key that it names', () => {
  const own = { v: 1, keyId: 'key', path: '/name', schemaVersion: 1 } as const;
  const idOf = (key: Buffer): string => keyIdOf(createSecretKey(key));
  const { keys, bytes } = ambiguous('1', '9', canonicalJson({ ...own, ...place }));
  const sealed = { nonce: nonce.toString('base64url'), ciphertext: bytes.toString('base64url') };
  const field = { ...own, fieldKeyId: idOf(keys[0]!), ...sealed };
  const [honest, other] = keys.map((key) => () => openField(field, createSecretKey(key), place));
  expect(honest!()).toBe(1);
  expect(other).toThrow(BrokenSeal);
});
