import type { ReadModels } from '@jointly/installation';
import type { AssociationDocument } from '@jointly/read-models';
import { addOpeningLists } from './balances';
import { ArchiveLists } from './lists';

it('An opening list keeps the time to pay that a closure or a reopened bill gave', async () => {
  const bill = {
    partyId: 'cedar',
    inFavourOf: 'ASSOCIATION',
    open: { minor: 100_00 },
    dueAt: '2026-02-08T00:00:00.000Z',
  };
  const openAmounts = [
    { minor: 60_00, dueAt: '2026-04-09T00:00:00.000Z' },
    { minor: 40_00, dueAt: '2026-04-25T23:59:59.999Z' },
  ];
  const items = (_page: unknown, { open = false }) => ({ entries: open ? [bill, { ...bill, openAmounts }] : [] });
  const none = () => ({ entries: [] });
  const models = {
    consortia: { consortia: none },
    jointSales: { sales: none },
    accounts: { items, balances: () => [] },
  };
  const association = { currency: 'EUR', timeZone: 'UTC' } as AssociationDocument;
  const lists = new ArchiveLists(association, new Map([['cedar', ['Cedar', '2']]]));
  await addOpeningLists(lists, models as unknown as ReadModels);
  expect(lists.files[0]!.text.split('\r\n').slice(1, -1)).toEqual([
    'Cedar,2,100.00,,2026-02-07',
    'Cedar,2,60.00,,2026-04-08',
    'Cedar,2,40.00,,2026-04-25',
  ]);
});
