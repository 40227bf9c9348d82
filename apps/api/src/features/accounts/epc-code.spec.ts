import { parseMoney } from '@jointly/kernel';
import { writeEpcCode } from './epc-code';

const write = ({
  number = 'IBAN: fr14 2004 1010 0505 0001 3m02 606',
  holder = 'Coopérative',
  amount = '1234.50',
  currency = 'EUR',
}) => writeEpcCode({ number, holder }, parseMoney(amount, currency), '3412 3391');

describe('An EPC code', () => {
  it('has eleven elements, and nothing after the last', () => {
    expect(write({})).toBe('BCD\n002\n1\nSCT\n\nCoopérative\nFR1420041010050500013M02606\nEUR1234.50\n\n\n3412 3391');
  });

  it('keeps the holder to one line of 70 characters', () => {
    expect(write({ holder: `A\r\n${'é'.repeat(90)}` })!.split('\n')[5]).toBe(`A ${'é'.repeat(68)}`);
  });

  it.each([
    ['another currency', { currency: 'ETB' }],
    ['nothing to pay', { amount: '0' }],
    ['a billion', { amount: '1000000000' }],
    ['a mistyped IBAN', { number: 'DE89370400440532013001' }],
    ['an IBAN outside the EEA', { number: 'CH9300762011623852957' }],
    ['a telephone number', { number: '+251911000001' }],
    ['more than 331 bytes', { holder: '🌾'.repeat(70) }],
  ])('is left out for %s', (_, changes) => expect(write(changes)).toBeNull());
});
