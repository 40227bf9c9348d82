import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { step } from '../../support/harness/story';
import { birr, evidence } from '../../support/scenes/village';
import { paysInFull, personOf, press } from '../../support/scenes/workshop';
import { send, signIn } from '../driver';
import { begin, writeOffLastBill } from './own-bills';

test('Officers enter a machine’s purchase, costs, payment reversal and write-off through the console’s forms', async () => {
  const scene = await begin();
  const { server, village, member, read } = scene;
  const { by, supplierId } = village;
  const home = `${server.url}/village`;
  const [coordinator, treasurer, cashier] = await signIn(server, village, [by.coordinator, by.treasurer, by.cashier]);
  const { assetId } = await by.coordinator.does(
    'registerAsset',
    press(village, await personOf(by.inspector)),
    'assetId',
  );
  const askAsset = async (fields: string) => {
    await caughtUp(server);
    return (await by.treasurer.ask(`{ sharedAsset(id: "${assetId}") { ${fields} } }`)).sharedAsset;
  };
  await by.coordinator.does('openFunding', { actionId: assetId, target: birr(90), closesAt: '2026-01-20T00:00:00Z' });
  await member.by.does('pledge', { actionId: assetId, enterpriseId: member.enterpriseId, amount: birr(90) });
  await by.coordinator.does('closeFunding', { actionId: assetId });
  await paysInFull(village, member);
  await moveClock(server, '2026-03-10T08:00:00Z');

  await step('give the day on which it was bought', async () => {
    await coordinator.goto(`${home}/equipment/${assetId}`);
    await coordinator.getByLabel('It is new to us').check();
    await send(coordinator, 'Record purchase', { 'Purchase price': '90', 'Expected life': '10', Date: '2026-03-02' });
    expect(await askAsset('acquisition { acquiredAt }')).toEqual({
      acquisition: { acquiredAt: '2026-03-01T21:00:00.000Z' },
    });
    await by.coordinator.does('commissionAsset', { assetId });
  });

  await step('give the day of a running cost, which is now unless they change it', async () => {
    await treasurer.goto(`${home}/equipment/${assetId}/finances`);
    await send(treasurer, 'Record cost', { Amount: '5', Date: '2026-03-04' });
    await send(treasurer, 'Record cost', { Amount: '6' });
    const { costs } = await askAsset('costs(first: 9) { nodes { incurredAt } }');
    expect(costs.nodes).toEqual([
      { incurredAt: '2026-03-10T08:00:00.000Z' },
      { incurredAt: '2026-03-03T21:00:00.000Z' },
    ]);
  });

  await step('give a new due date when they reverse a payment, which the second officer sees', async () => {
    const payments = `{ accountItems(first: 1, partyId: "${member.enterpriseId}", kinds: [PAYMENT_IN]) { nodes { id } } }`;
    await treasurer.goto(`${home}/money/items/${(await by.treasurer.ask(payments)).accountItems.nodes[0].id}?reverse`);
    await treasurer.getByRole('radio', { name: /mistake/ }).check();
    await send(treasurer, 'Withdraw this payment', {
      Reason: 'It was another member’s.',
      'New due date': '2026-03-25',
    });
    await cashier.goto(`${home}/money/confirm`);
    expect(await cashier.getByRole('main').innerText()).toMatch(/25 Mar/);
    await by.cashier.does('decide', verdict(await by.cashier.ask(`{ ${proposals} }`)));
    expect(await read('/money')).toContain('Due 25 Mar');
  });

  await step('write off a contribution, which is then not called paid', async () => {
    await writeOffLastBill(scene);
    const text = await read(`/equipment/${assetId}/funding`);
    expect(text).toContain('Presser 0 Written off');
    expect(text).not.toContain('You paid');
  });

  await step('read on their own firm’s home that a supplier’s bill is the association’s', async () => {
    const mandate = { enterpriseId: member.enterpriseId, personId: await personOf(by.treasurer), scopes: ['COMMIT'] };
    await by.cashier.does(
      'decide',
      verdict(await by.coordinator.does('appointDelegate', { ...mandate, evidence }, proposals)),
    );
    const cost = { assetId, category: 'ENERGY', variable: true, amount: birr(26), supplierId };
    await by.coordinator.does('recordAssetCost', cost);
    await caughtUp(server);
    await treasurer.goto(`${home}?for=${member.enterpriseId}`);
    const task = treasurer.getByRole('listitem').filter({ hasText: 'Pay 26.00 ETB to Seed Union' });
    expect(await task.innerText()).toContain('Owed by Village');
  });
});
