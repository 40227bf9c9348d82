import { eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { decide, foundCompany, paysShares, registerCompany } from '../../support/scenes/company';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { statutes } from '../../support/scenes/statutes';
import { birr, found } from '../../support/scenes/village';
import { choose, send, signIn, type Page } from '../driver';

test('A bank’s loan to a consortium is lent on to a member, repaid in instalments, and shown in the annual statement', async () => {
  let chair: Page;
  let treasurer: Page;
  let shoemaker: Page;
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'medina', 3);
  const { clusterId, supplierId, members, by } = village;
  const proposal = { clusterId, title: 'Shoes', registrationDueAt: '2027-01-01T00:00:00Z', rules: statutes() };
  const { consortiumId } = await by.coordinator.does('proposeConsortium', proposal, 'consortiumId');
  await foundCompany(village, consortiumId);
  await paysShares(village, birr(20_000));
  await registerCompany(village, consortiumId);
  const [first, second] = members;
  const loan = { amount: birr(600_000), supplierId, dueAt: '2028-01-01T00:00:00Z' };
  const agenda = [
    { subject: 'ELECT', personId: first!.personId, office: 'CHAIR' },
    { subject: 'ELECT', personId: second!.personId, office: 'TREASURER' },
    { subject: 'BORROW', ...loan },
  ];
  const when = { startsAt: '2026-02-02T08:00:00Z', endsAt: '2026-02-02T10:00:00Z' };
  await decide(server, village, { consortiumId, agenda, ...when });
  const paid = { direction: 'IN', amount: loan.amount, reference: 'Loan', paidAt: when.endsAt, book: consortiumId };
  const payments = [{ party: { kind: 'SUPPLIER', id: supplierId }, ...paid }];
  await second!.by.does('decide', verdict(await first!.by.does('enterPayments', { payments }, proposals)));
  [chair, treasurer, shoemaker] = await signIn(server, village, [first!.by, second!.by, members[2]!.by]);
  const company = `${server.url}/medina/consortia/${consortiumId as string}`;

  const confirms = async (): Promise<void> => {
    await treasurer.goto(`${server.url}/medina/money/confirm`);
    await send(treasurer, 'Approve selected');
  };

  await step('is lent on to the member, who sees what is due each month', async () => {
    await chair.goto(company);
    await chair.locator('main').getByRole('link', { name: 'Money' }).click();
    await choose(chair, 'Lend to a member');
    await chair.getByLabel('Member').selectOption({ label: 'Presser 2' });
    const lent = { Amount: '100,000', 'Last instalment due': '2026-12-31', 'Monthly instalments': '3' };
    await send(chair, 'Record loan', { ...lent, Reference: 'Loan 1' });
    await confirms();
    await eventually(
      () => shoemaker.goto(`${server.url}/medina/money`).then(() => shoemaker.getByText('Due 31 Oct').count()),
      (count) => count > 0,
    );
    expect(await shoemaker.getByRole('row').filter({ hasText: 'Due 31 Dec' }).innerText()).toContain('33,333.');
  });

  await step('is asked back one instalment at a time, with a reference that only its book knows', async () => {
    const { me } = await members[2]!.by.ask('{ me { enterprises { amountsToPay { reference amount { amount } } } } }');
    const [{ reference, amount }] = me.enterprises[0].amountsToPay;
    expect(amount.amount).toMatch(/^33333\.3[34]$/);
    // Only one instalment has the odd cent, and it need not be the first.
    const text = `text: "2026-02-02;CASH ${reference};33333.34"`;
    const own = await second!.by.ask(`{ bankRows(${text}, book: "${consortiumId}") { paysAccount items { id } } }`);
    expect(own.bankRows).toEqual([{ paysAccount: true, items: [] }]);
    const other = await by.treasurer.ask(`{ bankRows(${text}) { paysAccount } }`);
    expect(other.bankRows).toEqual([{ paysAccount: false }]);
  });

  await step('has a money page that answers 403 to a member without an office', async () => {
    const answer = await shoemaker.goto(`${company}/money`);
    expect(answer!.status()).toBe(403);
  });

  await step('is repaid by its first instalment, which leaves two instalments due', async () => {
    await chair.goto(`${company}/money`);
    await chair.getByRole('link', { name: 'To receive' }).click();
    expect(await chair.getByText(/^Due /).allInnerTexts()).toEqual(['Due 31 Oct', 'Due 30 Nov', 'Due 31 Dec']);
    // The first is what the association holds for the consortium.
    await chair.getByRole('link', { name: 'Record payment' }).first().click();
    await chair.getByRole('heading', { name: 'Record a payment' }).waitFor();
    await chair.goBack();
    await chair.getByRole('row').filter({ hasText: 'Due 31 Oct' }).getByRole('link', { name: 'Record' }).click();
    await send(chair, 'Record payment', { Reference: 'Part 1' });
    await confirms();
    await shoemaker.goto(`${server.url}/medina/money`);
    expect(await shoemaker.getByRole('row').getByText(/^Due /).allInnerTexts()).toEqual(['Due 30 Nov', 'Due 31 Dec']);
  });

  await step('is in the consortium’s own annual statement, which its two officers close', async () => {
    await moveClock(server, '2027-01-04T08:00:00.000Z');
    [chair, treasurer] = await signIn(server, village, [village.members[0]!.by, village.members[1]!.by]);
    const money = company.replace('/consortia/', '/money/');
    await chair.goto(`${money}/statement`);
    await chair.getByRole('link', { name: '2026 has ended' }).click();
    await chair.getByLabel('I compared the statements').check();
    await send(chair, 'Close 2026', { 'Cash counted': '0' });
    await treasurer.goto(`${money}/close-year?year=2026-12-31`);
    await send(treasurer, 'Approve');
    await treasurer.goto(`${money}/annual-statement?year=2026-12-31`);
    const sheet = (await treasurer.locator('.print').innerText()).replace(/\s+/g, ' ');
    for (const text of [
      'Shoes',
      'statement no. 1',
      'Owed by members 66,666.6',
      'Total assets 660,000.00',
      'Keep this paper',
    ])
      expect(sheet).toContain(text);
    const { financialYears } = await village.by.treasurer.ask('{ financialYears { status } }');
    expect(financialYears).toEqual([{ status: 'RUNNING' }, { status: 'OPEN' }]);
  });
});
