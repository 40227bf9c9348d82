import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { opened } from '../../support/scenes/mill';
import { birr, evidence, found } from '../../support/scenes/village';
import { openTask, paper, send, signIn, type Page } from '../driver';
import { chooseInRow } from './correcting';

const textAt = async (page: Page, url: string) => page.goto(url).then(() => page.getByRole('main').innerText());
const follow = (page: Page, name: string) => page.getByRole('link', { name, exact: true }).first().click();

const cheese = {
  ...{ code: 'C1', name: 'Cheese', unit: 'kg', unitDecimals: 3, step: '0.2', caseSize: '0.2', taxRate: '0' },
  tiers: [{ from: '0', unitPrice: birr(20) }],
};

test('Officers record and bill goods that are not on the price list, and differences in weight, in order rounds', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'dairy', 2);
  const { by, members, supplierId } = village;
  const [first] = members;
  const list = await by.coordinator.does('importPriceList', { supplierId, articles: [cheese] }, 'priceListId');
  const terms = { freight: birr(0), ceiling: birr(5000), expiresAt: '2026-12-31T00:00:00Z' };
  const version = { supplierId, code: 'DAIRY', priceListId: list.priceListId, terms, evidence };
  const proposal = await by.coordinator.does('proposeSupplyTerms', version, `agreementId ${proposals}`);
  await by.approver.does('decide', verdict(proposal));
  const people = [by.coordinator, by.treasurer, ...members.map((member) => member.by)];
  const [officer, biller, ama, ben] = (await signIn(server, village, people)) as [Page, Page, Page, Page];
  const urlOf = (roundId: string) => `${server.url}/dairy/rounds/${roundId}`;
  const billOf = async (page: Page, url: string) => /Your bill\s+(\S+)/.exec(await textAt(page, url))?.[1];

  async function record(member: string, fields: Record<string, string>, isSigned = true) {
    await officer.getByLabel('Member', { exact: true }).selectOption({ label: member });
    if (isSigned) await officer.getByLabel('Signed slip').last().setInputFiles(paper);
    await send(officer, 'Record these goods', fields);
  }

  const roundId = await opened(village, proposal.agreementId, 1);
  const url = urlOf(roundId);
  const codeOf = async (name: string): Promise<string> => {
    const { orderRound } = await by.coordinator.ask(`{ orderRound(id: "${roundId}") { extras { code name } } }`);
    return orderRound.extras.find((extra: { name: string }) => extra.name === name).code;
  };
  const ofAma = { roundId, enterpriseId: first?.enterpriseId };
  await first?.by.does('setBasket', { ...ofAma, lines: [{ article: 'C1', quantity: '0.2' }] });
  await by.coordinator.does('changeRoundDeadline', { roundId });
  await by.coordinator.does('placeRoundOrder', { roundId });
  await caughtUp(server);

  await step('records a delivered replacement and a crate, which the invoice then has', async () => {
    await officer.goto(url);
    await send(officer, 'Save, and enter unlisted goods');
    expect(await officer.getByLabel('Delivered now').isChecked()).toBe(true);
    await record('Presser 0', { Name: 'Brie', Unit: 'piece', 'Price without': '5', 'Tax (%)': '10', Quantity: '2' });
    expect(await officer.getByRole('main').innerText()).toContain('5.00 per piece · plus 10% tax');
    await officer.getByLabel('Delivered now').check();
    await record('Presser 0', { Name: 'Crate', Unit: 'crate', 'Deposit in': '3', Quantity: '2' });
    await biller.goto(`${url}/invoice`);
    await send(biller, 'Record invoice', { 'Invoice number': 'N-1', 'Total with tax': '21' });
  });

  await step('asks a member without a basket, who confirms with one button', async () => {
    await officer.goto(`${url}/extras`);
    await record('Presser 1', { Name: 'Honey', Unit: 'jar', 'Price without': '8', Quantity: '1' }, false);
    await follow(officer, 'Print slips to sign');
    expect(await officer.locator('article.print').innerText()).toMatch(/Presser 1[^]*Honey, 1 jar[^]*Received by/);
    expect(await textAt(biller, `${url}/billing`)).toContain('Some goods of Presser 1 are not confirmed');
    expect(await textAt(ama, url)).not.toContain('Honey');
    await openTask(ben, 'Confirm what you took');
    expect(await ben.getByRole('main').innerText()).toMatch(/Honey, 1 jar\s+8.00 per jar/);
    await send(ben, 'Yes, bill me 8.00 ETB');
  });

  await step('names prices and differences, and accepts them with the billing', async () => {
    const taken = [{ enterpriseId: first?.enterpriseId, lines: [{ article: 'C1', quantity: '0.26' }] }];
    await by.coordinator.does('recordRoundHandOut', { roundId, members: taken, evidence });
    await caughtUp(server);
    await openTask(biller, 'Bill the members');
    expect(await biller.getByRole('main').innerText()).toMatch(/Brie[^]*not on the list[^]*take 0.26 kg, but 0.2 kg/);
    await send(biller, 'Accept these and bill 30.20 ETB');
    expect([await billOf(ama, url), await billOf(ben, url)]).toEqual(['22.20', '8.00']);
  });

  await step('corrects a price after the billing', async () => {
    await officer.goto(`${url}/extras`);
    await chooseInRow(officer, 'Honey');
    await officer.getByLabel('Price without').fill('6');
    await officer.getByRole('button', { name: 'Save correction' }).click();
    await officer.locator('[name=agreed]').check();
    await send(officer, 'Save correction');
    await biller.goto(`${url}/billing`);
    await send(biller, 'Accept these and bill the differences');
    expect(await billOf(ben, url)).toBe('6.00');
  });

  await step('sells from the shelf and takes a crate back in a week without an order', async () => {
    const next = await opened(village, proposal.agreementId, 2);
    await by.coordinator.does('changeRoundDeadline', { roundId: next });
    await caughtUp(server);
    await officer.goto(urlOf(next));
    await send(officer, 'Go on without an order');
    await follow(officer, 'Enter again: Honey');
    await record('Presser 0', { Quantity: '2' });
    await follow(officer, 'Empties');
    await officer.getByLabel('Member', { exact: true }).selectOption({ label: 'Presser 0' });
    await send(officer, 'Record empties', { Quantity: '1' });
    await biller.goto(urlOf(next));
    await send(biller, 'Accept these and bill 9.00 ETB');
    expect(await billOf(ama, urlOf(next))).toBe('9.00');
  });

  await step('gives what is left of a replacement at a lower price', async () => {
    const taken = [{ enterpriseId: first?.enterpriseId, lines: [{ article: await codeOf('Brie'), quantity: '1' }] }];
    await by.coordinator.does('recordRoundHandOut', { roundId, members: taken });
    await officer.goto(`${url}/leftovers`);
    await chooseInRow(officer, 'Brie', 'Lower the price');
    await record('Presser 1', { 'Price without': '2', Quantity: '1' });
    expect(await textAt(officer, `${url}/leftovers`)).not.toContain('Brie');
    await biller.goto(`${url}/billing`);
    await send(biller, 'Accept these and bill the differences');
    expect(await billOf(ben, url)).toBe('8.20');
  });

  await step('sells from the shelf after a round has failed', async () => {
    const failed = await opened(village, proposal.agreementId, 3);
    await by.coordinator.does('changeRoundDeadline', { roundId: failed });
    const { orderRound } = await by.coordinator.ask(`{ orderRound(id: "${failed}") { nextStep { dueAt } } }`);
    await moveClock(server, orderRound.nextStep.dueAt);
    await caughtUp(server);
    expect(await textAt(officer, urlOf(failed))).not.toContain('Place the order');
    await send(officer, 'Go on without an order');
    expect(await officer.getByRole('main').innerText()).toContain('Goods at a price of their own');
  });

  await step('lists them in the auditor’s review', async () => {
    await caughtUp(server);
    const review = await textAt(biller, `${server.url}/dairy/audit/review?from=2026-01-01&until=2027-12-31`);
    expect(review).toMatch(/Price that is not on the list/);
    expect(review).toMatch(/More taken than arrived/);
  });

  await expectSoundLog(server, village.association);
});
