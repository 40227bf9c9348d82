import { clutterOf } from './clutter';

const faultsOf = (body: string) => clutterOf('/village/sales/sale_1', `<main>${body}</main>`);

it.each([
  ['primary buttons', '<a class="btn primary">Pay</a>', 1],
  ['other buttons', '<button>Remind</button>', 8],
  ['tabs', '<nav class="tabs"><a>Lots</a></nav>', 4],
  ['folded forms', '<details><summary>Add</summary><form method="post"></form></details>', 0],
  ['rare steps outside a menu', '<a href="?">Correct</a>', 0],
])('The check of pages reports too many %s', (what, html, most) => {
  expect(faultsOf(html.repeat(most))).toEqual([]);
  expect(faultsOf(html.repeat(most + 1))).toEqual([expect.stringContaining(`${most + 1} ${what}`)]);
});
