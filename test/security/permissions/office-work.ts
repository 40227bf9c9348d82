// The everyday work without which many queries would have nothing to answer, and so nothing to leak.
import { caughtUp } from '../../support/harness/caught-up';
import type { Client } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { signedIn, withCode } from '../../support/harness/sign-in';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { flour } from '../../support/scenes/flour';
import { Applicant, openLink, passOn } from '../../support/scenes/joining';
import { birr, evidence, type Village } from '../../support/scenes/village';
import { personOf, slot } from '../../support/scenes/workshop';
import { markers } from './markers';

/** @param coordinator one of the readers, since only the sender of a list of members sees its progress */
export async function doOfficeWork(
  server: SpawnedServer,
  village: Village,
  coordinator: Client,
  assetId: string,
): Promise<void> {
  await keepBooks(server, village);
  await organise(village, coordinator, assetId);
  await manageAccess(server, village);
  await askToJoin(server, village);
}

async function keepBooks(server: SpawnedServer, village: Village): Promise<void> {
  const { coordinator, treasurer } = village.by;
  const { by: owner, enterpriseId } = village.members[0]!;
  await treasurer.does('setSellerDetails', { legalName: 'Village cooperative', address: 'Adama' });
  await owner.does('setBuyerDetails', { enterpriseId, taxNumber: markers['a member’s tax number on an invoice'] });
  const year = { periodStartsAt: '2026-01-01T00:00:00Z', periodEndsAt: '2027-01-01T00:00:00Z' };
  const dues = { title: 'Dues', ...year, dueAt: '2026-02-01T00:00:00Z', rates: [{ amount: birr(120) }] };
  await treasurer.doesApproved('proposeDues', { ...dues, isInvoiced: true });
  await caughtUp(server);
  const { accountItems } = await treasurer.ask(
    `{ accountItems(first: 1, kinds: [DUES], partyId: "${enterpriseId}") { nodes { id } } }`,
  );
  const statement = markers['a dispute about dues'];
  await owner.does('openDispute', { enterpriseId, lineId: accountItems.nodes[0].id, reason: 'OTHER', statement });
  const bill = { uri: 'file:salt.pdf', sha256: 'e'.repeat(64) };
  const salt = { title: 'Salt', happenedAt: '2026-01-04T09:00:00Z', settlement: 'BILLED', evidence: bill };
  await coordinator.doesApproved('recordJointAction', flour(village, salt));
  await treasurer.does('rememberListChoices', { list: 'members', layout: 'name', columns: [], answers: [] });
  await treasurer.doesApproved('closeYear', { yearEndsAt: '2025-12-31T21:00:00Z', cashCounted: birr(0) });
  await caughtUp(server);
  await owner.does('issuePaymentRecord', { enterpriseId });
}

async function organise({ clusterId, members }: Village, coordinator: Client, assetId: string): Promise<void> {
  const { by: owner, enterpriseId } = members[0]!;
  const days = { ...slot(8, '09:00', '11:00'), every: 'DAY', lastAt: slot(8, '12:00', '13:00').start };
  await owner.does('requestRecurringBooking', { assetId, enterpriseId, ...days, onConflict: 'SKIP' });
  await coordinator.does('formNetwork', { name: 'Pressers of Adama' });
  await coordinator.does('setUpQualityMark', {
    title: 'Pressed cold',
    requirements: 'Below 50 °C',
    years: 3,
    evidence,
  });
  await coordinator.does('setSelectionCriteria', { criteria: [{ name: 'Jobs', weight: 1 }] });
  await coordinator.does('sendNotice', { text: markers['a notice to members'] });
  const list = { clusterId, sector: 'Oil', members: [{ name: 'Hawi' }, { name: 'Tolosa' }], evidence };
  await coordinator.does('registerEnterprises', list);
}

async function manageAccess(server: SpawnedServer, { by, members }: Village): Promise<void> {
  const { coordinator } = by;
  const key = { name: markers['the name of a program’s key'], scopes: ['NAMES'], endsAt: '2026-12-01T00:00:00Z' };
  await coordinator.doesApproved('createProgramKey', key);
  await coordinator.doesApproved('allowArchive', {});
  const browser = await signedIn(server, members[0]!.by);
  const addDevice = new URLSearchParams({ do: 'addDevice', idempotencyKey: 'tablet' });
  const page = await (await browser('/village/devices', addDevice)).text();
  await withCode(server, /class="code"[^>]*>([^<]+)/.exec(page)![1]!);
  expect(await jointly(server.directory, ['sign-in', 'inspector@village'])).toMatchObject({ code: 0 });
  await coordinator.does('reportLostPhone', { personId: await personOf(by.approver) });
}

async function askToJoin(server: SpawnedServer, { by: { coordinator }, members }: Village): Promise<void> {
  const link = await openLink(coordinator);
  await Applicant.asks(server, link, markers['a request to join'], 'Damson');
  const phone = `+251${markers['the number in a request to join']}`;
  const passedOn = await Applicant.asks(server, link, 'Son', 'Presser 0', { phone });
  await passOn(coordinator, passedOn, { enterpriseId: members[0]!.enterpriseId });
}
