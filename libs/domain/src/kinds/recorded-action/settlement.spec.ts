import { daysAfter, daysBefore } from '@jointly/kernel';
import { ConfirmRecordedAction, ObjectToRecordedAction, WithdrawRecordedAction } from '.';
import { currentDueDate } from '../../accounts/state/account';
import { hasDocument, openItems } from '../../accounts/state/balances';
import { member, passDays, trustIn } from '../../accounts/trust.fixture';
import { associationBook, enterpriseStream } from '../../framework/streams';
import { delegateOf, Disputes, etb, RecordStory, supplierId, testAssociation } from '../../testing';
import { recordSettlementProcess } from './settlement';

const billed = { settlement: 'BILLED', reference: 'M-1' } as const;

function withdraw(story: RecordStory): void {
  story.does(WithdrawRecordedAction, { reason: 'Entered twice.' });
  expect(story.approves().refusal).toBeUndefined();
}

function openOn(story: RecordStory, party: string) {
  const account = story.account(party);
  return openItems(account).map((item) => ({ ...item, dueAt: currentDueDate(account.items, item) }));
}

describe('The bill of a record', () => {
  it('is due 30 days after the approval, and is settled by an earlier payment', () => {
    const story = new RecordStory();
    story.pay(member, 55_00);
    story.enters(billed);
    passDays(story, 5);
    story.approves();
    expect(openOn(story, member)).toMatchObject([
      { open: 200_00, datedAt: story.flour.happenedAt, dueAt: daysAfter(story.world.now, 30) },
    ]);
  });

  it('earns no trust if it is paid on time', () => {
    const story = new RecordStory().records(billed);
    story.does(ConfirmRecordedAction, { enterpriseId: member }, delegateOf(member));
    story.pay(member, 255_00);
    passDays(story, 90);
    expect(trustIn(story)).toMatchObject({ n: 0, commitments: { n: 0 }, byAccount: { n: 0 } });
  });

  it('counts as overdue once the member confirms its part, also after an increase', () => {
    const story = new RecordStory().records(billed);
    const overdue = () => [trustIn(story).overdue, trustIn(story).byAccount.overdue];
    const confirm = () => story.does(ConfirmRecordedAction, { enterpriseId: member }, delegateOf(member));
    passDays(story, 60);
    expect(overdue()).toEqual([0, 0]);
    confirm();
    expect(overdue()).toEqual([1, 1]);
    story.does(ObjectToRecordedAction, { enterpriseId: member, reason: 'We took less.' }, delegateOf(member));
    expect(overdue()).toEqual([0, 0]);
    confirm();
    story.corrects({ ...billed, amount: etb(600) });
    expect(overdue()).toEqual([1, 1]);
    expect(story.world.startOver()).toEqual([]);
  });

  it('keeps its due date and its payments when day and number are corrected', () => {
    const story = new RecordStory().records({ ...billed, title: 'Salt', reference: 'M-0' }).records(billed);
    const { dueAt, postings } = story.record.current!;
    for (const { party, itemId } of postings) story.pay(party.id, 55_00, { obligationId: itemId });
    passDays(story, 40);
    const datedAt = daysBefore(story.flour.happenedAt, 20);
    story.corrects({ ...billed, happenedAt: datedAt, reference: 'M-2' });
    const ofFlour = (party: string) => openOn(story, party).filter(({ action }) => action?.id === story.id);
    expect(ofFlour(member)).toMatchObject([{ open: 200_00, dueAt, datedAt }]);
    expect(ofFlour(supplierId)).toMatchObject([{ open: 455_00, dueAt, datedAt, document: 'M-2' }]);
    withdraw(story);
    expect(['M-0', 'M-1', 'M-2'].filter((number) => hasDocument(story.account(supplierId), number))).toEqual(['M-0']);
  });

  it('stays at what mediators decided, plus any later increase', () => {
    const story = new RecordStory().records(billed);
    const disputes = new Disputes(story);
    const { itemId: lineId, action } = openOn(story, member)[0]!;
    disputes.decides(disputes.opens({ enterpriseId: member, lineId, action: action! }), { amount: etb(200) });
    const happenedAt = daysBefore(story.flour.happenedAt, 1);
    const owesAt = (goods: number) => story.corrects({ ...billed, happenedAt, amount: etb(goods) }).owes(member) / 100;
    expect([480, 440, 500, 170, 480].map(owesAt)).toEqual([200, 200, 210, 100, 200]);
    withdraw(story);
    expect([story.owes(member), story.balance('loss')]).toEqual([0, 0]);
  });

  it('asks a member to return proceeds that were paid out, with the usual term', () => {
    const sale = { ...billed, kind: 'SALE' } as const;
    const story = new RecordStory().records(sale);
    story.pay(supplierId, 480_00, { direction: 'IN' });
    story.pay(member, 200_00, { direction: 'OUT' });
    story.corrects({ ...sale, amount: etb(330) });
    const dueAt = daysAfter(story.world.now, 30);
    expect(openOn(story, member)).toMatchObject([{ kind: 'OBLIGATION', minor: 50_00, dueAt }]);
  });

  it('is refunded on the book’s own account if the member was erased', () => {
    const story = new RecordStory().records(billed);
    story.pay(member, 255_00);
    story.world.tell(enterpriseStream(testAssociation, member), {
      type: 'EntryErased',
      data: { subjectId: member, reason: 'CONSENT_WITHDRAWN' },
    });
    withdraw(story);
    expect([story.owes(member), story.owes(associationBook)]).toEqual([0, -255_00]);
  });
});

it('An account looks for an objection where release 0.6 noted only the end of a confirmation', () => {
  const data = { party: { kind: 'MEMBER', id: 'enterprise_1' }, action: { kind: 'recordedAction', id: 'recorded_1' } };
  const react = (answer: object) =>
    recordSettlementProcess.react({ type: 'RecordAnswerNoted', data: { ...data, ...answer } } as never);
  expect(react({ isConfirmed: false })).toMatchObject([{ type: 'FollowRecord', data }]);
  expect(react({ isConfirmed: false, isObjected: true })).toEqual([]);
});
