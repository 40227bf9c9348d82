import { matchRoute, routes } from './routes';

const addresses = Object.entries(routes).flatMap(([name, all]) => all.map(({ url }) => [url, name] as const));

it.each(addresses)('A request that the API takes at %s is answered by the route %s', (url, name) => {
  expect(matchRoute(url.replaceAll(/:\w+|\*/g, 'x')).name).toBe(name);
});

it.each([
  ['/enter/bid/village/purchase_1', 'bid', ['village', 'purchase_1']],
  ['/enter/ABCDE/', 'signIn', ['ABCDE']],
  ['/my-messages', 'messageChoice', []],
  ['/entertainers/money', 'association', ['entertainers', 'money']],
])('A person who opens %s gets the page of the route %s', (path, name, rest) => {
  expect(matchRoute(path)).toEqual({ name, rest });
});
