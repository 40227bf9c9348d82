import { findPaymentReferences } from '@jointly/kernel';
import { makePaymentReference } from './payment-reference';

const ids = Array.from({ length: 2_000 }, (_, index) => `charge_${index}`);

describe('A payment reference', () => {
  it('stays the same for an item in every version, since people have it on paper', () => {
    expect(makePaymentReference('item_1')).toBe('7461 6263');
  });

  it('has eight digits, and no leading zero that a spreadsheet drops', () => {
    for (const id of ids) expect(makePaymentReference(id)).toMatch(/^[4-9]\d{3} \d{4}$/);
  });

  it.each([
    (reference: string) => reference,
    (reference: string) => reference.replace(' ', ''),
    (reference: string) => `TRF 0911223344 ref:${reference.replace(' ', '-')}/18.01.2027 FROM ABAY`,
    (reference: string) => `INV${reference.replace(/\d(?=.)/g, '$& ')}`,
    (reference: string) => reference.replaceAll('0', 'o'),
  ])('is found in a text however it is spaced or typed', (spelled) => {
    for (const id of ids.slice(0, 200))
      expect(findPaymentReferences(spelled(makePaymentReference(id)))).toContain(makePaymentReference(id));
  });

  it('is not found with a wrong digit, and hardly ever with two swapped ones', () => {
    const swapped = ids.flatMap((id) => {
      const digits = makePaymentReference(id).replace(' ', '');
      for (const at of digits.split('').keys()) {
        const wrong = `${digits.slice(0, at)}${(Number(digits[at]) + 1) % 10}${digits.slice(at + 1)}`;
        expect(findPaymentReferences(wrong)).toEqual([]);
      }
      const other = digits.replace(/(.)(.)(.)$/, '$1$3$2');
      return other === digits ? [] : findPaymentReferences(other);
    });
    expect(swapped.length).toBeLessThan(ids.length / 20);
  });
});
