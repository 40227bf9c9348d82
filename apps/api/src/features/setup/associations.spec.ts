import { idFromName } from './associations';

it.each([
  ['Right Edible Oil Producers plc', 'right_edible_oil'],
  ['Coopérative de Thiès', 'cooperative_thies'],
  ['1975 Señoras', 'senoras'],
  ['Genossenschaftsverband', 'genossenschaftsverba'],
  ['የዘይት አምራቾች', 'association'],
  ['Health', 'health_1'],
])('The association "%s" gets the id %s', (name, id) => {
  expect(idFromName(name, (word) => word === 'health')).toBe(id);
});

it('A suffix shortens the rest of an id', () => {
  expect(idFromName('Right Edible Oil Producers plc', () => false, '_3fa9c2')).toBe('right_edible_3fa9c2');
});
