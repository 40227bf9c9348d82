import { startStandIn, type StandIn } from '../stand-in/stand-in';
import { SpawnedServer } from '../../../support/harness/spawned-server';
import '../../../journeys/kinds/bulk-purchase.spec';

// The same journey with one setting changed: the log is on EventStoreDB.

let standIn: StandIn;
beforeAll(async () => {
  standIn = await startStandIn();
  SpawnedServer.settings.JOINTLY_EVENT_STORE_URL = standIn.url;
});
afterAll(() => standIn.stop());

// The journey has really used that log.
afterEach(() => {
  const types = standIn.log.records.map(({ type }) => type);
  expect(types).toEqual(expect.arrayContaining(['LogCreated', 'AssociationFounded', 'DemandRegistered']));
});
