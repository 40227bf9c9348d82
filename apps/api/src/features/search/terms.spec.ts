import { money } from '@jointly/kernel';
import { rank, ranks, readTerms, toFindable } from './terms';

const invoice = toFindable({
  names: ['Société N’Diaye & Fils', null],
  numbers: ['2026-000017'],
  codes: ['4512 3397'],
  amounts: [money(936_000, 'ETB')],
});

const rankOf = (search: string, found = invoice, currency = 'ETB') => rank(readTerms(search, currency), found);

describe('A search', () => {
  it.each(['9360', '9,360', '9.360', '9360.00', '9 360,00', '9\u202f360', '9.360,00', "9'360", 'ETB 9,360', '٩٣٦٠'])(
    'reads %s as an amount',
    (typed) => expect(rankOf(typed)).toBe(ranks.whole),
  );

  it.each(['936', '93.60', '9360.01', '936000', 'USD 9360'])(
    'does not find an amount of 9,360 when %s is typed',
    (typed) => expect(rankOf(typed)).toBe(ranks.none),
  );

  it('reads three digits after a point or comma as decimals only in a currency with three decimals', () => {
    expect(rankOf('9,360', toFindable({ amounts: [money(936, 'ETB')] }))).toBe(ranks.none);
    expect(rankOf('9,360', toFindable({ amounts: [money(9_360, 'TND')] }), 'TND')).toBe(ranks.whole);
  });

  it.each(['SOCIETE', 'ndiay', "n'diaye", 'fils société', 'diaye 9 360,00', '0001 9,360', '0001'])(
    'matches %s as a part of a name or number',
    (typed) => expect(rankOf(typed)).toBe(ranks.part),
  );

  it.each(['17', '2026-000017', '45123397', '4512 3397'])('matches %s as a whole number or reference', (typed) =>
    expect(rankOf(typed)).toBe(ranks.whole),
  );

  it('finds nothing if one typed word does not match, or if only a part of a payment reference is typed', () => {
    expect([rankOf('diaye salt'), rankOf('4512')]).toEqual([ranks.none, ranks.none]);
  });

  it('ignores terms without letters or digits, and uses at most six terms', () => {
    expect(readTerms(' % _ \n', 'ETB')).toEqual([]);
    expect(readTerms('a b c d e f g h', 'ETB')).toHaveLength(6);
  });
});
