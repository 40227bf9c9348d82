import { union } from 'es-toolkit';
import { isLongRun } from '../../support/harness/long-run';
import { step } from '../../support/harness/story';
import { birr } from '../../support/scenes/village';
import { markers, type Secret } from './markers';
import { listFaultsInData } from './queries-with-data';
import { readEverything, serverForLongQuestions } from './reading';
import { upload, villageWithSecrets } from './secrets';
import { subjectOf } from './secrets-subject';
import { listSurprises } from './surprises';

const books = ['COORDINATOR', 'TREASURER', 'AUDITOR'];
const totals = ['AWARD_COMMITTEE', 'CDA', 'COMMISSION', 'INSPECTOR', 'VERIFIER'];
const members = ['owner', 'rival', 'rival who mediates'];
const inside = [...books, ...totals, ...members, 'MEDIATOR', 'PROGRAMME'];

/** Who finds each secret. Everybody else must not, so a new role finds none until it is entered here. */
const readersOf: Readonly<Record<Secret, readonly string[]>> = {
  'the amount of a payment': [...books, 'owner'],
  'the reference of a payment': [...books, 'owner'],
  'a payment that waits': [...books, 'owner'],
  'the bank statement': books,
  'an expense': books,
  'the receipt of an expense': books,
  'an opening balance': [...books, 'owner'],
  'the paper of the opening list': books,
  'a member’s receipt': [...books, 'owner'],
  'a demand': [...books, 'owner'],
  'a pledge on paper': [...books, 'owner'],
  // Officers may compare it with its paper, but an agent is impartial and a rival is not asked to.
  'a pledge that waits': [...books, ...totals.filter((role) => role !== 'CDA'), 'MEDIATOR', 'owner'],
  'a basket': [...books, 'owner', 'INSPECTOR'],
  'a basket that was ordered': [...books, 'owner', 'INSPECTOR'],
  'a row of a record': [...books, 'owner'],
  'the bill of a record': books,
  'a record that waits': [...books, ...totals],
  'a firm’s sales': [...books, 'owner'],
  'a dispute': [...books, 'owner', 'COMMISSION', 'MEDIATOR'],
  'a telephone number': ['COORDINATOR', 'TREASURER', 'owner'],
  'a plot': ['COORDINATOR', 'TREASURER', 'owner', 'INSPECTOR'],
  'the signed list of a training': [...books, ...totals],
  'a price list that no round uses': [...books, ...totals],
  'a sign-out in the export': ['AUDITOR'],
  'a fair that the former member paid for': [...inside, 'former member'],
  'a purchase that it left': inside,
  'a later price': inside,
  'a later member': [...inside, 'auditor of 2025'],
  'later minutes': [...inside, 'auditor of 2025'],
  'a commitment': [...books, 'owner'],
  'the text of a suggestion': ['COORDINATOR', 'TREASURER', ...totals, ...members, 'MEDIATOR'],
  // The auditor finds these two only in the export of the log.
  'the quantity that a suggestion asks for': [...books, 'owner'],
  'an answer to a suggestion': books,
  'the total of a suggestion': ['COORDINATOR', 'TREASURER'],
  'the title of a split': [...books, ...totals, 'owner', 'rival'],
  'the shop of a split': [...books, ...totals, 'owner', 'rival'],
  'the account that a split is paid to': [...books, 'owner', 'rival'],
  'the total of a split': [...books, ...totals, 'owner'],
  'a third member’s share of a split': [...books, 'owner'],
  'the receipt of a split': [...books, 'owner'],
  'an objection to a split': books,
  'a dispute about dues': ['COORDINATOR', 'TREASURER', 'owner', 'COMMISSION', 'MEDIATOR'],
  'a member’s tax number on an invoice': [...books, 'owner'],
  'a payment record': ['COORDINATOR', 'TREASURER', 'owner'],
  'the passphrase of the archive': books,
  'a notice to members': ['COORDINATOR', 'TREASURER', ...totals, ...members, 'MEDIATOR'],
  'the name of a program’s key': [...books, 'auditor of 2025'],
  'a request to join': ['COORDINATOR', 'TREASURER'],
  // Any officer can approve a request, and that confirms the phone number.
  'the number in a request to join': ['COORDINATOR', 'TREASURER', ...totals, 'MEDIATOR', 'rival who mediates'],
};

/**
 * Every reader asks the whole API, from which the pages get their data. In CI, only these readers also open the pages.
 * lone-buyer.slow.spec.ts opens them as an auditor and as an officer who sees totals, and the long run as everybody.
 */
const readersOfPagesInCi = ['COORDINATOR', 'owner', 'rival who mediates', 'former member'];

test('Each confidential value of an association reaches exactly the people who may see it', async () => {
  const server = await serverForLongQuestions();
  const scene = await villageWithSecrets(server);
  const { village, readers, statement, receipt } = scene;

  await step('can’t be cited by a member who only knows their hash', async () => {
    const { by: rival } = village.members[2]!;
    const [{ id: itemId }] = (await rival.ask('{ myObligations { id } }')).myObligations;
    const notice = { itemId, amount: birr(1), paidAt: '2026-01-05T06:00:00Z', through: 'BANK' };
    for (const evidence of [statement, receipt])
      expect(await rival.isRefused('reportPayment', { ...notice, evidence })).toBe('NOT_PERMITTED');
    const minutes = { clusterId: village.clusterId, body: 'COMMISSION', heldAt: notice.paidAt, decided: 'Nothing.' };
    const { agent, coordinator } = village.by;
    expect(await agent.isRefused('recordClusterMinutes', { ...minutes, evidence: statement })).toBe('NOT_PERMITTED');
    // Two people can have the same file.
    await coordinator.does('recordClusterMinutes', {
      ...minutes,
      evidence: await upload(server, 'coordinator', 'Ours'),
    });
    await agent.does('recordClusterMinutes', { ...minutes, evidence: await upload(server, 'agent', 'Ours') });
  });

  await step('are in the answers, pages and downloads of exactly the people whom the table names', async () => {
    const onPages = isLongRun ? union(readersOfPagesInCi, Object.keys(readers)) : readersOfPagesInCi;
    const reading = await readEverything(server, { ...(await subjectOf(scene)), readers, onPages });
    expect([...listSurprises(reading, markers, readersOf), ...listFaultsInData('secrets', reading)]).toEqual([]);
  });
});
