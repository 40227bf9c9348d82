// What members do on their own phones at the end of the story: they join by a link, split a receipt and book tables.
import { caughtUp } from '../../../support/harness/caught-up';
import { proposals, verdict } from '../../../support/harness/client';
import type { SpawnedServer } from '../../../support/harness/spawned-server';
import { Applicant, listRequests, openLink, toDecision } from '../../../support/scenes/joining';
import { birr, type Village } from '../../../support/scenes/village';
import { pressInService } from '../../../support/scenes/workshop';
import type { Subjects } from './joint-actions';

/** Two officers let a new firm in. The request of another firm still waits. */
async function joinByLink(server: SpawnedServer, { by: { coordinator, treasurer } }: Village): Promise<void> {
  const link = await openLink(coordinator);
  const newcomer = await Applicant.asks(server, link, 'Dan Reed', 'Damson');
  const [{ id: requestId }] = await listRequests(coordinator);
  await coordinator.does('matchJoinRequests', { matches: [{ requestId }] });
  await caughtUp(server);
  await treasurer.does('decide', await toDecision(treasurer, newcomer));
  await Applicant.asks(server, link, 'Eva Stone', 'Elder');
}

/** The first member splits 90 among three without an approval, and reminds a debtor. An officer checks it afterwards. */
async function splitAtOnce(server: SpawnedServer, { by, members }: Village): Promise<string> {
  await by.treasurer.does(
    'decide',
    verdict(await by.coordinator.does('changeRules', { splitsAtOnce: true }, proposals)),
  );
  const payer = members[0]!;
  const debtor = members[1]!;
  const rows = members.slice(0, 3).map(({ enterpriseId }) => ({ enterpriseId }));
  const expense = { enterpriseId: payer.enterpriseId, title: 'Labels', paid: birr(90), rows };
  const { recordId } = await payer.by.does('splitExpense', expense, 'recordId');
  await debtor.by.does('confirmRecordedAction', { recordId, enterpriseId: debtor.enterpriseId });
  await caughtUp(server);
  await payer.by.does('remindDebtor', { enterpriseId: payer.enterpriseId, debtorId: debtor.enterpriseId });
  await by.treasurer.does('checkSplit', { recordId, version: 1, mayCount: true });
  return recordId;
}

/** The first member books 7 of 20 equal pieces. */
async function bookPieces(village: Village): Promise<Subjects> {
  const { by, enterpriseId } = village.members[0]!;
  const assetId = await pressInService(village, { pieces: 20 });
  const hours = { start: '2026-12-02T09:00:00+03:00', end: '2026-12-02T12:00:00+03:00' };
  const { bookingId } = await by.does('requestBooking', { assetId, enterpriseId, pieces: 7, ...hours }, 'bookingId');
  return {
    'asset of 20 pieces': { query: 'sharedAsset', id: assetId },
    'booking of 7 pieces': { query: 'booking', id: bookingId },
  };
}

export async function playOwnPhones(server: SpawnedServer, village: Village): Promise<Subjects> {
  await joinByLink(server, village);
  const splitId = await splitAtOnce(server, village);
  return { 'split without an approval': { query: 'recordedAction', id: splitId }, ...(await bookPieces(village)) };
}
