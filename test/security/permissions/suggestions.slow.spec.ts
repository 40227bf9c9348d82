import { range } from 'es-toolkit';
import { Listener } from '../../api/live/listener';
import { caughtUp } from '../../support/harness/caught-up';
import { eventually, moveClock, proposals, verdict, type Client } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found, giveRole, guest, kg } from '../../support/scenes/village';

const fields = 'status text unit answerCount totalQuantity answers(first: 9) { nodes { quantity } }';

test('A suggestion shows each person only what they need', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 4, ['coordinator', 'treasurer', 'inspector', 'agent']);
  const { coordinator, treasurer, inspector, agent } = village.by;
  const author = village.members[0]!;
  const answerer = village.members[1]!;
  const rival = village.members[2]!;
  await coordinator.doesApproved('changeRules', { membersMayStart: true });
  const sugar = { enterpriseId: author.enterpriseId, kind: 'PURCHASE', text: 'sugar', quantity: kg(7319) };
  const suggest = async (idempotencyKey: string): Promise<string> =>
    (await author.by.does('suggestJointAction', { ...sugar, idempotencyKey }, 'suggestion { id }'))['suggestion'].id;
  const suggestionId = await suggest('first');
  const answer = ({ by, enterpriseId }: typeof author, quantity: string) =>
    by.does('answerSuggestion', { suggestionId, enterpriseId, quantity });
  async function look(person: Client, id = suggestionId) {
    await caughtUp(server);
    return (await person.ask(`{ suggestion(id: "${id}") { ${fields} } }`)).suggestion;
  }
  const countOpen = async (person: Client) =>
    (await person.ask('{ suggestions(first: 1) { totalCount } }')).suggestions.totalCount;
  const onlyTheNumber = { answerCount: 2, totalQuantity: null, answers: { nodes: [] } };

  await step('sends a rival the number of answers as it changes', async () => {
    const listener = new Listener(server.url, await server.token(rival.login.subject), 'village');
    afterTest(() => listener.close());
    const heard = listener.subscribe(`subscription { suggestionsChanged(first: 20) { nodes { ${fields} } } }`);
    await heard.message();
    await answer(answerer, '4421.0');
    expect((await heard.message(({ nodes }) => nodes[0]?.answerCount === 2)).nodes).toMatchObject([onlyTheNumber]);
  });

  // secrets.slow.spec.ts searches all other answers and the pages for these quantities.
  await step('keeps the quantities from other members, also after the rules became OPEN', async () => {
    await coordinator.doesApproved('changeRules', { disclosure: 'OPEN' });
    expect(await look(rival.by)).toMatchObject(onlyTheNumber);
    expect(await look(author.by)).toMatchObject({ ...onlyTheNumber, answers: { nodes: [{ quantity: '7319' }] } });
  });

  await step('is managed only by the coordinators and treasurers of its cluster', async () => {
    const cluster = { name: 'Bakers', sector: 'Bread', territory: 'Adama', stage: 'UNDERPERFORMING' };
    const { clusterId } = await coordinator.does('createCluster', cluster, 'clusterId');
    const limitTo = (id: string) => giveRole(server, village, id, { role: 'COORDINATOR', clusterIds: [id] });
    expect(await look(await limitTo(village.clusterId))).toMatchObject({ totalQuantity: '11740' });
    for (const person of [rival.by, inspector, agent, await limitTo(clusterId)]) {
      expect(await look(person)).toMatchObject(onlyTheNumber);
      expect(await person.isRefused('closeSuggestion', { suggestionId })).toBe('NOT_PERMITTED');
    }
  });

  await step('is hidden from those who are neither members nor officers', async () => {
    const permit = { role: 'AUDITOR', scope: { purpose: 'Grant' }, end: '2026-12-01T00:00:00Z' };
    const auditor = await giveRole(server, village, 'auditor', permit);
    const agency = await giveRole(server, village, 'agency', { role: 'PROGRAMME' });
    for (const person of [auditor, agency, (await guest(server, village)).by])
      expect([await look(person), await countOpen(person)]).toEqual([null, 0]);
  });

  await step('shows all answers under OPEN, and is hidden once it is closed', async () => {
    const id = await suggest('second');
    expect(await look(rival.by, id)).toMatchObject({ totalQuantity: '7319' });
    await treasurer.does('closeSuggestion', { suggestionId: id });
    expect([await look(rival.by, id), await look(author.by, id)]).toMatchObject([null, { status: 'CLOSED' }]);
  });

  await step('keeps its limit under repeated and simultaneous requests', async () => {
    expect(await suggest('first')).toBe(suggestionId);
    const outcomes = await Promise.allSettled(range(5).map((index) => suggest(`race ${index}`)));
    expect(outcomes.filter(({ status }) => status === 'fulfilled')).toHaveLength(1);
  });

  await step('takes no second answer from a member’s duplicate entry', async () => {
    const { by, enterpriseId } = village.members[3]!;
    const join = await coordinator.does(
      'joinEntries',
      { duplicateId: enterpriseId, originalId: rival.enterpriseId },
      proposals,
    );
    await treasurer.does('decide', verdict(join));
    await caughtUp(server);
    expect(await by.isRefused('answerSuggestion', { suggestionId, enterpriseId })).toMatch(/NO_MANDATE|NOT_A_MEMBER/);
  });

  await step('ends with its member, and is erased with it', async () => {
    await answer(rival, '5');
    await answer(rival, '0.0');
    await coordinator.doesApproved('endMembership', { enterpriseId: answerer.enterpriseId, reason: 'Moved away.' });
    expect([await look(answerer.by), await look(treasurer)]).toMatchObject([
      null,
      { answerCount: 1, totalQuantity: '7319' },
    ]);
    await coordinator.doesApproved('endMembership', { enterpriseId: author.enterpriseId, reason: 'Moved away.' });
    expect(await look(rival.by)).toBeNull();
    expect(await rival.by.isRefused('answerSuggestion', { suggestionId, enterpriseId: rival.enterpriseId })).toBe(
      'NOT_FOUND',
    );
    await coordinator.does('eraseEntry', { id: author.enterpriseId, reason: 'OBJECTION' });
    expect(
      await eventually(
        () => look(treasurer),
        ({ text }) => !text,
        20_000,
      ),
    ).toMatchObject({ text: null, unit: null });
  });

  await step('expires after 30 days, and leaves a log that verifies', async () => {
    const fair = { enterpriseId: rival.enterpriseId, kind: 'FAIR', text: 'the spring fair' };
    const { suggestion } = await rival.by.does('suggestJointAction', fair, 'suggestion { id expiresAt }');
    expect(await countOpen(rival.by)).toBe(1);
    await moveClock(server, suggestion.expiresAt);
    expect([await look(rival.by, suggestion.id), await countOpen(rival.by)]).toMatchObject([{ status: 'EXPIRED' }, 0]);
    const { out } = await jointly(server.directory, ['audit', 'verify', server.directory, '--json']);
    expect(JSON.parse(out).faults).toEqual([]);
  });
});
