import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { agreed, billed, opened } from '../../support/scenes/mill';
import { birr, evidence, found, kg, type Village } from '../../support/scenes/village';

/** Two members buy 50 kg each, and the first returns 7. Another person approves the credit note. */
async function returnInPurchase({ by, clusterId, supplierId, members }: Village): Promise<string> {
  const item = { name: 'Sugar', unit: 'kg', unitDecimals: 0 };
  const terms = { minimumQuantity: kg(2), maximumQuantity: kg(200), commitmentsCloseAt: '2026-02-01T00:00:00Z' };
  const purchase = { clusterId, supplierId, item, tiers: [{ from: '1', unitPrice: birr(8) }], evidence, ...terms };
  const proposed = await by.coordinator.does('buyAtKnownPrice', purchase, `purchaseId ${proposals}`);
  await by.approver.does('decide', verdict(proposed));
  const { purchaseId } = proposed;
  const order = { purchaseId, termsVersion: 1, quantity: kg(50), maximumLandedUnitPrice: birr(9) };
  for (const { by: buyer, enterpriseId } of members.slice(0, 2))
    await buyer.does('makeCommitment', { ...order, enterpriseId });
  await by.coordinator.does('confirmPurchase', { purchaseId });
  const { deliveryId } = await by.coordinator.does('recordDelivery', { purchaseId, quantity: kg(100) }, 'deliveryId');
  await by.inspector.does('inspectDelivery', { deliveryId, accepted: kg(100), rejected: kg(0) });

  async function record(amount: number, fields: object) {
    const paper = { purchaseId, supplierId, lines: [{ kind: 'GOODS', amount: birr(amount) }], evidence, ...fields };
    const recorded = await by.treasurer.does('recordInvoice', paper, `invoiceId ${proposals}`);
    await by.coordinator.does('decide', verdict(recorded));
    return recorded['invoiceId'];
  }
  const credits = await record(900, { number: 'S-1' });
  await record(63, { number: 'S-2', credits, returned: [{ enterpriseId: members[0]!.enterpriseId, quantity: kg(7) }] });
  return purchaseId;
}

async function returnInRound(village: Village): Promise<string> {
  const { by, members } = village;
  const roundId = await opened(village, (await agreed(village)).agreementId, 1);
  for (const { by: buyer, enterpriseId } of members.slice(0, 2))
    await buyer.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'S1', quantity: '50' }] });
  await billed(village, roundId);
  const { orderRound } = await by.treasurer.ask(`{ orderRound(id: "${roundId}") { invoices { id } } }`);
  const returned = [{ enterpriseId: members[0]!.enterpriseId, article: 'S1', quantity: '7' }];
  const note = { number: 'A-2', credits: orderRound.invoices[0].id, total: birr(35), returned, evidence };
  await by.treasurer.does('recordRoundInvoice', { roundId, ...note });
  return roundId;
}

test('Rivals and inspectors don’t learn who returned goods, and a return follows its moved basket', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const { by, members } = village;
  const purchaseId = await returnInPurchase(village);
  const roundId = await returnInRound(village);
  await caughtUp(server);

  const returns = 'invoices { returned { enterprise { name } } }';
  const aboutRound = `{ orderRound(id: "${roundId}") { ${returns} } }`;
  const questions = [
    aboutRound,
    `{ bulkPurchase(id: "${purchaseId}") { ${returns} } }`,
    '{ allProposals(first: 3) { nodes { changes { after { text } } } } }',
  ];
  for (const question of questions) {
    const answers = await Promise.all(
      [by.treasurer, by.inspector, members[1]!.by].map((reader) => reader.ask(question)),
    );
    const findsMember = answers.map((answer) => JSON.stringify(answer).includes('Presser 0'));
    expect([question, findsMember]).toEqual([question, [true, false, false]]);
  }
  for (const log of [
    `history(first: 9, id: "${roundId}")`,
    `logEntries(first: 9, aboutId: "${purchaseId}")`,
    'eventFeed(first: 9)',
  ])
    for (const reader of [by.inspector, members[1]!.by]) {
      const { body } = await reader.inTurn(`{ log: ${log} { __typename } }`);
      const isHidden = body.errors ? body.errors[0].extensions.code === 'FORBIDDEN' : body.data.log === null;
      expect([log, isHidden]).toEqual([log, true]);
    }

  const move = {
    roundId,
    fromEnterpriseId: members[0]!.enterpriseId,
    enterpriseId: members[2]!.enterpriseId,
    evidence,
  };
  await by.treasurer.does('decide', verdict(await by.coordinator.does('moveRoundBasket', move, proposals)));
  const { orderRound } = await by.treasurer.ask(aboutRound);
  expect(orderRound.invoices[1].returned).toEqual([{ enterprise: { name: 'Presser 2' } }]);
});
