import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { decide, foundCompany, paysShares, registerCompany } from '../../support/scenes/company';
import { statutes } from '../../support/scenes/statutes';
import { birr, found, kg } from '../../support/scenes/village';
import { paper, send, signIn, type Page } from '../driver';

const textOf = (page: Page): Promise<string> => page.getByRole('main').innerText();

test('A consortium’s officers can pay and write off bills, although its statutes set no amount that officers may spend', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { clusterId, members, by } = village;
  const [first, second] = members as [(typeof members)[0], (typeof members)[0]];
  const proposal = { clusterId, title: 'Shoes', registrationDueAt: '2027-01-01T00:00:00Z', rules: statutes() };
  const { consortiumId } = await by.coordinator.does('proposeConsortium', proposal, 'consortiumId');
  await foundCompany(village, consortiumId);
  await paysShares(village, birr(20_000));
  await registerCompany(village, consortiumId);
  const agenda = [
    { subject: 'ELECT', personId: first.personId, office: 'CHAIR' },
    { subject: 'ELECT', personId: second.personId, office: 'TREASURER' },
    ...[111, 222, 333].map((amount) => ({ subject: 'SPEND', amount: birr(amount) })),
  ];
  const when = { startsAt: '2026-02-02T08:00:00Z', endsAt: '2026-02-02T10:00:00Z' };
  await decide(server, village, { consortiumId, agenda, ...when });
  const [chair, treasurer] = await signIn(server, village, [first.by, second.by]);
  const [address, book] = ['consortia', 'money'].map((area) => `${server.url}/village/${area}/${consortiumId}`);

  async function openBill(amount: string): Promise<void> {
    await treasurer.goto(`${book}/pay`);
    await treasurer.getByRole('row').filter({ hasText: amount }).getByRole('link', { name: 'Record payment' }).click();
  }
  async function approveAll(): Promise<string> {
    await chair.goto(`${server.url}/village/money/confirm`);
    const text = await textOf(chair);
    for (const box of await chair.getByRole('checkbox').all()) await box.check();
    await send(chair, 'Approve selected');
    return text;
  }

  await step('has its chair and treasurer pay one bill, and write off another', async () => {
    await openBill('111.00');
    await send(treasurer, 'Record payment');
    await openBill('222.00');
    await send(treasurer, 'Write off 222.00 ETB', { Reason: 'It was decided twice.' });
    expect(await approveAll()).toMatch(/Shoes\s+Payment/);
  });

  await step('pays a bill for a program that names the consortium as its party', async () => {
    const query = `{ consortium(id: "${consortiumId}") { enterprise { id } }
      openItems(book: "${consortiumId}") { id } }`;
    const { consortium, openItems } = await second.by.ask(query);
    const obligationId = openItems.find(({ id }: { id: string }) => id.startsWith('spent_')).id;
    const paid = { book: consortiumId, direction: 'OUT', amount: birr(333), reference: 'Rent', paidAt: when.endsAt };
    const payments = [{ ...paid, party: { kind: 'MEMBER', id: consortium.enterprise.id }, obligationId }];
    await first.by.does('decide', verdict(await second.by.does('enterPayments', { payments }, proposals)));
    await treasurer.goto(`${book}/pay`);
    expect(await textOf(treasurer)).not.toMatch(/111.00|222.00|333.00/);
  });

  await step('records a bank fee with the statement, and shows the excess to the second officer', async () => {
    await treasurer.goto(`${book}/entry`);
    await treasurer.getByLabel('Category').selectOption('expense:bank_fees');
    await treasurer.getByLabel('Receipt or invoice').setInputFiles(paper);
    await send(treasurer, 'Record income or an expense', { Amount: '5', 'What it was for': 'Fee' });
    expect(await approveAll()).toMatch(/Above the officers’ limit:\s+5.00/);
  });

  await step('puts the costs of a sale, a limit for officers and the excess on an agenda', async () => {
    const terms = { target: kg(100), grades: ['first'], priceAlone: 'Two traders.', advance: '0' };
    const item = { name: 'Leather', unit: 'kg', unitDecimals: 0 };
    await first.by.does('openJointSale', { book: consortiumId, clusterId, title: 'Offcuts', item, terms });
    await chair.goto(`${address}/call`);
    for (const name of ['Approve the costs of a sale', 'Change the statutes'])
      await chair.getByRole('checkbox', { name }).check();
    await chair.getByRole('group', { name: 'Approve the costs of a sale' }).getByLabel('Amount').fill('700');
    const label = `art. ${statutes().length + 1}, Officers decide alone up to: 0`;
    await chair.getByLabel('Clause').selectOption({ label });
    await send(chair, 'Call meeting', { 'New value': '300' });
    await chair.getByRole('link', { name: 'General meeting of Shoes' }).click();
    expect(await textOf(chair)).toMatch(/700.00 ETB on “Offcuts”[^]*: 300[^]*the 5.00 ETB that our officers spent/);
  });
});
