import { caughtUp } from '../../support/harness/caught-up';
import { step } from '../../support/harness/story';
import { flawsOf } from '../browser/browser';
import { send } from '../driver';
import { walk, type Answers } from '../kinds/walk';
import { findBrokenLinks, openOffice, textOf } from './office';

test('A consortium’s chair and treasurer start a joint sale, a fair campaign and a machine purchase from the consortium’s page', async () => {
  const office = await openOffice();
  const { server, village, home, consortiumId, chair, treasurer, third, fourth, association } = office;
  const company = `${home}/consortia/${consortiumId}`;

  const start = async (link: string, button: string, fields: Record<string, string>) => {
    await chair.goto(company);
    await chair.getByText('Start a joint action').click();
    await chair.getByRole('link', { name: link }).click();
    if (link === 'New campaign') await chair.getByRole('link', { name: 'Other campaign' }).click();
    if (link === 'New sale') await chair.getByRole('link', { name: 'Ask for offers' }).click();
    await send(chair, button, fields);
    const address = chair.url();
    expect(await textOf(chair)).toContain('In the books of Export plc');
    await association.coordinator.goto(address);
    // Without a verifier, an impartial officer of the association may note what traders pay.
    const offered = association.coordinator.locator('main form input[name=do]:not([value=noteGatePrices])');
    // The text for the members' group repeats the page, and changes nothing.
    const offeredInMenus = association.coordinator.locator(
      'main a[href*="form="]:not([href*=noteGatePrices]):not([href*=tellGroup])',
    );
    expect([await offered.count(), await offeredInMenus.count()]).toEqual([0, 0]);
    return address;
  };
  const play = async (address: string, end: string, answers: Answers) => {
    const isAtEnd = async () => {
      await caughtUp(server);
      const query = `{ node(id: "${address.split('/').at(-1)}") { ... on JointAction { stage } } }`;
      return (await village.by.coordinator.ask(query)).node.stage === end;
    };
    const people = { officers: { chair, treasurer }, members: { third, fourth } };
    await walk({ address, ...people, answers, isCurious: false, isAtEnd });
    for (const page of [chair, treasurer, third]) expect(await findBrokenLinks(page, address)).toEqual([]);
  };

  await step('open a sale to a buyer that the chair adds', async () => {
    await village.by.coordinator.does('deactivateSupplier', { supplierId: village.supplierId });
    const goods = { Name: 'Stools', Product: 'Stool', Unit: 'stool', 'Target quantity': '20' };
    const address = await start('New sale', 'Create sale', { ...goods, 'Source of the price': 'The market' });
    const answers = { 'promised.0.quantity': '10', 'noteGatePrices prices': '8', 'recordSaleOffer prices': '12' };
    await play(address, 'CLOSED', answers);
    expect(await textOf(chair)).toMatch(/Who gets how much[^]*Presser 2\s+10 stools\s+120.00/);
  });

  await step('go to a fair', async () => {
    const address = await start('New campaign', 'Continue to budget', { Name: 'Spring fair', Goal: 'To find buyers.' });
    const budget = { 'lines.0.name': 'Stands', 'lines.0.amount.amount': '100', 'lines.0.alone': '80' };
    await play(address, 'CLOSED', {
      ...budget,
      'openFunding target': '100',
      'pledge amount': '60',
      'Cost amount': '100',
    });
  });

  await step('buy a machine, and make it bookable', async () => {
    const address = await start('Add equipment', 'Add equipment', { Name: 'Planer' });
    await play(address, 'RUNNING', { 'recordAcquisition (price|total)': '100' });
  });

  await step('its page lists them, and offers a start to the chair alone', async () => {
    for (const page of [treasurer, third, association.coordinator, chair]) {
      await page.goto(company);
      expect(await textOf(page)).toMatch(/Planer[^]*Spring fair[^]*Stools/);
      expect(await page.getByRole('link', { name: 'New sale', includeHidden: true }).count()).toBe(
        Number(page === chair),
      );
    }
    expect(await flawsOf(chair)).toEqual([]);
    await chair.goto(`${home}/equipment`);
    expect(await textOf(chair)).toMatch(/Add equipment for Export plc[^]*Planer\s*In the books of Export plc/);
    expect(await flawsOf(chair)).toEqual([]);
  });
});
