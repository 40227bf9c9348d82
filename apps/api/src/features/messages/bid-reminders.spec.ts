import { ClaimMessage } from '@jointly/domain';
import type { AssociationDocument, PageRequest } from '@jointly/read-models';
import { remindSuppliers } from './bid-reminders';

const place = { id: 'reop', name: 'REOP', timeZone: 'Africa/Addis_Ababa' } as AssociationDocument;
const tender = {
  ...{ tenderId: 'tender_seed', closesAt: '2026-01-12T22:00:00.000Z', supplierIds: ['supplier_gojam'] },
  ...{ approvedById: 'person_treasurer', reminded: [], opened: [], openedByIds: [] },
};

/** A page of purchases, the newest first. Only the oldest one has a tender. */
const pageOfPurchases = ({ first, after = Infinity }: PageRequest, newer: number) => {
  const all = Array.from({ length: newer + 1 }, (_, place) => ({
    id: `purchase_${place}`,
    since: place,
    title: 'Seed',
  }));
  const rest = all.reverse().filter(({ since }) => since < after);
  return { entries: rest.slice(0, first), hasNextPage: rest.length > first };
};
const purchaseIn = (stream: string) => (stream.endsWith('purchase_0') ? { status: 'UNDERWAY', tender } : {});

/** The letters that are sent at a time, if this server can claim them. */
async function sentAt(now: string, isClaimed = true, newerPurchases = 0): Promise<string[]> {
  const sent: string[] = [];
  const models = {
    bulkPurchases: {
      actions: (page: PageRequest) => Promise.resolve(pageOfPurchases(page, newerPurchases)),
    },
    load: (stream: string) =>
      Promise.resolve({ state: stream.startsWith('messages-') ? { choice: {} } : purchaseIn(stream) }),
    directory: {
      suppliersById: (ids: string[]) => Promise.resolve(ids.map((id) => ({ id, phone: 'sealed' }))),
    },
    consortia: { consortiaById: () => Promise.resolve([]) },
    clock: { now: () => now },
    contacts: ['PHONE'],
    name: (sealed: string | null) => sealed && '+251911000007',
  };
  const execute = ({ type }: { readonly type: string }) =>
    Promise.resolve({ events: isClaimed && type === ClaimMessage.type ? [{ data: { messageId: 'message_1' } }] : [] });
  const channels = { PHONE: (to: string) => Promise.resolve(sent.push(to)) };
  const parts = {
    installation: { models: { of: (association: string) => ({ ...models, association, execute }) }, channels },
    channel: 'PHONE',
    letters: { bidReminder: () => ({}) },
    log: { warn: fail },
  };
  await remindSuppliers(place, parts as unknown as Parameters<typeof remindSuppliers>[1]);
  return sent;
}

const fail = (why: object) => {
  throw new Error(JSON.stringify(why));
};

describe('Reminders to suppliers of a bid deadline', () => {
  it('are sent on the day before the deadline, but not at night', async () => {
    expect(await sentAt('2026-01-11T22:30:00.000Z')).toEqual([]);
    expect(await sentAt('2026-01-12T05:30:00.000Z')).toEqual(['+251911000007']);
  });

  it('are sent even for the oldest of 250 purchases', async () => {
    expect(await sentAt('2026-01-12T05:30:00.000Z', true, 250)).toEqual(['+251911000007']);
  });

  it('are sent by one server only', async () => {
    expect(await sentAt('2026-01-12T05:30:00.000Z', false)).toEqual([]);
  });
});
