import type { RecordedEvent } from '@jointly/kernel';
import { memberId, PurchaseStory } from '../testing';
import { checkEvent, emptyCheck } from './check';
import type { AccountEvent, RecordedAccountEvent } from './events';

const story = new PurchaseStory().charge();
story.pay(memberId(1), 9_000_00);
const events = story.of(/association-enterprise_1$/) as RecordedEvent<AccountEvent>[];
const paid = events.at(-1) as RecordedAccountEvent<'ItemPosted'>;

/** What the check finds if the last event, a payment of 9,000.00, is changed. */
function faults(change: Partial<RecordedAccountEvent<'ItemPosted'>['data']> = {}): string[] {
  const account = events.slice(0, -1).reduce((before, event) => checkEvent(before, event), emptyCheck);
  return checkEvent(account, { ...paid, data: { ...paid.data, ...change } }).faults;
}

describe('the consistency check of an account’s events', () => {
  it('finds no fault in correct books', () => {
    expect(faults()).toEqual([]);
  });

  it('finds an entry that does not balance, and books that disagree with the items', () => {
    const [party, bank] = paid.data.lines;
    expect(faults({ lines: [party!, { ...bank!, minor: 1 }] })).toEqual(['its lines come to -899999 instead of 0']);
    expect(faults({ lines: [] })).toEqual(['the books say 900000 and the items 0']);
  });

  it('finds money that was matched twice, and a wrong status', () => {
    const [match] = paid.data.matches;
    expect(faults({ matches: [match!, { ...match!, by: 'another' }] })).toHaveLength(2);
    const [standing] = paid.data.standing;
    expect(faults({ standing: paid.data.standing.with(0, { ...standing!, open: 5 }) })).toEqual([
      `${standing!.itemId} is said to have 5 open, and has 0`,
    ]);
  });
});
