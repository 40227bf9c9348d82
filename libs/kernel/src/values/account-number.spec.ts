import { readIban } from './account-number';

describe('An IBAN', () => {
  it.each(['NO9386011117947', 'DE89370400440532013000', 'MT84MALT011000012345MTLCAST001S'])(
    'has the length of its country, as %s has',
    (iban) => expect(readIban(iban)).toBe(iban),
  );

  it.each([
    ['too short', 'DE5137040044053201300'],
    ['too long', 'DE813704004405320130000'],
  ])('is refused if it is %s, although its check digits fit', (_, number) => expect(readIban(number)).toBeNull());

  it('is judged by its check digits alone if the length for its country is not known', () => {
    expect(readIban('LY83 0020 4800 0020 1001 2036 1')).toBe('LY83002048000020100120361');
    expect(readIban('LY84 0020 4800 0020 1001 2036 1')).toBeNull();
  });
});
