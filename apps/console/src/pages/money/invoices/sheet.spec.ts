import { inMinutesIfUneven } from './sheet';

it.each([
  ['1.116667', 'h', '1 h 7 min'],
  ['-0.333333', 'h', '−20 min'],
  ['1.5', 'h', { value: '1.5', unit: 'h' }],
  ['1.123456', 'h', { value: '1.123456', unit: 'h' }],
  ['1.116667', 'kg', { value: '1.116667', unit: 'kg' }],
])('An invoice prints %s %s as %j', (value, unit, printed) => {
  expect(inMinutesIfUneven(value, unit)).toEqual(printed);
});
