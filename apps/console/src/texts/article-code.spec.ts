import { nameWithCode } from './article-code';

const longName = 'Bottle of green glass with a swing top';

it.each([
  ['F1', 'Flour', 'Flour (F1)'],
  ['Bottle-7', 'Bottle', 'Bottle (Bottle-7)'],
  ['Bottle', 'Bottle', 'Bottle'],
  ['Bottle piece', 'Bottle', 'Bottle'],
  [`${longName.slice(0, 33)} 3fa9c1`, longName, longName],
])('An article with the code "%s" and the name "%s" reads as "%s"', (code, name, words) => {
  expect(nameWithCode({ code, name })).toBe(words);
});
