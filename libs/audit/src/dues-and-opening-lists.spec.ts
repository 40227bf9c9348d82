import { year2026 } from '@jointly/domain/testing';
import { leafBody } from '@jointly/kernel';
import { parseLogEntry } from '.';
import { chargedDues } from './invariants.fixture';
import { exported, verified } from './testing/story-log';

const story = chargedDues();

it('The audit finds no fault in an opening list and in dues that were reversed and charged again', async () => {
  expect((await verified(exported(story))).faults).toEqual([]);
});

it.each([
  ['DuesProposed', year2026, 'is charged twice'],
  [
    'BatchApproved',
    { lines: story.find(({ event }) => event?.type === 'DuesProposed')!.event!.data['lines']! },
    'other lines than were proposed',
  ],
  ['ItemPosted', { itemId: 'entry_invented', standing: [] }, 'was not approved'],
])('The audit reports a fault if a dues event of the type %s was tampered with', async (type, change, says) => {
  const at = story.findLastIndex(({ event }) => event?.type === type);
  const event = story[at]!.event!;
  const changed = parseLogEntry(at + 1, leafBody({ ...event, data: { ...event.data, ...change } }));
  const { faults } = await verified(exported(story.with(at, changed)));
  expect(faults.map((fault) => fault.says)).toContainEqual(expect.stringContaining(says));
});
