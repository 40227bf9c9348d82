import type { ReadModels } from '@jointly/installation';
import type { ItemDocument } from '@jointly/read-models';
import { isReminderHeldBack } from './held-back';

const bill = { id: 'entry_1', batchId: 'batch_1', partyId: 'enterprise_1' } as ItemDocument;
const dues = { periodStartsAt: '2027-01-01T00:00:00Z', periodEndsAt: '2028-01-01T00:00:00Z' };

it.each([
  ['left before the period began', 'FORMER', '2026-12-20T08:00:00Z', true],
  ['left within the period', 'FORMER', '2027-02-01T08:00:00Z', false],
  ['has not left', 'MEMBER', null, false],
])(
  'A member gets no reminder of dues for a period after it left (case: it %s)',
  async (_what, membership, end, isHeldBack) => {
    const models = {
      clock: { now: () => '2027-03-01T08:00:00Z' },
      directory: { enterprisesById: () => [{ id: bill.partyId, membership, memberships: [{ end }] }] },
      batches: {
        inBook: () => [{ id: bill.batchId, status: 'APPROVED', dues, proposalId: null }],
        lines: () => Promise.resolve([{ itemId: bill.id, partyId: bill.partyId, kind: 'DUES', isReversed: false }]),
      },
      accounts: { items: () => ({ entries: [] }) },
    } as unknown as ReadModels;
    expect(await isReminderHeldBack(bill, models)).toBe(isHeldBack);
  },
);
