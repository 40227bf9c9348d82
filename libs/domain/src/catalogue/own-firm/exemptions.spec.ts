import { allAggregates } from '../catalogue';
import { exemptCategories } from './exemptions';
import { billingCommands } from './trial';

it('Every aggregate has the own-firm rule, or one reason why not', () => {
  const withoutRule = allAggregates.filter(({ commands }) => !commands.some(({ type }) => billingCommands.has(type)));
  expect(withoutRule.map(({ category }) => category).sort()).toEqual(exemptCategories.toSorted());
});
