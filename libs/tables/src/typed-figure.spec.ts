import * as fc from 'fast-check';
import type { Language } from './figure';
import { typedFigure, type TypedFigure } from './typed-figure';

/** In which language, of what, with how many decimals: what was typed, and what it is. */
const read = (language: Language, of: string, decimals: number, text: string): TypedFigure =>
  typedFigure(text, { language, decimals, of: /^[A-Z]{3}$/.test(of) ? { currency: of } : { unit: of } });

describe('typedFigure: a typed number', () => {
  it.each([
    ['en', 'bags', 0, '3.400', '3400'],
    ['en', 'l', 3, '3,400', '3400'],
    ['en', 'l', 3, '3.400', '3.4'],
    ['en', 'NGN', 2, '₦3,400.75', '3400.75'],
    ['en', 'INR', 2, 'Rs. 12,34,567', '1234567'],
    ['en', 'CHF', 2, '3’400.—', '3400'],
    ['en', 'KES', 2, 'Ksh 3,400/=', '3400'],
    ['en', 'KES', 2, '450/-', '450'],
    ['fr', 'XAF', 0, '74.500 FCFA', '74500'],
    ['fr', 'XAF', 0, '74 500,00', '74500'],
    ['fr', 'EUR', 2, '3.400 euros', '3400'],
    ['fr', 'kilos', 3, '3,400 kg', '3.4'],
    ['es', 'COP', 2, '$ 74.500', '74500'],
    ['es', 'l', 3, ',5 litros', '0.5'],
    ['am-ET', 'ETB', 2, '3,400', '3400'],
    ['tr', 'TRY', 2, '3.400', '3400'],
    [undefined, 'kg', 3, '007', '7'],
  ] as const)('is parsed if it is unambiguous: %s, %s with %d decimals, %j', (language, of, decimals, text, value) => {
    expect(read(language, of, decimals, text)).toEqual({ value });
  });

  it.each([
    ['en', 'GHS', 2, '3.400', ['3400', '3.4']],
    ['am-ET', 'ETB', 2, '3.400', ['3400', '3.4']],
    ['es-419', 'MXN', 2, '3.400', ['3400', '3.4']],
    ['es-419', 'MXN', 2, '3,400', ['3400', '3.4']],
    ['qaa', 'ETB', 2, '3,400', ['3400', '3.4']],
    ['fr', 'TND', 3, '74.500', ['74500', '74.5']],
    ['es', 'kg', 3, '3,400', ['3400', '3.4']],
  ] as const)(
    'gives both readings if it is ambiguous: %s, %s with %d decimals, %j',
    (language, of, decimals, text, either) => {
      expect(read(language, of, decimals, text)).toEqual({ either });
    },
  );

  it.each([
    ['GHS', 2, '5 dollars', { wrong: 'NOT_A_FIGURE' }],
    ['kg', 3, '3 t', { wrong: 'NOT_A_FIGURE' }],
    ['kg', 3, '~300', { wrong: 'NOT_A_FIGURE' }],
    ['kg', 3, '30 / 40', { wrong: 'NOT_A_FIGURE' }],
    ['kg', 3, '3.40.0', { wrong: 'NOT_A_FIGURE' }],
    ['kg', 3, '', { wrong: 'NOT_A_FIGURE' }],
    ['kg', 3, '−7', { wrong: 'NEGATIVE' }],
    ['piece', 0, '7,5', { mostDecimals: 0 }],
  ])('is refused if it does not fit the field: %s with %d decimals, %j', (of, decimals, text, refusal) => {
    expect(read('en', of, decimals, text)).toEqual(refusal);
  });

  it('is never misread, whichever group and decimal marks it uses', async () => {
    const marks = fc.constantFrom(...(['.,', ',.', ' ,', ' .', "'.", '\u202f,'] as const));
    const language = fc.constantFrom<Language>('en', 'fr', 'es', undefined);
    const figure = fc.tuple(fc.integer({ min: 0, max: 1e9 }), fc.integer({ min: 0, max: 99 }));
    await fc.assert(
      fc.property(
        figure,
        marks,
        language,
        fc.constantFrom(0, 2, 3),
        ([whole, cents], [group, mark], tongue, decimals) => {
          const fraction = cents === 0 ? '' : `${mark}${`${cents}`.padStart(2, '0')}`;
          const typed = `${`${whole}`.replace(/\B(?=(\d{3})+$)/g, group!)}${fraction}`;
          const found = read(tongue, 'kg', decimals, typed);
          if ('value' in found) expect(Number(found.value)).toBe(Number(`${whole}.${`${cents}`.padStart(2, '0')}`));
          else if ('either' in found) expect(found.either.map(Number)).toContain(whole);
          else expect(found).toEqual({ mostDecimals: 0 });
        },
      ),
      { seed: 28, numRuns: 2_000 },
    );
  });
});

it('typedFigure reads "3.600" bags as 3600 and "1,508.000 JD" as 1508, and asks about "2.000" kg', () => {
  expect(typedFigure('3.600', { of: { unit: 'bag' }, language: 'en' })).toEqual({ value: '3600' });
  expect(typedFigure('2.000', { of: { unit: 'kg' }, language: 'en' })).toEqual({ either: ['2000', '2'] });
  expect(typedFigure('1,508.000 JD', { of: { currency: 'JOD' }, decimals: 3, language: 'en' })).toEqual({
    value: '1508',
  });
});
