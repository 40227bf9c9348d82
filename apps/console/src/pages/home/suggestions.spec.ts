import { Unavailable } from '../../api/unavailable';
import { shown, visitBy } from '../../shown-pages.fixture';

it.each([
  [false, 0],
  [true, 2],
])('Home does without suggestions while they are rebuilt (rule: %s, queries: %d)', async (membersMayStart, count) => {
  const who = { me: { roles: ['INSPECTOR'], enterprises: [] }, association: { rules: { membersMayStart } } };
  const refuse = jest.fn(() => Promise.reject(new Unavailable(true, 40)));
  const query = (document: string) => (document.includes('Suggestions') ? refuse() : Promise.resolve({}));
  expect(await shown(visitBy([], undefined, { who, query }), 'home')).toContain('Your tasks');
  expect(refuse).toHaveBeenCalledTimes(count);
});
