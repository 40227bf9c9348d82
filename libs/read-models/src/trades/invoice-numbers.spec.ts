import { isSameInvoiceNumber } from './invoice-numbers';

describe('Two invoice numbers', () => {
  it.each([
    ['INV-0042', 'inv 42'],
    ['INV0042', '#42'],
    ['Facture n° 42', '№ 042'],
    ['2026/0042', '2026-42'],
    ['2026/0042', '20260042'],
    ['N.M. 7', 'nm7'],
    ['ＡＢ－７', 'a.b. 7'],
  ])('are the same for "%s" and "%s"', (first, second) => expect(isSameInvoiceNumber(first, second)).toBe(true));

  it.each([
    ['42', '420'],
    ['1/23', '12/3'],
    ['A-42', 'B-42'],
    ['42', '42a'],
    ['n/a', 'N/A'],
    ['-', '-'],
  ])('differ for "%s" and "%s"', (first, second) => expect(isSameInvoiceNumber(first, second)).toBe(false));
});
