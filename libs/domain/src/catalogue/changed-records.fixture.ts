// The proposals of recorded actions, for the specs that go through every kind of proposal.
import { WithdrawRecordedAction } from '../kinds/recorded-action';
import { etb, RecordStory } from '../testing';

const billed = { settlement: 'BILLED', tax: etb(60) } as const;

export const storiesOfRecords = {
  'a recorded purchase and its correction'() {
    const story = new RecordStory().records(billed);
    story.enters({ ...billed, corrects: story.id, rows: story.flour.rows.slice(1) });
    return story;
  },
  'a recorded campaign and its withdrawal'() {
    const story = new RecordStory().records({ ...billed, kind: 'CAMPAIGN', grant: etb(120) });
    story.does(WithdrawRecordedAction, { reason: 'Entered twice.' });
    return story;
  },
};
