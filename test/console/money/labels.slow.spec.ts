// Each label includes all that its reader has to pay.
import { caughtUp } from '../../support/harness/caught-up';
import type { Client } from '../../support/harness/client';
import { signedIn } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { agreed, opened } from '../../support/scenes/mill';
import { foundOnSharedServer } from '../../support/scenes/shared-server';
import { statutes } from '../../support/scenes/statutes';
import { cheeseDelivered } from '../../support/scenes/cheese';
import { paysShares } from '../../support/scenes/company';
import { birr, evidence, found } from '../../support/scenes/village';
import { expectOneFigure } from './one-figure';

async function begin() {
  const { server, village } = await foundOnSharedServer(2);
  async function read(reader: Client, path: string): Promise<string> {
    await caughtUp(server);
    const open = await signedIn(server, reader);
    return (await (await open(`/${village.association}/${path}`)).text()).replaceAll(/(<[^>]*>|\s)+/g, ' ');
  }
  return { server, village, ...village.by, member: village.members[0]!, read };
}

test('"To pay" and "To receive" include the tax office, as the annual statement does', async () => {
  const { server, village, treasurer, read } = await begin();
  const open = await signedIn(server, treasurer);
  for (const [transfer, path, shown] of [
    [{ from: 'TAX', to: 'BANK', amount: birr(120) }, 'money/pay', /To pay 120\.00.*No open bills/],
    [{ from: 'BANK', to: 'TAX', amount: birr(127) }, 'money/receive', /To receive 7\.00.*No open bills/],
  ] as const) {
    await treasurer.doesApproved('enterTransfer', { ...transfer, reason: 'Tax' });
    expect(await read(treasurer, path)).toMatch(shown);
    await expectOneFigure({ ask: (...asked) => treasurer.ask(...asked), open, association: village.association });
  }
});

test.each([
  ['all of its share to the consortium', true],
  ['a part of its share to the association', false],
])('A founder that owes %s is neither better nor worse off', async (_title, isPaidDirectly) => {
  const { village, coordinator, member, read } = await begin();
  const company = { title: 'REOP plc', registrationDueAt: '2027-01-01T00:00:00Z', rulePackId: 'ethiopia_plc' };
  const proposal = { ...company, clusterId: village.clusterId, rules: statutes() };
  const { consortiumId } = await coordinator.does('proposeConsortium', proposal, 'consortiumId');
  for (const { by, enterpriseId } of village.members)
    await by.does('signStatutes', { consortiumId, enterpriseId, shares: 1, statutesVersion: 1 });
  await coordinator.does('foundConsortium', { consortiumId, isPaidDirectly });
  if (!isPaidDirectly) await paysShares(village, birr(7_000));
  expect(await read(member.by, 'benefits')).toMatch(/Neither better nor worse off so far.*Not paid yet/);
});

test('"You pay at most" is the bill for weighed goods that come as heavy as they may', async () => {
  const { village, coordinator, inspector, treasurer, member, read } = await begin();
  await coordinator.doesApproved('changeRules', { salesTax: '0.1' });
  const roundId = await opened(village, (await agreed(village)).agreementId, 1);
  const { by, enterpriseId } = member;
  await by.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'F2', quantity: '25' }] });
  for (const path of [`rounds/${roundId}`, 'rounds/baskets'])
    expect(await read(by, path)).toContain('You pay at most 263.75');
  expect(await read(coordinator, `rounds/${roundId}/baskets`)).toContain('263.75');

  await coordinator.does('changeRoundDeadline', { roundId });
  await coordinator.does('placeRoundOrder', { roundId });
  await inspector.does('recordRoundReceipt', { roundId, lines: [{ article: 'F2', quantity: '27.5' }] });
  await treasurer.does('recordRoundInvoice', { roundId, number: 'A-1', total: birr(263.75), evidence });
  expect(await read(treasurer, `rounds/${roundId}/billing`)).toContain('lack the member’s address');
  expect(await read(treasurer, 'invoices/details')).toContain('Presser 0 (no address)');
  await treasurer.does('setBuyerDetails', { enterpriseId, address: 'Mill Road 4' });
  expect(await read(treasurer, `rounds/${roundId}/billing`)).not.toContain('lack the member’s address');
  await treasurer.does('billRound', { roundId });
  expect(await read(by, 'money')).toContain('You owe 263.75');
});

test('A purchase lists what each member’s account still asks for, and calls no written-off bill paid', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { by, members, supplierId } = village;
  const purchaseId = await cheeseDelivered(server, village);
  const lines = [{ kind: 'GOODS', amount: birr(100) }];
  await by.treasurer.does('recordInvoice', { purchaseId, supplierId, number: 'A-1', lines, evidence });
  await caughtUp(server);
  const payment = { direction: 'IN', amount: birr(20), paidAt: '2026-02-11T08:00:00Z', reference: 'Cheese' };
  await by.cashier.doesApproved('enterPayments', {
    payments: [{ ...payment, party: { kind: 'MEMBER', id: members[0]!.enterpriseId } }],
  });
  const [bill] = (await members[1]!.by.ask('{ myObligations { id } }')).myObligations;
  await by.treasurer.doesApproved('writeOff', { itemId: bill.id, reason: 'It cannot pay.', beforeDue: true });
  await caughtUp(server);
  const open = await signedIn(server, by.treasurer);
  const html = await (await open(`/village/purchases/${purchaseId}`)).text();
  expect(html).toMatch(/Presser 0.*Not paid yet.*30\.00.*Presser 1.*Written off/);
});
