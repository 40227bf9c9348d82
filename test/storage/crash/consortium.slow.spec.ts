import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { openSqliteFeed, type SequencedEvent } from '@jointly/event-store';
import type { AssociationId } from '@jointly/kernel';
import { allOf } from '../contract/example-events';
import { Client, eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { foundCompany } from '../../support/scenes/company';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { statutes } from '../../support/scenes/statutes';
import { birr, evidence, found } from '../../support/scenes/village';
import { isLongRun, longRounds } from '../../support/harness/long-run';

const rounds = isLongRun ? longRounds : 1;

async function wholeLog(directory: string, association: string): Promise<SequencedEvent[]> {
  const feed = openSqliteFeed(join(directory, 'log'));
  const events = await allOf(feed.readAssociation(association as AssociationId));
  await feed.close();
  return events;
}

const of = (log: readonly SequencedEvent[], type: string) => log.filter((event) => event.type === type);
const posted = (log: readonly SequencedEvent[], id: string) =>
  of(log, 'ItemPosted').flatMap(({ data }) =>
    (data['itemId'] as string).startsWith(id) ? [(data['amount'] as { minor: number }).minor] : [],
  );

test(`after ${rounds} kills (kill -9) during a consortium’s registration, decision and exit, each effect has happened once`, async () => {
  let server = await SpawnedServer.start();
  const { directory } = server;
  /** The server dies within a moment of being asked, and another one is asked again. */
  const amid = async (ask: () => Promise<unknown>) => {
    const asking = ask().catch(() => undefined);
    await pause(Math.random() * 50);
    await server.stop('SIGKILL');
    await asking;
    server = await SpawnedServer.start(directory);
    await ask();
  };
  for (let round = 0; round < rounds; round++) {
    const association = `village${round}`;
    const village = await found(server, association, 4);
    const by = (who: string) => Client.of(server, `${who}@${association}`, association);
    const { coordinator, cashier, treasurer } = village.by;
    const year = 2026 + round;
    const proposal = { clusterId: village.clusterId, title: 'REOP plc', rules: statutes({ EXIT_NOTICE_DAYS: '1' }) };
    const { consortiumId } = await coordinator.does(
      'proposeConsortium',
      { ...proposal, registrationDueAt: `${year}-12-01T00:00:00Z` },
      'consortiumId',
    );
    await foundCompany(village, consortiumId);
    for (const { enterpriseId: id } of village.members.slice(0, 3)) {
      const payment = { direction: 'IN', amount: birr(20_000), reference: 'Share', paidAt: '2026-01-05T08:00:00Z' };
      const payments = [{ party: { kind: 'MEMBER', id }, ...payment }];
      await treasurer.does('decide', verdict(await cashier.does('enterPayments', { payments }, proposals)));
    }
    const company = {
      name: 'REOP plc',
      registrationNumber: 'ET-REOP',
      kind: 'CONSORTIUM',
      size: 'MICRO',
      sector: 'Oil',
    };
    const { enterpriseId } = await coordinator.does(
      'registerEnterprise',
      { ...company, clusterId: village.clusterId },
      'enterpriseId',
    );
    const registration = { consortiumId, enterpriseId, evidence, idempotencyKey: 'registration' };
    await amid(async () => (await by('coordinator')).does('registerConsortium', registration));

    const startsAt = `${year}-03-02T08:00:00Z`;
    const endsAt = `${year}-03-02T10:00:00Z`;
    const agenda = [
      { subject: 'ELECT', personId: village.members[0]!.personId, office: 'CHAIR' },
      { subject: 'APPROVE_ACCOUNTS', amount: birr(48_000) },
      { subject: 'CALL_CAPITAL', amount: birr(20_000), closesAt: `${year}-08-01T00:00:00Z` },
    ];
    const chairing = await by('coordinator');
    await chairing.does('callMeeting', { consortiumId, title: 'General meeting', startsAt, endsAt, agenda });
    await moveClock(server, startsAt);
    const items = 'query ($id: ID!) { consortium(id: $id) { meetings(first: 1) { nodes { items { id } } } } }';
    const { consortium } = await chairing.ask(items, { id: consortiumId });
    for (const { id: itemId } of consortium.meetings.nodes[0].items)
      for (const member of [0, 1, 2])
        await (
          await by(`delegate${member}`)
        ).does('castBallot', { itemId, enterpriseId: village.members[member]!.enterpriseId, choice: 'FOR' });
    await amid(() => moveClock(server, endsAt));

    const leaver = village.members[1]!.enterpriseId;
    await (await by('delegate1')).does('leaveConsortium', { consortiumId, enterpriseId: leaver });
    await amid(() => moveClock(server, `${year}-03-04T00:00:00Z`));

    const log = await eventually(
      () => wholeLog(directory, association),
      (logged) => posted(logged, 'redemption_').length > 0 && of(logged, 'FundingOpened').length > 0,
    );
    expect(posted(log, `${consortiumId}_held`).sort()).toEqual([-60_000_00, 60_000_00]);
    expect(posted(log, 'redemption_')).toEqual([-16_000_00]);
    const once = ['ConsortiumRegistered', 'OfficerElected', 'AccountsApproved', 'FundingOpened', 'SharesRedeemed'];
    expect(once.map((type) => of(log, type).length)).toEqual(once.map(() => 1));
    const mandates = of(log, 'DelegateAppointed').filter(({ data }) => data['enterpriseId'] === enterpriseId);
    expect([of(log, 'DecisionTaken').length, mandates.length]).toEqual([3, 1]);
  }

  // Whoever folds it all anew, and has forgotten what was reacted to, does nothing again.
  const before = await wholeLog(directory, 'village0');
  await server.stop();
  for (const file of ['read', 'processes.db']) rmSync(join(directory, file), { recursive: true });
  server = await SpawnedServer.here(directory);
  await (await Client.of(server, 'coordinator@village0', 'village0')).does('registerSupplier', { name: 'Last' });
  await pause(500);
  expect(await wholeLog(directory, 'village0')).toHaveLength(before.length + 1);
  await server.discard();
});
