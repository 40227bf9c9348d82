import { generateKeyPairSync, randomBytes } from 'node:crypto';
import type { AssociationId, Instant } from '@jointly/kernel';
import { requireErasureRecord, signErasureRecord, toFounding, UnusableErasureRecord } from './erasure-record';

const { privateKey, publicKey } = generateKeyPairSync('ed25519');
const erasedAt = '2026-04-06T08:00:00.000Z' as Instant;
const found = (id: string) => ({ association: id as AssociationId, founding: toFounding(randomBytes(32)) });
const reop = found('reop');
const record = signErasureRecord({ ...reop, erasedAt }, privateKey);
const ofNamesake = signErasureRecord({ ...found('reop'), erasedAt }, privateKey);
const ofNeighbour = signErasureRecord({ ...found('reop_2'), erasedAt }, privateKey);
const read = (text: string) => requireErasureRecord(text, reop, publicKey);

describe('An erasure record', () => {
  it.each([
    ['with a byte-order mark and CRLF', `\uFEFF${record}\r\n`],
    ['in quotes', `"${record}"`],
    ['in curly quotes and a sentence', `Here it is: “${record}”. Keep it well`],
    ['broken into quoted lines', record.replace(/.{1,9}/g, '> > $&\r\n')],
    ['with the soft breaks of a raw mail', record.replace(/.{60}/g, '$&=\r\n')],
    ['with invisible marks', record.replace(/.{30}/g, '$&\u200b\u00ad\u00a0')],
    ['among other records', [ofNeighbour, ofNamesake, record.slice(0, -5), record, ofNeighbour].join('\n')],
  ])('is read %s', (_, text) => {
    expect(read(text)).toEqual({ ...reop, erasedAt, signature: record.slice(-86) });
  });

  it('is refused if any character is changed or missing, or if it is cut anywhere', () => {
    for (let index = 0; index < record.length; index++) {
      const before = record.slice(0, index);
      const after = record.slice(index + 1);
      const otherCharacter = String.fromCharCode(record.charCodeAt(index) + 1);
      for (const text of [before, before + after, before + otherCharacter + after])
        expect(() => read(text)).toThrow(UnusableErasureRecord);
    }
  });

  const ofStranger = signErasureRecord({ ...reop, erasedAt }, generateKeyPairSync('ed25519').privateKey);

  it.each([
    ['is empty', '', 'no erasure record'],
    ['is cut', record.slice(0, 100), 'changed or cut'],
    ['has another time', record.replace('2026', '2025'), 'changed or cut'],
    ['is of another installation', ofStranger, 'another installation signed it'],
    ['is of another association', ofNeighbour, 'the erasure of reop_2, and not of reop'],
    ['is of another association with the same id', ofNamesake, 'another association that had the id reop'],
  ])('is refused with the reason if it %s', (_, text, reason) => {
    expect(() => read(text)).toThrow(reason);
  });
});
