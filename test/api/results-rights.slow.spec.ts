import { caughtUp } from '../support/harness/caught-up';
import { moveClock, type Client } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest } from '../support/harness/story';
import { decide, foundCompany, paysShares, registerCompany } from '../support/scenes/company';
import { agreed, billed, opened } from '../support/scenes/mill';
import { statutes } from '../support/scenes/statutes';
import { birr, found, giveRole, type Village } from '../support/scenes/village';

type Member = Village['members'][number];

async function begin() {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  return { server, village: await found(server, 'village', 3) };
}

test('Somebody who may see only totals gets a joint action’s totals only if it has at least three participants', async () => {
  const { server, village } = await begin();
  const { agreementId } = await agreed(village);
  async function totalsOfRound(number: number, quantities: readonly string[]) {
    const roundId = await opened(village, agreementId, number);
    for (const [place, quantity] of quantities.entries()) {
      const { by, enterpriseId } = village.members[place] as Member;
      await by.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'S1', quantity }] });
    }
    await billed(village, roundId, `A-${number}`);
    await caughtUp(server);
    const query = `{ orderRound(id: "${roundId}") { results { participants { k } account { billed { amount } } } } }`;
    return [
      (await village.by.agent.ask(query)).orderRound.results,
      (await village.by.treasurer.ask(query)).orderRound.results,
    ];
  }
  const account = { billed: { amount: '530.00' } };
  expect(await totalsOfRound(1, ['50', '50'])).toEqual([null, { participants: { k: 2 }, account }]);
  expect(await totalsOfRound(2, ['50', '30', '20'])).toEqual([
    { participants: { k: 3 }, account: null },
    { participants: { k: 3 }, account },
  ]);
});

/** The answer, or why there is none. */
async function askResults(by: Client, args: string, selection: string) {
  const { body } = await by.inTurn(`{ results(${args}) { total { ${selection} } } }`, {});
  return body.data?.results?.total ?? body.errors?.[0].extensions.code ?? body.extensions.withheld[0].reason;
}

test('A consortium’s officer can read the consortium’s results, and is refused those of the association', async () => {
  const { server, village } = await begin();
  const [chair, owner] = village.members as [Member, Member];
  const company = { title: 'REOP plc', registrationDueAt: '2027-01-01T00:00:00Z', rulePackId: 'ethiopia_plc' };
  const proposal = { ...company, clusterId: village.clusterId, rules: statutes() };
  const { consortiumId } = await village.by.coordinator.does('proposeConsortium', proposal, 'consortiumId');
  await foundCompany(village, consortiumId);
  await paysShares(village, birr(20_000));
  await registerCompany(village, consortiumId);
  const agenda = [{ subject: 'ELECT', personId: chair.personId, office: 'CHAIR' }];
  await decide(server, village, {
    consortiumId,
    agenda,
    startsAt: '2026-02-02T08:00:00Z',
    endsAt: '2026-02-02T10:00:00Z',
  });
  await caughtUp(server);
  const ask = ({ by }: Member, book: string) =>
    askResults(by, `book: "${book}"`, 'participants { k n } account { invested { amount } }');
  expect(await ask(chair, consortiumId)).toEqual({
    participants: { k: 3, n: 3 },
    account: { invested: { amount: '60000.00' } },
  });
  expect([await ask(chair, 'association'), await ask(owner, consortiumId)]).toEqual(['FORBIDDEN', 'FORBIDDEN']);
});

test('An auditor sees dues as they stood at the end of the permit', async () => {
  const { server, village } = await begin();
  const { treasurer } = village.by;
  const period = { periodStartsAt: '2025-12-31T21:00:00Z', periodEndsAt: '2026-12-31T21:00:00Z' };
  await treasurer.doesApproved('proposeDues', {
    title: 'Dues',
    ...period,
    dueAt: '2026-01-20T00:00:00Z',
    rates: [{ amount: birr(200) }],
  });
  await moveClock(server, '2026-03-10T08:00:00Z');
  const { myObligations } = await (village.members[0] as Member).by.ask('{ myObligations { id } }');
  await treasurer.doesApproved('writeOff', { itemId: myObligations[0].id, reason: 'It has closed.' });
  const scope = { purpose: 'January', end: '2026-02-01T00:00:00Z' };
  const auditor = await giveRole(server, village, 'auditor', { role: 'AUDITOR', scope, end: '2026-06-01T00:00:00Z' });
  await caughtUp(server);
  const ask = (by: Client, args = 'periodEndsAt: "2026-06-01T00:00:00Z"') =>
    askResults(by, args, 'account { unpaid { amount } writtenOff { amount } }');
  expect(await ask(treasurer)).toEqual({ account: { unpaid: { amount: '400.00' }, writtenOff: { amount: '200.00' } } });
  expect(await ask(auditor)).toEqual({ account: { unpaid: { amount: '600.00' }, writtenOff: { amount: '0.00' } } });
  expect(await ask(auditor, 'periodStartsAt: "2026-03-01T00:00:00Z", periodEndsAt: "2026-04-01T00:00:00Z"')).toBe(
    'BAD_USER_INPUT',
  );
});

test('Only those who see a member’s account learn of its unpaid and changed bills', async () => {
  const { village } = await begin();
  const [member, rival] = village.members as [Member, Member];
  const roundId = await opened(village, (await agreed(village)).agreementId, 1);
  const query = `{ enterprise(id: "${member.enterpriseId}") { unpaidBills { overdue } }
    orderRound(id: "${roundId}") { billChanges(enterpriseId: "${member.enterpriseId}") { writtenOff { amount } } } }`;
  for (const by of [rival.by, village.by.agent])
    expect(await by.ask(query)).toEqual({ enterprise: { unpaidBills: null }, orderRound: { billChanges: null } });
  expect(await member.by.ask(query)).toEqual({
    enterprise: { unpaidBills: { overdue: 0 } },
    orderRound: { billChanges: { writtenOff: { amount: '0.00' } } },
  });
});
