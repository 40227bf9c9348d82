import { eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, found } from '../../support/scenes/village';
import { openTask, send, signIn, type Page } from '../driver';
import { voteForAll } from './vote';

const textOf = (page: Page): Promise<string> => page.getByRole('main').innerText();

test('People take a consortium from its founding to a dividend by following only their tasks and next steps', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  const [secretary, treasurer, chair, keeper, member] = await signIn(server, village, [
    village.by.coordinator,
    village.by.treasurer,
    village.members[0]!.by,
    village.members[1]!.by,
    village.members[2]!.by,
  ]);
  await secretary.goto(`${server.url}/village/consortia/new`);
  await send(secretary, 'Propose consortium', { Name: 'Mill', 'Price of a share': '1000' });
  const address = secretary.url();
  const read = (page: Page) => page.goto(address).then(() => textOf(page));
  const shows = (page: Page, text: string) =>
    eventually(
      () => read(page),
      (shown) => shown.includes(text),
    );

  async function recordPayment(page: Page, task: string, firm: string): Promise<void> {
    await page.goto(address);
    // While a payment waits for this person, the link is in the page's menu.
    const href = await page.getByRole('link', { name: task, includeHidden: true }).getAttribute('href');
    await page.goto(server.url + href);
    await page.getByRole('checkbox', { name: firm }).check();
    await send(page, 'Send for approval');
  }
  async function approvePayments(page: Page): Promise<void> {
    await openTask(page, 'payment');
    await page.goto(`${server.url}/village/money/confirm`);
    for (const box of await page.getByRole('checkbox').all()) await box.check();
    await send(page, 'Approve selected');
  }
  async function vote(page: Page): Promise<void> {
    await openTask(page, 'Vote');
    await voteForAll(page);
  }

  await step('is signed, founded and registered, and each founder’s capital is recorded once', async () => {
    expect(await textOf(secretary)).toContain('Waiting for more members to sign');
    for (const [place, page] of [chair, keeper, member].entries()) {
      await openTask(page, 'Sign the statutes');
      await send(page, `Sign the statutes for Presser ${place}`);
    }
    await openTask(secretary, 'Found the consortium');
    await send(secretary, 'Found consortium');
    expect(await read(member)).toMatch(/Waiting for a coordinator[^]*Pay 1,000.00 ETB to the consortium/);
    for (const place of [0, 1, 2]) await recordPayment(treasurer, 'Record payments', `Presser ${place}`);
    await approvePayments(secretary);
    await openTask(secretary, 'Record the registration');
    await send(secretary, 'Record registration', { 'Registration number': 'ET-77' });
    expect(await read(member)).toMatch(/Call a meeting: waiting for Almaz[^]*Bank\s+3,000.00 ETB\s+Net assets/);
  });

  await step('invites its members to elect officers, and says who has not voted', async () => {
    await openTask(secretary, 'Call a meeting');
    await secretary.getByRole('link', { name: 'Write the agenda' }).click();
    expect(await textOf(secretary)).not.toContain('Pay a dividend');
    for (const [place, office] of ['chair', 'treasurer'].entries()) {
      const candidates = secretary.locator('details', { hasText: `Candidates for ${office}` });
      await candidates.locator('summary').click();
      await candidates.getByLabel(`Delegate of Presser ${place}`).check();
    }
    await send(secretary, 'Call meeting');
    expect(await textOf(secretary)).toContain('Waiting for the meeting');
    await openTask(member, 'See the agenda');
    await member.getByText('Shall Delegate of Presser 0 be our chair?').waitFor();
    await moveClock(server, '2026-01-13T08:00:00Z');
    for (const page of [chair, keeper]) await vote(page);
    await secretary.goto(member.url());
    expect(await textOf(secretary)).toContain('Not voted yet (1)');
    await moveClock(server, '2026-01-14T08:00:00Z');
    await shows(secretary, 'Delegate of Presser 0 (chair)');
    await openTask(secretary, 'File the signed minutes');
  });

  let incomeId = '';
  await step('approves the accounts in its books and a dividend at one meeting', async () => {
    const income = { book: address.split('/').at(-1), category: 'OTHER', reason: 'Milling.', reference: 'Voucher 1' };
    const paid = { amount: birr(1200), paidAt: '2026-01-14T07:00:00Z' };
    incomeId = (await village.members[1]!.by.does('enterIncome', { ...income, ...paid }, 'itemId')).itemId;
    await approvePayments(chair);
    await chair.goto(address);
    await chair.getByRole('link', { name: 'Call a meeting' }).click();
    await chair.getByLabel('Approve the accounts (net assets: 4,200.00 ETB)').check();
    await chair.getByRole('checkbox', { name: 'Pay a dividend' }).check();
    await expect(send(chair, 'Call meeting', { Amount: '9000' })).rejects.toThrow(/1,?200.00 ETB at most/);
    await send(chair, 'Call meeting', { Amount: '900' });
    await moveClock(server, '2026-01-22T08:00:00Z');
    for (const page of [chair, keeper, member]) await vote(page);
    expect(await textOf(member)).toMatch(/net assets of 4,200.00 ETB[^]*Bank\s+4,200.00 ETB/);
    await moveClock(server, '2026-01-23T08:00:00Z');
    await shows(member, 'You will receive 300.00 ETB.');
  });

  await step('pays the dividend, and the association approves what goes to an officer’s own firm', async () => {
    await openTask(keeper, 'Record payouts');
    expect(await textOf(keeper)).toContain('Presser 2');
    for (const firm of ['Presser 0', 'Presser 2']) await recordPayment(keeper, 'Record payouts', firm);
    await recordPayment(chair, 'Record payouts', 'Presser 1');
    for (const page of [chair, treasurer]) await approvePayments(page);
    await member.goto(`${server.url}/village/money`);
    expect(await textOf(member)).toMatch(/Capital\s+Settled[^]*1,000.00[^]*Dividend\s+Settled[^]*300.00/);
    expect(await read(keeper)).toMatch(/^(?![^]*Next step)[^]*Bank\s+3,300.00 ETB/);
  });

  await step('shows a member its dividend and its share, with their entries', async () => {
    await member.goto(`${server.url}/village`);
    await member.getByRole('link', { name: 'Was it worth it?' }).click();
    expect(await textOf(member)).toMatch(/300.00 ETB better off[^]*from consortia\s+300.00[^]*1,000.00\s+1,000.00/);
    await member.getByRole('table', { name: 'Dividends and surplus' }).getByRole('link').click();
    expect(await textOf(member)).toMatch(/Capital contribution[^]*1,000.00[^]*Dividends and surplus[^]*\s300.00/);
    expect(await textOf(member)).not.toContain('Total');
  });

  await step('pays no dividend that a loss after the last vote has used up', async () => {
    const book = address.split('/').at(-1);
    const by = village.members[1]!.by;
    const agenda = [{ subject: 'APPROVE_ACCOUNTS' }, { subject: 'PAY_OUT', amount: birr(300) }];
    const times = { startsAt: '2026-02-02T08:00:00Z', endsAt: '2026-02-02T10:00:00Z' };
    const call = { idempotencyKey: 'second', consortiumId: book, title: 'Second dividend', agenda, ...times };
    const { meetingId } = await by.does('callMeeting', call, 'meetingId');
    await moveClock(server, times.startsAt);
    for (const page of [chair, keeper, member]) await vote(page);
    const reversal = await by.does('reverseItem', { itemId: incomeId, reason: 'It never came.' }, proposals);
    await village.members[0]!.by.does('decide', verdict(reversal));
    // The net assets have changed, and a repeat still gets the first answer.
    expect(await by.does('callMeeting', call, 'meetingId')).toMatchObject({ meetingId });
    await moveClock(server, times.endsAt);
    const query = `{ consortium(id: "${book}") { meetings(first: 1) { nodes { items { result { outcome } } } } } }`;
    const { consortium } = await eventually(
      () => by.ask(query),
      (data) => data.consortium.meetings.nodes[0].items[1].result,
    );
    expect(consortium.meetings.nodes[0].items).toEqual(['PASSED', 'MOOT'].map((outcome) => ({ result: { outcome } })));
  });
});
