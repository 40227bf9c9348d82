// The proposals of recorded actions, for the specs that go through every kind of proposal.
import { WithdrawRecordedAction } from '../kinds/recorded-action';
import { etb, paper, RecordStory, SplitStory } from '../testing';

const billed = { kind: 'CAMPAIGN', grant: etb(120), settlement: 'BILLED', tax: etb(60) } as const;

export const storiesOfRecords = {
  'a recorded campaign and its correction'() {
    const story = new RecordStory().records(billed);
    story.enters({ ...billed, corrects: story.id, rows: story.flour.rows.slice(1) });
    return story;
  },
  'a split and its correction'() {
    const story = new SplitStory();
    story.splits({ partyName: 'Market', payTo: 'In cash', tax: etb(20), evidence: paper });
    story.approves();
    story.splits({ corrects: story.id, paid: etb(90), shopPrice: etb(120) });
    return story;
  },
  'a recorded campaign and its withdrawal'() {
    const story = new RecordStory().records(billed);
    story.does(WithdrawRecordedAction, { reason: 'Entered twice.' });
    story.approves();
    return story;
  },
};
