import type { Page as Phone } from 'playwright-core';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { evidence, found, kg, type Village } from '../../support/scenes/village';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { Effort } from '../browser/effort';
import { paper, signIn } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { fill } from '../records/record-form';
import { approvePayments, tickPayments } from './payments';

describeInBrowser('Six members sell cocoa to a known buyer', () => {
  let server: SpawnedServer;
  let village: Village;
  let effort: Effort;
  let phones: Record<'coordinator' | 'treasurer' | 'members' | 'delegate', Phone>;
  let address: string;
  let fileCount: number;

  beforeEach(async () => {
    server = await SpawnedServer.here();
    village = await found(server, 'village', 7, ['coordinator', 'treasurer']);
    await village.by.coordinator.does('registerSupplier', { name: 'Exporter', isBuyer: true });
    const { by, members } = village;
    const pages = await signIn(server, village, [by.coordinator, by.treasurer, members[5]!.by, members[6]!.by]);
    effort = new Effort();
    fileCount = 0;
    const watch = async (name: string, index: number) =>
      effort.watch(name, await openPhoneLike(pages[index] as HttpPage));
    phones = {
      coordinator: await watch('coordinator', 0),
      treasurer: await watch('treasurer', 1),
      members: await watch('members', 2),
      delegate: await watch('delegate', 3),
    };
  });
  afterEach(() => server.discard());

  const newFile = () => ({ ...paper, buffer: Buffer.from(`%PDF-1.7 paper ${++fileCount}`) });
  const readSaleId = () => /sale_\w+/.exec(address)![0];

  async function visit(person: keyof typeof phones): Promise<Phone> {
    await caughtUp(server);
    await phones[person].goto(address);
    return phones[person];
  }

  async function submit(phone: Phone, button: string): Promise<void> {
    await phone.getByRole('button', { name: button, exact: true }).click();
    await phone.locator('#done, #why').waitFor();
    expect(await phone.locator('#why').allInnerTexts()).toEqual([]);
  }

  async function loadOutcome() {
    await caughtUp(server);
    const fields = 'phase results { membersSaved { amount } softSaved { amount } }';
    const { phase, results } = (await village.by.treasurer.ask(`{ jointSale(id: "${readSaleId()}") { ${fields} } }`))
      .jointSale;
    return { phase, hard: results.membersSaved.amount, soft: results.softSaved.amount };
  }

  async function open(): Promise<void> {
    const { coordinator } = phones;
    await coordinator.goto(`${server.url}/village/sales/new`);
    await fill(coordinator, { Product: 'Cocoa', Target: '600', Unit: 'kg', 'Buyer pays': '10', 'Traders pay': '8' });
    await fill(coordinator, { 'Last day for promises': '2026-01-10', 'Last day for deliveries': '2026-01-20' });
    await coordinator.getByLabel('Document with the buyer’s').setInputFiles(newFile());
    await coordinator.getByLabel('Document with the traders’').setInputFiles(newFile());
    await submit(coordinator, 'Create sale');
    address = coordinator.url().replace(/[?#].*/, '');
  }

  async function promise(): Promise<void> {
    const promised = [{ grade: 'Standard', quantity: kg(100) }];
    for (const { by, enterpriseId } of village.members.slice(0, 5))
      await by.does('promiseToSell', { saleId: readSaleId(), enterpriseId, promised });
    await fill(await visit('members'), { Quantity: '100' });
    await submit(phones.members, 'Promise this for Presser 5');
    await moveClock(server, '2026-01-11T08:00:00Z');
  }

  async function weigh(): Promise<void> {
    const coordinator = await visit('coordinator');
    for (const index of [0, 1, 2, 3, 4, 5]) await fill(coordinator, { [`Presser ${index}`]: '100' });
    await fill(coordinator, { 'What for': 'Lorry', Amount: '300' });
    await coordinator.getByLabel('Who gets this money').first().selectOption({ label: 'Seed Union' });
    await coordinator.getByLabel('Weighing sheet').setInputFiles(newFile());
    await submit(coordinator, 'Send for approval');
    const treasurer = await visit('treasurer');
    await treasurer.getByLabel('Buyer’s receipt').setInputFiles(newFile());
    expect(await flawsOf(treasurer)).toEqual([]);
    await submit(treasurer, 'Approve and bill the buyer');
  }

  async function sell(): Promise<void> {
    await open();
    await promise();
    expect(await (await visit('treasurer')).getByRole('main').innerText()).toMatch(
      /Product\s+Cocoa\s+Buyer pays per unit\s+10[^]*Traders pay\s+8/,
    );
    await submit(phones.treasurer, 'Approve');
    await weigh();
    await tickPayments(await visit('treasurer'), { only: 'Exporter', paper: newFile() });
    await caughtUp(server);
    // Tasks and messages lead to this page, whose address names no sale.
    await phones.coordinator.goto(`${server.url}/village/money/confirm`);
    await submit(phones.coordinator, 'Approve selected');
    expect(phones.coordinator.url()).toContain(address);
    expect(await phones.coordinator.getByRole('main').innerText()).toContain('Record payouts');
    await tickPayments(await visit('coordinator'), { paper: newFile() });
    await approvePayments(await visit('treasurer'));
  }

  it('in eight forms, six hand-overs and six files', async () => {
    await sell();
    expect(await loadOutcome()).toEqual({ phase: 'CLOSED', hard: '900.00', soft: '0.00' });
    expect({ ...effort.count(), fileCount }).toEqual({ forms: 8, handOvers: 6, fileCount: 6 });
  });

  it('in two more forms if both officers sell, and the gain is soft until a delegate checks the prices', async () => {
    for (const [index, officer] of (['coordinator', 'treasurer'] as const).entries()) {
      const { enterpriseId } = village.members[index]!;
      const personId = (await village.by[officer].ask('{ me { person { id } } }')).me.person.id;
      const mandate = { enterpriseId, personId, scopes: ['COMMIT'], evidence };
      const appointed = await village.by.coordinator.does('appointDelegate', mandate, proposals);
      await village.by.treasurer.does('decide', verdict(appointed));
    }
    await sell();
    await approvePayments(await visit('delegate'));
    expect(await loadOutcome()).toEqual({ phase: 'CLOSED', hard: '0.00', soft: '900.00' });
    expect(await (await visit('members')).getByRole('main').innerText()).toMatch(
      /150\.00[^]*The saving is an estimate/,
    );
    expect(await (await visit('delegate')).locator('a.paper').count()).toBe(2);
    await submit(phones.delegate, 'Approve');
    expect(await loadOutcome()).toEqual({ phase: 'CLOSED', hard: '900.00', soft: '0.00' });
    expect(effort.count().forms).toBe(10);
  });
});
