import { caughtUp } from '../../support/harness/caught-up';
import { isLongRun } from '../../support/harness/long-run';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { menuEntries, send, signIn } from '../driver';
import { walk, type Answers } from './walk';

test('People can finish a sale, a fair and a machine using only the forms that the pages offer, and none of these is refused', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { by } = village;
  const [coordinator, treasurer, first, second] = await signIn(server, village, [
    by.coordinator,
    by.treasurer,
    ...village.members.map((member) => member.by),
  ] as const);
  const people = { officers: { coordinator, treasurer }, members: { first: first!, second: second! } };

  const start = async (folder: string, button: string, fields: Record<string, string>) => {
    await coordinator.goto(`${server.url}/village/${folder}/new`);
    if (folder === 'campaigns') await coordinator.getByRole('link', { name: 'Other campaign' }).click();
    if (folder === 'sales') await coordinator.getByRole('link', { name: 'Ask for offers' }).click();
    await send(coordinator, button, fields);
    return coordinator.url();
  };
  const play = (address: string, end: string, answers: Answers, isCurious = false) => {
    const id = address.split('/').at(-1)!;
    const isAtEnd = async () => {
      await caughtUp(server);
      return (await by.coordinator.ask(`{ node(id: "${id}") { ... on JointAction { stage } } }`)).node.stage === end;
    };
    return walk({ address, ...people, answers, isCurious, isAtEnd });
  };

  const startSale = (name: string) =>
    start('sales', 'Create sale', {
      ...{ Name: name, Product: 'Stool', Unit: 'stool', 'Target quantity': '20' },
      'Source of the price': 'The market',
    });
  const sale = { 'promised.0.quantity': '10', 'noteGatePrices prices': '8', 'recordSaleOffer prices': '12' };

  await step('a sale ends, although its buyer first has to be added', async () => {
    await by.coordinator.does('deactivateSupplier', { supplierId: village.supplierId });
    const address = await startSale('Stools');
    await treasurer.goto(address);
    await treasurer.getByText('Add a buyer’s offer: waiting for Almaz.').waitFor();
    const done = await play(address, 'CLOSED', sale);
    expect(
      done.filter((sentForm) => /noteGatePrices|recordSaleDelivery|shareSaleProceeds/.test(sentForm)),
    ).toHaveLength(4);
    await coordinator.goto(address);
    const page = await coordinator.getByRole('main').innerText();
    expect(page).toMatch(/Who gets how much[^]*Presser 0\s+10 stools\s+120.00/);
    expect([page, ...(await menuEntries(coordinator))].join()).not.toMatch(
      /Next step|Choose a buyer|Change the buyer|Still to/,
    );
    await coordinator.goto(`${server.url}/village/members/buyers`);
    expect(await coordinator.getByRole('table').innerText()).toMatch(/^(?![^]*Seed Union)[^]*Any/);
  });

  const startFair = (name: string) => start('campaigns', 'Continue to budget', { Name: name, Goal: 'To find buyers.' });
  const fair = {
    'lines.0.name': 'Stands',
    'lines.0.amount.amount': '100',
    'lines.0.alone': '80',
    'openFunding target': '100',
    'pledge amount': '60',
    'Cost amount': '100',
  };

  await step('a fair ends, and its savings count with the form’s defaults', async () => {
    const address = await startFair('Spring fair');
    await play(address, 'CLOSED', fair);
    await first!.goto(address);
    await first!.getByText('Alone this costs 80.00, together 50.00.').waitFor();
  });

  await step('a machine becomes bookable', async () => {
    const answers = { 'openFunding target': '100', 'pledge amount': '50', 'recordAcquisition (price|total)': '100' };
    await play(await start('equipment', 'Add equipment', { Name: 'Planer' }), 'RUNNING', answers);
  });

  // The long run walks the same ways again, with a detour through every form of the menus.
  if (!isLongRun) return;

  await step('a sale ends, although every form of its menus is sent too', async () => {
    const answers = { ...sale, 'registerSupplier name': 'Buyer {number}', 'deliveries.0.quantity': '10' };
    await play(await startSale('Benches'), 'CLOSED', answers, true);
  });

  await step('a fair ends, although every form of its menus is sent too', async () => {
    await play(await startFair('Autumn fair'), 'CLOSED', fair, true);
  });
});
