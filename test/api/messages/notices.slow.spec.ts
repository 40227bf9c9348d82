import { join } from 'node:path';
import { sumBy } from 'es-toolkit';
import { countSmsSegments } from '@jointly/messages';
import { openDatabase } from '@jointly/sqlite';
import { moveClock, proposals, verdict, type Client } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { freePort } from '../../support/harness/free-port';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { openCocoa } from '../../support/scenes/cocoa';
import { flour, recordRows } from '../../support/scenes/flour';
import { agreed, opened } from '../../support/scenes/mill';
import { statutes } from '../../support/scenes/statutes';
import { birr, evidence, found, kg, opening, type Village } from '../../support/scenes/village';
import { pressInService, slot } from '../../support/scenes/workshop';
import { phoneOf } from './crowd';
import { isReachedBy, Receivers } from './receivers';

let receivers: Receivers;
let settings: Record<string, string>;
let server: SpawnedServer;
let village: Village;

const email = 'hawi@example.org';

beforeEach(async () => {
  receivers = await Receivers.start();
  settings = { ...receivers.settings, JOINTLY_PORT: String(await freePort()) };
  server = await SpawnedServer.here(undefined, settings);
  village = await found(server, 'village', 5);
  // Two members share a telephone, and the last one wants no messages.
  const contacts = [{ email }, ...[1, 1, 2, 3].map((number) => ({ phone: phoneOf(number) }))];
  for (const [index, { personId }] of village.members.entries()) await isReachedBy(village, personId, contacts[index]!);
  await village.members[4]!.by.does('chooseMessages', { stopped: ['PHONE'] });
}, 120_000);

afterEach(async () => {
  await server?.discard();
  await receivers?.stop();
});

const previewQuery = `query ($actionId: ID, $text: String!) { noticePreview(actionId: $actionId, text: $text) {
  memberCount unreachedNames mailCount textMessage textMessageCount waitsForMorning refusal { code } } }`;

const preview = async (text: string, actionId?: string) =>
  (await village.by.coordinator.ask(previewQuery, { text, actionId }))['noticePreview'];

const readBoard = async (by: Client, actionId?: string) =>
  (await by.ask('query ($actionId: ID) { noticeBoard(actionId: $actionId) { notices { text } } }', { actionId }))[
    'noticeBoard'
  ].notices;

const postsWith = (words: string) => receivers.posts.filter(({ text }) => text.includes(words));

async function reachesAll(words: string): Promise<void> {
  for (const to of [email, phoneOf(1), phoneOf(2)]) await receivers.told(to, words);
}

/** Opens one action of each kind. Each comes with the mutation by which a member takes part. */
async function openEachKind(): Promise<[actionId: string, mutation: string, input: object][]> {
  const { by, clusterId, members } = village;
  const create = async (mutation: string, input: object, id: string) =>
    (await by.coordinator.does(mutation, input, id))[id];
  const roundId = await opened(village, (await agreed(village)).agreementId, 1);
  const purchaseId = await create('openBulkPurchase', opening(village), 'purchaseId');
  await by.coordinator.does('inviteEnterprises', {
    purchaseId,
    enterpriseIds: members.map((member) => member.enterpriseId),
  });
  const saleId = await openCocoa(village);
  const assetId = await pressInService(village);
  const fair = { clusterId, title: 'Fair', purpose: 'To find buyers', salesRule: 'Ordered there' };
  const actionId = await create('openCampaign', fair, 'campaignId');
  await by.coordinator.does('openFunding', { actionId, target: birr(900), closesAt: '2027-01-01T00:00:00Z' });
  const company = { clusterId, title: 'REOP plc', registrationDueAt: '2027-01-01T00:00:00Z' };
  const consortiumId = await create(
    'proposeConsortium',
    { ...company, rulePackId: 'ethiopia_plc', rules: statutes() },
    'consortiumId',
  );
  const markId = await create(
    'setUpQualityMark',
    { title: 'Cold', requirements: 'Cold', years: 3, evidence },
    'markId',
  );
  return [
    [roundId, 'setBasket', { roundId, lines: [{ article: 'S1', quantity: '1' }] }],
    [purchaseId, 'registerDemand', { purchaseId, quantity: kg(100), termsVersion: 1 }],
    [saleId, 'promiseToSell', { saleId, promised: [{ grade: 'fermented', quantity: kg(50) }] }],
    [assetId, 'requestBooking', { assetId, ...slot(9, '09:00', '11:00') }],
    [actionId, 'pledge', { actionId, amount: birr(10) }],
    [consortiumId, 'signStatutes', { consortiumId, shares: 1, statutesVersion: 1 }],
    [markId, 'applyForMark', { markId, products: ['Oil'], criteriaVersion: 1 }],
  ];
}

test('A notice about a joint action of any kind is for those who take part', async () => {
  const { by, members } = village;
  const { by: member, enterpriseId } = members[0]!;
  const actions = await openEachKind();
  for (const [actionId, mutation, input] of actions) {
    await member.does(mutation, { ...input, enterpriseId });
    expect([mutation, await preview('Hello', actionId)]).toMatchObject([mutation, { memberCount: 1, mailCount: 1 }]);
  }
  const record = flour(village, { rows: recordRows(village, 10, 20) });
  const recorded = await by.coordinator.does('recordJointAction', record, `recordId ${proposals}`);
  await by.treasurer.does('decide', verdict(recorded));
  expect(await preview('Hello', recorded['recordId'])).toMatchObject({ memberCount: 2 });

  const [actionId] = actions[0]!;
  await by.treasurer.does('sendNotice', { actionId, text: 'Bring bags.' });
  await receivers.told(email, 'Bring bags.');
  expect(await readBoard(member, actionId)).toEqual([{ text: 'Bring bags.' }]);
  expect(await readBoard(members[1]!.by, actionId)).toEqual([]);

  const [markId] = actions.at(-1)!;
  await by.coordinator.does('sendNotice', { actionId: markId, text: 'Bring samples.' });
  const readHome = async (reader: Client) =>
    (await reader.ask('{ noticeBoard(withOwnActions: true) { notices { subject { id } } } }'))['noticeBoard'].notices;
  expect(await readHome(member)).toEqual([{ subject: { id: markId } }, { subject: { id: actionId } }]);
  expect(await readHome(members[1]!.by)).toEqual([]);
});

test('A notice sends what its preview counted, once', async () => {
  const { coordinator } = village.by;

  await step('the count holds for any script, and for a request that is sent twice', async () => {
    const texts = { Plain: ' – “très tôt”', Braces: '{€}'.repeat(30), Amharic: 'ሰላም'.repeat(90) };
    const counts = [];
    for (const [word, rest] of Object.entries(texts)) {
      const notice = { text: `${word}${rest}\r\nBcc: a@example.org`, idempotencyKey: `notice-in-${word}` };
      const { textMessage, textMessageCount, unreachedNames } = await preview(notice.text);
      await Promise.all([coordinator.does('sendNotice', notice), coordinator.does('sendNotice', notice)]);
      await receivers.until(() => postsWith(word).length >= 2, word);
      expect(postsWith(word).map(({ text }) => text)).toEqual([textMessage, textMessage]);
      expect(sumBy(postsWith(word), ({ text }) => countSmsSegments(text))).toBe(textMessageCount);
      expect(unreachedNames).toEqual(['Presser 4']);
      counts.push(textMessageCount);
    }
    expect(counts).toEqual([2, 4, 10]);
    await reachesAll('Braces');
    expect(receivers.mails.filter(({ head }) => head.includes('Bcc'))).toEqual([]);
  });

  await step('the preview and the mutation refuse the same texts', async () => {
    for (const text of [' \n', 'a'.repeat(301)])
      expect(await coordinator.isRefused('sendNotice', { text })).toBe((await preview(text)).refusal.code);
  });

  await step('a notice waits at night, and is not sent if it is withdrawn by then', async () => {
    await moveClock(server, '2026-01-05T20:00:00.000Z');
    expect(await preview('Mistake')).toMatchObject({ waitsForMorning: true });
    const { noticeId } = await coordinator.does('sendNotice', { text: 'Mistake' }, 'noticeId');
    await coordinator.does('sendNotice', { text: 'Overnight' });
    await coordinator.does('withdrawNotice', { noticeId });
    await moveClock(server, '2026-01-06T04:00:00.000Z');
    await reachesAll('Overnight');
    expect(postsWith('Mistake')).toEqual([]);
  });

  await step('the log verifies and hides the text, and a rebuild sends nothing again', async () => {
    await server.stop();
    const log = openDatabase(join(server.directory, 'log/log.db'), { readonly: true });
    expect(log.prepare("SELECT count(*) FROM events WHERE body LIKE '%Overnight%'").pluck().get()).toBe(0);
    log.close();
    for (const command of [
      ['audit', 'verify', server.directory],
      ['projections', 'rebuild'],
    ])
      expect(await jointly(server.directory, command)).toMatchObject({ code: 0 });
    server = await SpawnedServer.here(server.directory, settings);
    await moveClock(server, '2026-01-06T06:00:00.000Z');
    await coordinator.does('sendNotice', { text: 'Afterwards' });
    await reachesAll('Afterwards');
    expect(['Plain', 'Overnight'].map((word) => postsWith(word).length)).toEqual([2, 2]);
  });
});
