import { daysAfter, money, type Instant } from '@jointly/kernel';
import type { FollowedPosting } from './documents';
import { judgeGain } from './judge';

const onDay = (day: number) => daysAfter('2026-01-01T00:00:00.000Z' as Instant, day);

const post = (partyId: string, minor: number, day: number): FollowedPosting => ({
  id: `${partyId}_${day}`,
  since: day,
  at: onDay(day),
  datedAt: onDay(day),
  dueAt: undefined,
  book: 'association',
  partyId,
  actionId: 'sale',
  decisionId: `decision_${day}`,
  personIds: [],
  undoes: undefined,
  amount: money(minor, 'ETB'),
  gained: Math.max(0, -minor),
  accounts: ['action:sale'],
  isPayout: false,
  hasPaper: true,
  hasInvoice: false,
  settlements: [],
});

function findDoubt(day: number, correction: number) {
  const gain = post('firm', -800_00, 0);
  const corrections = [post('buyer', correction, day - 1), post('firm', -correction, day - 1)];
  const related = [gain, post('buyer', 800_00, 0), ...corrections];
  return judgeGain(gain, { related, isOfOfficer: () => true, isOwnDecision: false, asOf: onDay(day) }).detail?.doubt;
}

it('A member’s set-off is no money behind a gain, and no reason for a mark', () => {
  const gain = post('firm', -800_00, 0);
  const verdicts = [true, false].map((isMoney) => {
    const settlements = [{ since: 1, datedAt: onDay(1), minor: 800_00, isLost: false, isMoney }];
    const related = [gain, { ...post('member', 800_00, 0), settlements }];
    return judgeGain(gain, { related, isOfOfficer: () => true, isOwnDecision: false, asOf: onDay(90) });
  });
  expect(verdicts).toEqual([{ backing: 'MONEY' }, { backing: 'PAPER' }]);
});

describe('The credit of an officer’s firm for an unpaid sale', () => {
  it.each([1, -1, 900_00])('is marked after 30 days, although the bill was just corrected by %d', (correction) => {
    expect([findDoubt(20, correction), findDoubt(90, correction)]).toEqual([undefined, 'UNPAID']);
  });
});
