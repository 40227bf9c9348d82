// A bill that was lowered, partly refunded and raised is voided and billed again. The member's record must not change.
import { compact, uniq } from 'es-toolkit';
import { daysAfter, daysBefore, systemActor, type Instant } from '@jointly/kernel';
import { accountStream } from '../framework/streams';
import { etb, paper, PurchaseStory, testAssociation } from '../testing';
import { account } from './aggregate';
import { PostObligation } from './commands/post-obligation';
import { computeAccountFigures } from './lender-record/figures';
import { getCounting } from './member-record/counting';
import { memberParty } from './settlement/postings';
import { lenderFiguresIn, member, passDays, trustIn } from './trust.fixture';

function changeBill(story: PurchaseStory, birr: number): void {
  const action = { kind: 'sharedAsset', id: 'asset_1' } as const;
  const item = { itemId: `change${story.world.log.length}`, action, amount: etb(birr) };
  const term = birr > 0 && { dueAt: daysAfter(story.world.now, 30) };
  story.does(PostObligation, { party: memberParty(member), corrects: true, ...item, ...term }, systemActor);
}

function readRecord(story: PurchaseStory) {
  const { commitments, expected } = trustIn(story);
  const { bills, highestBalance, daysLate } = lenderFiguresIn(story);
  const { billedAt, dueAt, daysPastDue, isPrepaid } = bills[0]!;
  return { ...commitments, expected, highestBalance, daysLate, billedAt, dueAt, daysPastDue, isPrepaid };
}

describe.each([
  [5, 5, 0],
  [25, 45, 0],
  [47, 47, 17],
])('A bill is due on day 30. It is paid on day %d, which is entered on day %d', (paidOn, enteredOn, daysPastDue) => {
  function refundAndRaise(): PurchaseStory {
    const story = new PurchaseStory();
    changeBill(story, 200);
    passDays(story, enteredOn);
    story.pay(member, 200_00, { paidAt: daysBefore(story.world.now, enteredOn - paidOn), evidence: paper });
    changeBill(story, -80);
    story.pay(member, 80_00, { direction: 'OUT' });
    passDays(story, 40);
    changeBill(story, 60);
    passDays(story, 5);
    story.pay(member, 60_00);
    passDays(story, 40);
    return story;
  }

  it('a stored bill that gave the refunded amount its old due date adds no days late', () => {
    const story = refundAndRaise();
    for (const birr of [-180, 180]) changeBill(story, birr);
    const events = story.world.log.filter(({ stream }) => stream === accountStream(testAssociation, member));
    const [oldDate, newDate] = uniq(compact(events.map(({ data }) => data['dueAt'] as Instant)));
    const stored = events.with(-1, JSON.parse(JSON.stringify(events.at(-1)).replaceAll(newDate!, oldDate!)));
    expect(stored).not.toEqual(events);
    const state = stored.reduce((before, event) => account.evolve(before, event as never), account.initial);
    const { bills } = computeAccountFigures(state, 'ETB', story.world.now, getCounting(story.world.timeZone));
    expect(bills).toMatchObject([{ amount: '180.00', daysPastDue }]);
  });

  it.each([[[-180, 180]], [[-150, 150]], [[-20, -160, 160, 20]], [[-160, -20, 20, 160, -180, 180]]])(
    'the changes %j leave the record as it was',
    (changes) => {
      const story = refundAndRaise();
      const before = readRecord(story);
      for (const birr of changes) changeBill(story, birr);
      expect(readRecord(story)).toEqual(before);
      expect(before).toMatchObject({ n: 1, daysPastDue, highestBalance: '120.00' });
    },
  );
});
