import { days, later, platform, systemActor, type Instant } from '@jointly/kernel';
import { coordinator, given, hawi, morning, personRegistered } from '../../testing';
import {
  AwaitDeliveryReport,
  CloseDeliveryReport,
  RequireDeliveryReport,
  BeginMessages,
  ChooseMessages,
  ClaimMessage,
  RecordMessageRefused,
  RecordMessageSent,
} from './commands';
import type { MessagesState } from './state';
import { isMessageDue, type Task } from './message-due';

const minutes = (count: number): Instant => later(morning, count * 60_000);
const claim = { personId: hawi, about: ['purchase_1 registerDemand'] };
const by = (now: Instant, key = now) => ({ actor: systemActor, now, key });
const claimed = given().when(ClaimMessage, claim, by(morning));
const { messageId } = claimed.events[0]!.data as { messageId: string };
const sent = claimed.next.when(RecordMessageSent, { personId: hawi, messageId, channel: 'EMAIL' }, by(morning));

describe('a notification message', () => {
  it('can’t be claimed for sending by a second server while the first server’s claim lasts', () => {
    claimed.next.when(ClaimMessage, claim, by(morning, minutes(1))).then();
  });

  it('can be claimed for another attempt at sending only after a pause that grows each time', () => {
    const again = { type: 'MessageClaimed', data: { ...claim, messageId } };
    claimed.next.when(ClaimMessage, claim, by(later(morning, 59_999))).then();
    const second = claimed.next.when(ClaimMessage, claim, by(minutes(1)));
    second.then(again);
    second.next.when(ClaimMessage, claim, by(later(minutes(4), -1))).then();
    second.next.when(ClaimMessage, claim, by(minutes(4))).then(again);
  });

  it('gets a new message id when it is claimed again after the previous message was sent', () => {
    const { events } = sent.next.when(ClaimMessage, claim, by(minutes(1)));
    expect(events).toEqual([
      { type: 'MessageClaimed', data: { ...claim, messageId: expect.not.stringMatching(messageId) } },
    ]);
  });

  it('is not sent twice by a server that does not know yet that another server has sent it', () => {
    sent.next.when(ClaimMessage, { ...claim, seen: 'none' }, by(minutes(1))).then();
  });

  it('is marked as refused if its address does not exist', () => {
    const refused = claimed.next.when(
      RecordMessageRefused,
      { personId: hawi, messageId, channel: 'PHONE' },
      by(morning),
    );
    expect(refused.state<MessagesState>().last).toMatchObject({ isDone: false, isRefused: true });
  });

  it('can’t be claimed for sending by a person, not even a coordinator', () => {
    given().when(ClaimMessage, claim, { actor: coordinator }).refuses('NOT_PERMITTED');
  });
});

it('Only the first of two servers closes a delivery report, and the reason of the loss is kept', () => {
  const message = { reportId: 'SM1', personId: hawi, messageId, topics: claim.about };
  const report = { reportId: 'SM1', loss: { reason: 'Twilio reports error 30007.', isAboutRecipient: false } };
  const awaited = given().when(AwaitDeliveryReport, message, by(morning));
  const closed = awaited.next.when(CloseDeliveryReport, report, by(minutes(1)));
  expect(closed.state<MessagesState>()).toMatchObject({ awaited: [], losses: [report.loss] });
  closed.next.when(CloseDeliveryReport, report, by(minutes(2))).then();
});

it('A delivery report is required only once, and not after it was closed', () => {
  const report = { reportId: 'SM1' };
  const awaited = () => given().when(AwaitDeliveryReport, { ...report, personId: hawi, messageId }, by(morning)).next;
  const required = awaited().when(RequireDeliveryReport, report, by(minutes(1)));
  expect(required.state<MessagesState>().awaited).toMatchObject([{ since: morning, isRequired: true }]);
  const closed = awaited().when(CloseDeliveryReport, report, by(minutes(1)));
  for (const { next } of [required, closed]) next.when(RequireDeliveryReport, report, by(minutes(2))).then();
});

it('BeginMessages records the id of the event log for which the sending of messages has begun', () => {
  const log = { log: 'log_0' };
  const begun = given().when(BeginMessages, log, { actor: systemActor, association: platform });
  expect(begun.state<MessagesState>().begun).toBe('log_0');
});

describe('A message to a person', () => {
  const task = (dueAt: Instant | null, key = String(dueAt)): Task => ({ key, dueAt });
  const nothing = given()
    .when(ClaimMessage, { ...claim, isOld: true }, by(morning))
    .state<MessagesState>();
  const chosen = given()
    .known({ person: [personRegistered(hawi)] })
    .when(ChooseMessages, { stopped: [], hour: 17 }, { actor: hawi })
    .state<MessagesState>();
  const afterMessage = (about: string, at = morning): MessagesState =>
    given()
      .when(ClaimMessage, { personId: hawi, about: [about] }, by(at))
      .next.when(RecordMessageSent, { personId: hawi, messageId, channel: 'EMAIL' }, by(at))
      .state<MessagesState>();
  const noon = minutes(240);

  it('is sent at once for a task that is due within a day or has no deadline', () => {
    expect(isMessageDue(nothing, [task(later(noon, days(1) - 1))], noon, 12)).toBe(true);
    expect(isMessageDue(nothing, [task(null)], noon, 12)).toBe(true);
    expect(isMessageDue(nothing, [task(later(noon, days(1)))], noon, 12)).toBe(false);
  });

  it('does not wait an hour after a message that had nothing left to say and was never sent', () => {
    expect(isMessageDue(nothing, [task(null)], morning, 12)).toBe(true);
    expect(isMessageDue(afterMessage('another task'), [task(null)], morning, 12)).toBe(false);
  });

  it('is sent for other tasks at the daily hour, which the person can choose', () => {
    const far = [task(later(noon, days(9)))];
    expect([8, 17].map((hour) => isMessageDue(nothing, far, noon, hour))).toEqual([true, false]);
    expect([8, 17].map((hour) => isMessageDue(chosen, far, noon, hour))).toEqual([false, true]);
  });

  it('is sent once for a task, and again on the day before its deadline', () => {
    const due = later(noon, days(3));
    expect(isMessageDue(afterMessage(due), [task(due)], noon, 8)).toBe(false);
    expect(isMessageDue(afterMessage(due), [task(due)], later(due, 1 - days(1)), 12)).toBe(true);
    expect(isMessageDue(afterMessage(due, later(due, 1 - days(1))), [task(due)], later(due, -1), 12)).toBe(false);
  });

  it('asks for an approval after five minutes, unless the last request is still unanswered', () => {
    const approval = (key: string): Task => ({ ...task(null, key), isApproval: true });
    const findWait = (...tasks: Task[]) =>
      [4, 5, 59, 60].find((at) => isMessageDue(afterMessage('price'), tasks, minutes(at), 12));
    expect(findWait(approval('payment'))).toBe(5);
    expect(findWait(approval('price'), approval('payment'))).toBe(60);
  });

  it('is never sent at night, and for other tasks at most once an hour', () => {
    const hours = Array.from({ length: 24 }, (_, hour) => hour);
    expect(hours.filter((hour) => isMessageDue(nothing, [task(null)], noon, hour))).toEqual(hours.slice(7, 21));
    expect([59, 60].map((at) => isMessageDue(afterMessage('other'), [task(null)], minutes(at), 12))).toEqual([
      false,
      true,
    ]);
  });
});
