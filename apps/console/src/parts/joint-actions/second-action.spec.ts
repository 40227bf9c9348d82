import { isNearlySame } from './second-action';

it.each([
  ['Spring fair', 'spring  Fair.', true],
  ['Foire d’été', 'Foire d ete', true],
  ['Sprnig fair', 'Spring fair', true],
  ['Sprin fair', 'Spring fair', true],
  ['Spring fair', 'Spring fairs', true],
  ['Week 12 flour', 'Week 13 flour', false],
  ['Spring fair', 'Autumn fair', false],
  ['Spring fair', 'Spring fair in Lima', false],
  ['Oil', 'Soil', false],
])('The joint action titles "%s" and "%s" count as nearly the same: %s', (title, otherTitle, isSame) => {
  expect([isNearlySame(title, otherTitle), isNearlySame(otherTitle, title)]).toEqual([isSame, isSame]);
});
