import { signedIn } from '../../support/harness/sign-in';
import { step } from '../../support/harness/story';
import { birr } from '../../support/scenes/village';
import { answersTo, everyQuestion, filesIn, pagesFor, serverForLongQuestions } from './reading';
import { markers, patternOf, upload, villageWithSecrets, type Secret } from './secrets';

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
};

test('Each confidential value of an association reaches exactly the people who may see it', async () => {
  const server = await serverForLongQuestions();
  const { village, readers, statement, receipt, purchaseId, assetId, priceListId } = await villageWithSecrets(server);
  const { enterpriseId, personId } = village.members[0]!;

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
    const ids = {
      enterpriseId,
      partyId: enterpriseId,
      clusterId: village.clusterId,
      purchaseId,
      id: purchaseId,
      actionId: assetId,
      assetId,
    };
    const about = Object.fromEntries(Object.entries(ids).map(([name, id]) => [name, JSON.stringify(id)]));
    const questions = await everyQuestion(server, village.by.coordinator, [enterpriseId, personId, priceListId], about);
    const answers = await answersTo(questions, Object.values(readers));
    // Everybody also tries the addresses that only others have links to.
    const paths = new Set(['/village']);
    const unexpected: string[] = [];
    const missing: string[] = [];
    const { COORDINATOR, owner, ...others } = readers;
    for (const [who, reader] of Object.entries({ COORDINATOR, owner, ...others })) {
      const pages = await pagesFor(await signedIn(server, reader!), [...paths]);
      if (reader === COORDINATOR || reader === owner) for (const [path] of pages) paths.add(path);
      const read = [...pages, ...(answers.get(reader!) ?? [])];
      read.push(...(await filesIn(read, server)));
      for (const [secret, marker] of Object.entries(markers)) {
        const pattern = patternOf(marker);
        const found = read.filter(([, text]) => pattern.test(text)).map(([where]) => where);
        const mayRead = readersOf[secret as Secret].includes(who);
        if (found.length > 0 && !mayRead) unexpected.push(`${who} finds ${secret} in ${found.slice(0, 3).join(', ')}`);
        if (found.length === 0 && mayRead) missing.push(`${who} does not find ${secret}`);
      }
    }
    expect({ unexpected, missing }).toEqual({ unexpected: [], missing: [] });
  });
});
