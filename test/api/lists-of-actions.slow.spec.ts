import { strToU8, zipSync } from 'fflate';
import { caughtUp } from '../support/harness/caught-up';
import { cheeseDelivered } from '../support/scenes/cheese';
import { agreed, opened } from '../support/scenes/mill';
import { SpawnedServer } from '../support/harness/spawned-server';
import { found, opening, type Village } from '../support/scenes/village';

let server: SpawnedServer;
let village: Village;
beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'village', 2);
});
afterAll(() => server?.discard());

it('Officers can filter purchases and order rounds by supplier, and members are refused that filter', async () => {
  const { coordinator } = village.by;
  await opened(village, (await agreed(village)).agreementId, 1);
  await coordinator.does('openBulkPurchase', opening(village));
  await cheeseDelivered(server, village);
  const other = await coordinator.does('registerSupplier', { name: 'Other' }, 'supplierId');
  await caughtUp(server);
  const query = (id: string) => `{ jointActions(first: 9, supplierId: "${id}") { nodes { __typename } } }`;
  expect((await coordinator.ask(query(village.supplierId))).jointActions.nodes).toEqual([
    { __typename: 'BulkPurchase' },
    { __typename: 'OrderRound' },
  ]);
  expect((await coordinator.ask(query(other['supplierId']))).jointActions.nodes).toEqual([]);
  expect((await village.members[0]!.by.ask(query(village.supplierId))).jointActions).toBeNull();
});

it('A coordinator who imports a price list is told which hidden rows were left out', async () => {
  const row = (at: number, [name, price]: readonly string[], more = '') => {
    const cell = (column: string, text?: string) => `<c r="${column}${at}" t="inlineStr"><is><t>${text}</t></is></c>`;
    return `<row r="${at}"${more}>${cell('A', name)}${cell('B', price)}</row>`;
  };
  const rows = row(1, ['Name', 'Price']) + row(2, ['Salt', '5.00']) + row(3, ['Old', '4.00'], ' hidden="1"');
  const parts = {
    'xl/workbook.xml':
      '<workbook xmlns:r="r"><sheets><sheet name="Sheet 1" sheetId="1" r:id="r1"/></sheets></workbook>',
    'xl/_rels/workbook.xml.rels':
      '<Relationships><Relationship Id="r1" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/worksheet" Target="worksheets/sheet1.xml"/></Relationships>',
    'xl/worksheets/sheet1.xml': `<worksheet><sheetData>${rows}</sheetData></worksheet>`,
  };
  const packed = zipSync(Object.fromEntries(Object.entries(parts).map(([name, xml]) => [name, strToU8(xml)])));
  const input = { supplierId: village.supplierId, taxRate: '0', file: Buffer.from(packed).toString('base64') };
  const answer = await village.by.coordinator.does(
    'importPriceListFile',
    input,
    'hidden { sheet rows } priceList { articleCount }',
  );
  expect(answer).toMatchObject({ hidden: [{ sheet: 'Sheet 1', rows: [3] }], priceList: { articleCount: 1 } });
});
