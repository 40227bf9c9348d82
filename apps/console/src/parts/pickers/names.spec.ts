import { Names } from './names';

const firms = ['L’Œuf d’Or', 'Søren Brød', 'Łukasz Piekarnia', 'Épicerie Noël', 'Mill 1', 'Mill 21'];
const names = new Names(firms.map((name) => ({ id: name, name })));

it.each([
  ['oeuf', 'L’Œuf d’Or'],
  ['soren', 'Søren Brød'],
  ['SØREN', 'Søren Brød'],
  ['lukasz', 'Łukasz Piekarnia'],
  ['noel epicerie', 'Épicerie Noël'],
  ['mill 1', 'Mill 1'],
])('A search for "%s" suggests only %s', (typed, name) => {
  expect(names.suggest(typed)).toEqual([{ id: name, name }]);
});
