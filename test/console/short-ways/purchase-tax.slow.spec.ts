import { proposals, verdict } from '../../support/harness/client';
import { foundOnSharedServer } from '../../support/scenes/shared-server';
import { paper, send, signIn } from '../driver';
import { fillInSugar, read } from './sugar';

it.each([
  ['can’t reclaim 23 %', undefined, '23', '123'],
  ['is registered at 19 %, and buys at 7 %', '0.19', '7', '107'],
])('A group that %s bills a purchase with the form’s defaults', async (_title, salesTax, rate, bill) => {
  const { server, village, home } = await foundOnSharedServer(2, ['coordinator', 'treasurer']);
  const { by, members } = village;
  if (salesTax)
    await by.treasurer.does('decide', verdict(await by.coordinator.does('changeRules', { salesTax }, proposals)));
  const [coordinator, treasurer, ...buyers] = await signIn(server, village, [
    by.coordinator,
    by.treasurer,
    members[0]!.by,
    members[1]!.by,
  ]);
  await coordinator.goto(`${home}/purchases/new`);
  await fillInSugar(coordinator);
  const prices = { 'Price per unit': '10', 'Shop price': '14', 'Tax on goods': rate, Freight: '', 'Members’ max': '' };
  await send(coordinator, 'Send for approval', { ...prices, 'At least': '20', 'At most': '40' });
  const [address] = /.*purchase_\w+/.exec(coordinator.url())!;
  expect(await read(treasurer, address)).toMatch(new RegExp(`Tax rate\\s*${rate}%`));
  const saysBeforeTax = async (path: string) => (await read(treasurer, address + path)).includes('before tax');
  expect(await saysBeforeTax('')).toBe(Boolean(salesTax));
  await send(treasurer, 'Approve');
  for (const path of ['/list', '/answers', '/phone/commitment'])
    expect(await saysBeforeTax(path)).toBe(Boolean(salesTax));

  for (const buyer of buyers) {
    expect(await read(buyer, `${address}?quantity=10`)).toMatch(new RegExp(`at most\\s*${bill}[^]*You save 40`));
    await buyer.getByRole('button', { name: 'Order 10' }).click();
  }
  await read(coordinator, address);
  await send(coordinator, 'Confirm purchase');
  await send(coordinator, 'Record delivery');
  await read(treasurer, address);
  await treasurer.getByLabel('PDF of the invoice').setInputFiles(paper);
  await send(treasurer, 'Accept delivery', { 'Invoice number': 'S-1' });

  for (const buyer of buyers) expect(await read(buyer, address)).toContain(`${bill}.00`);
  expect(await read(coordinator, `${home}/results`)).toMatch(/Saved by acting together\s*80\.00/);
});
