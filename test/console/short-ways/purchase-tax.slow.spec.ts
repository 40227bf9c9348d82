import { proposals, verdict } from '../../support/harness/client';
import { foundOnSharedServer } from '../../support/scenes/shared-server';
import { birr, evidence, kg } from '../../support/scenes/village';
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
  // The purchase keeps the registration with which it was opened.
  const change = await by.coordinator.does('changeRules', { salesTax: salesTax ? '0' : '0.19' }, proposals);
  await by.treasurer.does('decide', verdict(change));
  expect(await read(treasurer, address)).toMatch(new RegExp(`Tax rate\\s*${rate}%`));
  const saysBeforeTax = async (path: string) => (await read(treasurer, address + path)).includes('before tax');
  expect(await saysBeforeTax('')).toBe(Boolean(salesTax));
  await send(treasurer, 'Approve');
  for (const path of ['/list', '/answers', '/phone/commitment'])
    expect(await saysBeforeTax(path)).toBe(Boolean(salesTax));

  const { enterpriseId } = members[0]!;
  const rows = [{ enterpriseId, quantity: kg(10), maximumLandedUnitPrice: birr(13) }];
  const call = await by.coordinator.does('recordPhoneOrders', { actionId: address.split('/').at(-1), rows }, proposals);
  for (const path of ['', '/phone/commitment'])
    expect(/13\.00.*before tax/.test(await read(treasurer, address + path))).toBe(Boolean(salesTax));
  await by.treasurer.does('decide', verdict(call, 'AGAINST', 'Misheard.'));

  for (const buyer of buyers) {
    expect(await read(buyer, `${address}?quantity=10`)).toMatch(
      new RegExp(`at most\\s*${bill}[^]*You save at least 40`),
    );
    expect(await buyer.locator('#deal').innerText()).toContain(`${(Number(bill) / 10).toFixed(2)} ETB per kg`);
    await buyer.getByRole('button', { name: 'Order 10' }).click();
  }
  await read(coordinator, address);
  await send(coordinator, 'Confirm purchase');
  await send(coordinator, 'Record delivery');
  const party = { kind: 'MEMBER', id: enterpriseId };
  const payments = [
    { party, direction: 'IN', amount: birr(200), paidAt: '2026-01-02T08:00:00Z', reference: 'R1', evidence },
  ];
  await by.coordinator.does('decide', verdict(await by.treasurer.does('enterPayments', { payments }, proposals)));
  await read(treasurer, address);
  await treasurer.getByLabel('PDF of the invoice').setInputFiles(paper);
  await send(treasurer, 'Accept delivery', { 'Invoice number': 'S-1' });

  expect(await read(buyers[1], address)).toContain(`${bill}.00`);
  const coveredByCredit = await read(buyers[0], `${home}/invoices?print=1`);
  expect(coveredByCredit).not.toMatch(/Due|Reference/i);
  expect(coveredByCredit).toMatch(new RegExp(`${bill}.00[^]*Nothing is left to pay`));
  expect(await read(buyers[1], `${home}/invoices?print=1`)).toMatch(/Due[^]*Reference/i);
  expect(await read(coordinator, `${home}/results`)).toMatch(/Saved by acting together\s*80\.00/);
});
