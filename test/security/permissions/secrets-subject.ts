// The arguments with which the queries are asked about the association in secrets.ts.
import { birr } from '../../support/scenes/village';
import type { Subject } from './questions';
import type { villageWithSecrets } from './secrets';

type Scene = Awaited<ReturnType<typeof villageWithSecrets>>;

/** Writes a value as an argument in a document. Its texts are quoted, and its keys are not. */
const write = (value: unknown): string => JSON.stringify(value).replace(/"(\w+)":/g, '$1: ');

const bankStatement = write('Date,Text,Amount\n2026-01-05,Presser 0,10.00');
const priceList = write('Code,Name,Unit,Price\nS1,Salt,piece,5.00');
const pastActions = write('Date,Kind,Title,Member,Amount\n2026-01-03,Purchase,Flour,Presser 0,480');
const flourDay = write('2026-01-03T09:00:00Z');

/** Previews compare a list or a form with the books, so their answers can show what is in the books. */
function listPreviews({ village: { members, supplierId }, orderedRoundId, priceListId }: Scene): string[] {
  const ids = members.slice(0, 2).map(({ enterpriseId }) => enterpriseId);
  const owner = write(ids[0]);
  const amount = write(birr(480));
  const rows = write(ids.map((enterpriseId) => ({ enterpriseId, quantity: '1' })));
  const figures = `{ kind: PURCHASE, happenedAt: ${flourDay}, amount: ${amount}, rows: ${rows} }`;
  const splitRows = write(ids.map((enterpriseId) => ({ enterpriseId })));
  return [
    ...['bankColumns', 'bankRows'].map((query) => `${query}(first: 20, text: ${bankStatement})`),
    ...['bankComparison', 'bankReading'].map((query) => `${query}(text: ${bankStatement})`),
    `priceListColumns(text: ${priceList})`,
    `pastActionList(text: ${pastActions})`,
    'memberListChanges(first: 20, members: [{ name: "Presser 0" }])',
    `comparePriceLists(first: 20, priceListIds: ["${priceListId}"], roundId: "${orderedRoundId}")`,
    `knownArticles(first: 20, supplierId: "${supplierId}")`,
    `entryDoubts(amount: "900000", direction: OUT, through: CASH, partyId: ${owner}, day: "2026-01-05")`,
    `recordShares(first: 20, figures: ${figures})`,
    `recordThirdPerson(figures: ${figures})`,
    `splitShares(first: 20, figures: { enterpriseId: ${owner}, happenedAt: ${flourDay}, paid: ${amount}, rows: ${splitRows} })`,
    `similarActions(first: 20, kind: PURCHASE, happenedAt: ${flourDay}, total: ${amount}, amount: ${amount}, supplierId: "${supplierId}")`,
    `outlooks(drafts: [{ mutation: "setBuyerDetails", ids: [{ field: "enterpriseId", id: ${owner} }] }])`,
  ];
}

export async function subjectOf(scene: Scene): Promise<Subject> {
  const { village, purchaseId, knownPriceId, assetId, bookingId, orderedRoundId, priceListId, splitId } = scene;
  const { enterpriseId, personId } = village.members[0]!;
  const { coordinator } = village.by;
  const { findings } = await coordinator.ask('{ findings { groups { findings(first: 9) { id } } } }');
  const findingIds: { id: string }[] = findings.groups.flatMap((group: { findings: object[] }) => group.findings);
  const closedYear = 'yearEndsAt: "2025-12-31T21:00:00Z"';
  const calls = [
    ...listPreviews(scene),
    ...findingIds.map(({ id }) => `finding(id: "${id}")`),
    ...['annualStatement', 'closingCheckpoint', 'replayStatement'].map((query) => `${query}(${closedYear})`),
    `whatWillIPay(enterpriseId: "${enterpriseId}", purchaseId: "${knownPriceId}")`,
    `lineActions(enterpriseId: "${enterpriseId}", id: "${bookingId}")`,
    `pickupSheet(first: 20, roundIds: ["${orderedRoundId}"])`,
    `history(first: 20, id: "${splitId}")`,
    `replayAction(actionId: "${splitId}")`,
    `editableTexts(id: "${splitId}")`,
    'recordsBilledUntil(first: 20, datedAt: "2026-01-05T00:00:00Z")',
    'memberInvoices(first: 20, withSalesAndDues: true)',
    'openingBalances(first: 20, periodStartsAt: "2026-01-05T00:00:00Z")',
    `calendarFeed(assetId: "${assetId}")`,
    'search(first: 20, text: "MARKED")',
  ];
  const ids = { enterpriseId, partyId: enterpriseId, clusterId: village.clusterId, purchaseId, id: purchaseId };
  const times = { start: '2025-12-31T21:00:00Z', end: '2026-01-31T21:00:00Z', asOf: '2026-01-05T13:00:00Z' };
  const about = { ...ids, actionId: assetId, assetId, ...times, date: '2026-01-07' };
  return { knowing: coordinator, about, ids: [personId, priceListId], calls };
}
