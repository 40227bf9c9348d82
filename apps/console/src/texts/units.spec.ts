import { formatterFor } from './formatter.fixture';

const formatIn = (language: string) => formatterFor(language, 'UTC', '2026-03-01T08:00:00Z');

it.each([
  ['en', '120', 'bag', '120 bags'],
  ['en', '1', 'bags', '1 bag'],
  ['en', '2', 'kg', '2 kg'],
  ['en', '10', '500g', '10 × 500 g'],
  ['en', '2', '25 kg bag', '2 × 25 kg bag'],
  ['fr', '1.5', '0,75L', '1,5 × 0,75 L'],
  ['es', '3', '½ kg', '3 × ½ kg'],
  ['fr', '3', 'sac', '3 sacs'],
  ['fr', '3', 'box', '3 boxes'],
  ['es', '2', 'quintal', '2 quintales'],
])('In %s, a quantity of %s in the unit "%s" is written "%s"', (language, value, unit, text) => {
  expect(formatIn(language).quantity({ value, unit })).toBe(text);
});

it.each([
  ['en', '50%', '0.5'],
  ['en', '50', '0.5'],
  ['en', '0.5%', '0.005'],
  ['fr', '12,5\u202f%', '0.125'],
  ['es', '% 7', '0.07'],
])('In %s, a percentage typed as "%s" is the share %s', (language, typed, share) => {
  expect(formatIn(language).read(typed, { isPercent: true })).toBe(share);
});
