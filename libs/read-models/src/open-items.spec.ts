import type { AccountEvent } from '@jointly/domain';
import { listOpenItemChanges, type WithOpenItems } from './open-items';

const action = { kind: 'campaign', id: 'campaign_1' } as const;

const post = (itemId: string, kind: string, open: Record<string, number>) => {
  const standing = Object.entries(open).map(([id, minor]) => ({ itemId: id, action, open: minor }));
  return { type: 'ItemPosted', data: { itemId, kind, action, standing } } as unknown as AccountEvent;
};

const listOpen = (...events: AccountEvent[]) =>
  events
    .flatMap(listOpenItemChanges)
    .reduce((stored: WithOpenItems, { change }) => ({ ...stored, ...change(stored) }), {}).open;

it('A joint action stays settled if a bill that was written off is lowered afterwards', () => {
  const bill = post('bill', 'OBLIGATION', { bill: 375 });
  const writeOff = post('writeOff', 'WRITE_OFF', { bill: 0, writeOff: 0 });
  const lowering = post('lowering', 'OBLIGATION', { lowering: 0, writeOff: 375 });
  expect([listOpen(bill), listOpen(bill, writeOff), listOpen(bill, writeOff, lowering)]).toEqual([['bill'], [], []]);
});
