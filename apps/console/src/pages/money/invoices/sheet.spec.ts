import { visitBy } from '../../../shown-pages.fixture';
import { describeLine, inMinutesIfUneven } from './sheet';

it.each([
  ['1.116667', 'h', '1 h 7 min'],
  ['-0.333333', 'h', '−20 min'],
  ['1.5', 'h', { value: '1.5', unit: 'h' }],
  ['1.123456', 'h', { value: '1.123456', unit: 'h' }],
  ['1.116667', 'kg', { value: '1.116667', unit: 'kg' }],
])('An invoice prints the quantity %s %s as %j', (value, unit, printed) => {
  expect(inMinutesIfUneven(value, unit)).toEqual(printed);
});

it.each([
  ['2026-03-02 08:00–11:07', '93.50', null, /^Use on (2 March|March 2,) 2026, 8:00.* – 11:07/],
  ['2026-03-02 22:00–2026-03-03 02:00', '120.00', null, /– (3 March|March 3).*2:00/],
  ['2026-03-02 08:00–11:07', '-12.00', null, /^Correction of the use on/],
  ['2026-03-02 08:00–11:07', '12.00', true, /^Correction of the use on/],
  ['2026-13-45 08:00–11:07', '12.00', null, /^2026-13-45 08:00–11:07$/],
  ['Pallets', '-12.00', null, /^Pallets$/],
])(
  'An invoice describes a line for the use at %s, with the amount %s, in words and readable dates',
  (name, amount, isCorrection, words) => {
    const line = { kind: 'OTHER' as const, name, isCorrection, amount: { amount, currency: 'EUR' } };
    expect(
      describeLine(
        visitBy([], () => ({})),
        line,
      ),
    ).toMatch(words);
  },
);
