import { range } from 'es-toolkit';
import { later } from '@jointly/kernel';
import { anHourLater, associationWith, given, hawi, roleGranted, treasurer, type GivenEvent } from '../../testing';
import { SendNotice, WithdrawNotice } from './commands';

const notice = { text: 'The lorry is late.', recipientIds: [hawi] };
const byTreasurer = { actor: treasurer };
const minutesAgo = (minutes: number) => later(anHourLater, -minutes * 60_000);

const sent = (count: number, minutes: number, about = {}) =>
  range(count).map((index) => ({
    type: 'NoticeSent',
    data: { ...notice, ...about, noticeId: `notice_${index}`, personId: treasurer },
    at: minutesAgo(minutes),
  }));
const withdrawn = { type: 'NoticeWithdrawn', data: { noticeId: 'notice_0' } };

const after = (...events: GivenEvent[]) =>
  given(...events).known({ association: associationWith(roleGranted(treasurer, 'TREASURER')) });

it.each([
  ['no other', []],
  ['four in this hour', sent(4, 59)],
  ['nine earlier today', sent(9, 60)],
  ['ten a day ago', sent(10, 24 * 60)],
  ['five of a consortium', sent(5, 1, { actionId: 'sale_1_consortium_1' })],
])('An officer sends a notice after %s', (_, earlier) => {
  after(...earlier)
    .when(SendNotice, notice, byTreasurer)
    .then({ type: 'NoticeSent', data: { ...notice, noticeId: expect.any(String), personId: treasurer } });
});

it.each([
  ['five in this hour, in any joint action', sent(5, 59, { actionId: 'round_1' })],
  ['five, of which one was withdrawn', [...sent(5, 1), withdrawn]],
  ['ten within a day', sent(10, 23 * 60)],
])('A notice is refused after %s', (_, earlier) => {
  after(...earlier)
    .when(SendNotice, notice, byTreasurer)
    .refuses('TOO_MANY_NOTICES');
});

it.each(['round_1', 'cluster_1', 'nothing'])('A notice about %s, which is no joint action, is refused', (actionId) => {
  after()
    .when(SendNotice, { ...notice, actionId }, byTreasurer)
    .refuses('NOT_FOUND');
});

it('A member can neither send nor withdraw a notice', () => {
  after().when(SendNotice, notice, { actor: hawi }).refuses('NOT_PERMITTED');
  after(...sent(1, 1))
    .when(WithdrawNotice, withdrawn.data, { actor: hawi })
    .refuses('NOT_PERMITTED');
});

it('A notice leaves the state after a year', () => {
  const afterDays = (days: number) => after(...sent(2, days * 24 * 60), ...sent(1, 1));
  const data = { noticeId: 'notice_1' };
  afterDays(364)
    .when(WithdrawNotice, data, byTreasurer)
    .then({ ...withdrawn, data });
  afterDays(366).when(WithdrawNotice, data, byTreasurer).refuses('NOT_FOUND');
});

it('A notice is withdrawn once', () => {
  after(...sent(1, 1))
    .when(WithdrawNotice, withdrawn.data, byTreasurer)
    .then(withdrawn);
  after(...sent(1, 1), withdrawn)
    .when(WithdrawNotice, withdrawn.data, byTreasurer)
    .refuses('NOT_FOUND');
});
