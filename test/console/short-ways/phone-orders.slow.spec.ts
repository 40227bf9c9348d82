import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict, type Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { openForCalls } from '../../support/scenes/phone-orders';
import { birr, found, kg, type Village } from '../../support/scenes/village';
import { slot } from '../../support/scenes/workshop';
import { choose, send, type Page } from '../driver';
import { jointly } from '../../support/harness/command-line';
import { isReachedBy, Receivers } from '../../api/messages/receivers';
import { linksFor } from '../../support/harness/sign-in';
import { HttpPage } from '../driver/http-page';
import { step } from '../../support/harness/story';

let server: SpawnedServer;
let receivers: Receivers;
let village: Village;
let ids: Awaited<ReturnType<typeof openForCalls>>;
let coordinator: Page;
let treasurer: Page;
let member: Page;
type Folder = keyof typeof ids;

async function signIn(person: Client): Promise<Page> {
  const page = new HttpPage();
  page.publicOrigin = receivers.settings['JOINTLY_PUBLIC_URL'];
  const [link] = await linksFor(server, village, [person]);
  await page.goto(server.url + new URL(link!).pathname);
  await page.getByRole('button', { name: 'Sign in' }).click();
  return page;
}

beforeAll(async () => {
  receivers = await Receivers.start();
  server = await SpawnedServer.here(undefined, receivers.settings);
  village = await found(server, 'village', 6);
  ids = await openForCalls(village);
  const { by, members } = village;
  coordinator = await signIn(by.coordinator);
  treasurer = await signIn(by.treasurer);
  member = await signIn(members[0]!.by);
}, 120_000);
afterAll(() => server.discard().then(() => receivers.stop()));

const idOf = (index: number) => village.members[index]!.enterpriseId;
const textOf = (page: Page) => page.getByRole('main').innerText();
const rowOf = (name: string) => coordinator.getByRole('group', { name });
const enter = (folder: Folder, ...rows: object[]) =>
  village.by.coordinator.say('recordPhoneOrders', { actionId: ids[folder], rows }, proposals);

async function open(page: Page, folder: Folder): Promise<Page> {
  await caughtUp(server);
  await page.goto(`${server.url}/village/${folder}/${ids[folder]}`);
  return page;
}

const openGrid = async (folder: Folder) =>
  (await open(coordinator, folder)).getByRole('link', { name: /s by phone$/ }).click();

async function statusOf(entered: Awaited<ReturnType<typeof enter>>): Promise<string> {
  await caughtUp(server);
  const query = `{ node(id: "${entered['proposals'][0].id}") { ... on Proposal { status } } }`;
  return (await village.by.treasurer.ask(query)).node.status;
}

const kinds = [
  {
    folder: 'rounds',
    own: 'setBasket',
    idField: 'roundId',
    label: 'Salt',
    answer: { lines: [{ article: 'S1', quantity: '7' }] },
  },
  {
    folder: 'purchases',
    own: 'makeCommitment',
    idField: 'purchaseId',
    label: 'kg',
    answer: { quantity: kg(7), maximumLandedUnitPrice: birr(11) },
  },
  {
    folder: 'sales',
    own: 'promiseToSell',
    idField: 'saleId',
    label: 'kg',
    answer: { promised: [{ grade: 'fermented', quantity: kg(7) }] },
  },
  { folder: 'campaigns', own: 'pledge', idField: 'actionId', label: 'Amount', answer: { amount: birr(7) } },
] as const;

async function takeCalls({ folder, own, idField, label, answer }: (typeof kinds)[number]): Promise<void> {
  const fieldOf = (index: number) => rowOf(`Presser ${index}`).getByLabel(label).first();
  const enteredRow = (index: number) => coordinator.getByRole('row').filter({ hasText: `Presser ${index}` });
  const answerItself = (index: number) =>
    village.members[index]!.by.does(own, {
      [idField]: ids[folder],
      enterpriseId: idOf(index),
      ...answer,
      ...(folder === 'purchases' && { termsVersion: 1 }),
    });

  await step('A refused row stays on screen, and the others are confirmed in one form', async () => {
    await openGrid(folder);
    for (const index of [0, 1, 2]) await fieldOf(index).fill('4');
    await answerItself(2);
    await coordinator.getByRole('button', { name: 'Send for confirmation' }).click();
    expect(await rowOf('Presser 2').innerText()).toContain('has answered itself');
    expect([await fieldOf(2).inputValue(), await rowOf('Presser 0').count()]).toEqual(['4', 0]);
    const membersPage = await textOf(await open(member, folder));
    expect(membersPage).toMatch(/by phone[^]*Reject/i);
    expect(membersPage).not.toContain('Presser 1');
    await send(await open(treasurer, folder), 'Approve selected');
    await openGrid(folder);
    expect(await enteredRow(1).innerText()).toMatch(/4[^]*Confirmed/);
  });

  await step('Rows are corrected and withdrawn after their confirmation', async () => {
    await choose(coordinator, 'Correct', enteredRow(0));
    expect(Number(await fieldOf(0).inputValue())).toBe(4);
    await fieldOf(0).fill('6');
    await send(coordinator, 'Send for confirmation');
    await send(await open(member, folder), 'Approve');
    await openGrid(folder);
    expect(await enteredRow(0).innerText()).toMatch(/6[^]*Confirmed/);
    await choose(coordinator, 'Withdraw', enteredRow(0));
    await send(coordinator, 'Withdraw');
    await send(await open(treasurer, folder), 'Approve');
    expect(await enter(folder, { enterpriseId: idOf(0), isWithdrawal: true })).toMatchObject({
      userErrors: [],
      proposals: [],
    });
  });

  await step('Rows need a second person, and add nothing when they are sent again', async () => {
    const row = { enterpriseId: idOf(3), ...answer };
    const entered = await enter(folder, row, row);
    expect(entered.userErrors).toMatchObject([{ path: 'rows.1.enterpriseId' }]);
    expect(await village.by.coordinator.isRefused('decide', verdict(entered))).toBe('SAME_PERSON');
    const { by: competitor } = village.members[4]!;
    expect(await competitor.isRefused('decide', verdict(entered))).toBe('NOT_PERMITTED');
    expect(await competitor.isRefused('recordPhoneOrders', { actionId: ids[folder], rows: [row] })).toBe(
      'NOT_PERMITTED',
    );
    expect(await enter(folder, row)).toMatchObject({ userErrors: [], proposals: [] });
    await village.by.treasurer.does('decide', verdict(entered));
    expect(await enter(folder, row)).toMatchObject({ userErrors: [], proposals: [] });
  });

  await step('Rows end when the member rejects them or answers itself', async () => {
    const row = { enterpriseId: idOf(4), ...answer };
    await village.members[4]!.by.does('decide', verdict(await enter(folder, row), 'AGAINST', 'I did not phone.'));
    const entered = await enter(folder, row);
    await answerItself(4);
    expect(await statusOf(entered)).toBe('REJECTED');
  });
}

test('Members order, promise, pledge and book by phone', async () => {
  for (const kind of kinds) await step(kind.folder, () => takeCalls(kind));

  await step('A booking by phone names its member, and can be moved while it waits', async () => {
    await openGrid('equipment');
    for (const [label, text] of Object.entries({
      Member: 'Preser 0',
      From: '2026-01-13T09:00',
      Until: '2026-01-13T11:00',
    }))
      await rowOf('Row 1').getByLabel(label).fill(text);
    await coordinator.getByRole('button', { name: 'Send for confirmation' }).click();
    await coordinator.getByLabel('Do you mean').selectOption({ label: 'Presser 0' });
    await coordinator.getByRole('button', { name: /^Add .*rows/ }).click();
    await rowOf('Row 10').waitFor();
    await send(coordinator, 'Send for confirmation');
    await openGrid('equipment');
    await choose(coordinator, 'Correct');
    await send(coordinator, 'Send for confirmation', { From: '2026-01-14T09:00', Until: '2026-01-14T11:00' });
    await send(await open(member, 'equipment'), 'Approve');
    await openGrid('equipment');
    expect(await coordinator.getByRole('row').filter({ hasText: 'Presser 0' }).innerText()).toMatch(/14[^]*Confirmed/);
  });

  await step('A member’s own booking ends only the waiting booking that it overlaps', async () => {
    const enterpriseId = idOf(1);
    const morning = await enter('equipment', { enterpriseId, ...slot(15, '09:00', '11:00') });
    const afternoon = await enter('equipment', { enterpriseId, ...slot(15, '14:00', '16:00') });
    await village.members[1]!.by.does('requestBooking', {
      assetId: ids.equipment,
      enterpriseId,
      ...slot(15, '10:00', '12:00'),
    });
    expect([await statusOf(morning), await statusOf(afternoon)]).toEqual(['REJECTED', 'OPEN']);
  });

  await step('A member’s own withdrawal is an answer that no call replaces', async () => {
    const enterpriseId = idOf(3);
    await village.members[3]!.by.does('withdrawPledge', { actionId: ids.campaigns, enterpriseId });
    expect((await enter('campaigns', { enterpriseId, amount: birr(7) })).userErrors).toMatchObject([
      { code: 'MEMBER_HAS_ANSWERED' },
    ]);
  });

  await step('Waiting rows hold up an officer’s closing, and can be confirmed after the deadline', async () => {
    const enterpriseId = idOf(5);
    const waiting = [
      await enter('purchases', { enterpriseId, ...kinds[1].answer }),
      await enter('campaigns', { enterpriseId: idOf(1), isWithdrawal: true }),
      await enter('purchases', { enterpriseId: idOf(1), isWithdrawal: true }),
      await enter('campaigns', { enterpriseId, ...kinds[3].answer }),
    ];
    const booking = await enter('equipment', { enterpriseId, ...slot(16, '09:00', '11:00') });
    const email = 'caller@example.org';
    await village.by.treasurer.does('decide', verdict(await enter('sales', { enterpriseId, ...kinds[2].answer })));
    await enter('rounds', { enterpriseId, ...kinds[0].answer });
    await caughtUp(server);
    await isReachedBy(village, village.members[5]!.personId, { email });
    for (const text of ['7 kg, for at most 11.00 ETB per kg', '“Cocoa” now binds you', 'Salt: 7 pieces'])
      await receivers.told(email, text);
    const { coordinator: officer } = village.by;
    expect(await officer.isRefused('confirmPurchase', { purchaseId: ids.purchases })).toBe('PHONE_ORDERS_WAIT');
    expect(await officer.isRefused('closeFunding', { actionId: ids.campaigns })).toBe('PHONE_ORDERS_WAIT');
    const promise = await enter('sales', { enterpriseId: idOf(0), ...kinds[2].answer });
    await moveClock(server, '2026-01-16T10:00:00.000Z');
    expect(await statusOf(booking)).toBe('LAPSED');
    await receivers.told(email, 'Nobody confirmed your answer by phone');
    expect(await textOf(await open(await signIn(officer), 'equipment'))).toContain(
      '2 answers by phone were not confirmed in time',
    );
    await moveClock(server, '2026-02-10T08:00:00.000Z');
    for (const { folder, answer } of [kinds[1], kinds[3]])
      expect((await enter(folder, { enterpriseId: idOf(0), ...answer })).userErrors[0]?.code).toMatch(/_CLOSED$/);
    for (const entered of waiting) await village.by.treasurer.does('decide', verdict(entered));
    // A sale's deadline waits for the decision.
    await village.by.treasurer.does('decide', verdict(promise));
    await officer.does('confirmPurchase', { purchaseId: ids.purchases });
  });

  await step('The log of all these orders verifies', async () => {
    expect((await jointly(server.directory, ['audit', 'verify', server.directory])).out).toContain(
      'No fault was found',
    );
  });
});
