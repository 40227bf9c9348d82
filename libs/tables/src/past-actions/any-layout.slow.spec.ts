// Writes one generated history in the layout of each app, and expects the same shares and payers from all of them.
import { sum } from 'es-toolkit';
import * as fc from 'fast-check';
import { preview } from './reading.fixture';

const members = ['Alder', 'Cedar', 'Total Bakery'];

interface Entry {
  readonly title: string;
  readonly payer: number;
  /** In cents, in the order of the members. */
  readonly shares: readonly number[];
  readonly cost: number;
  readonly isRepayment?: boolean;
}

const money = (cents: number) => (cents / 100).toFixed(2);
const paid = ({ payer, shares }: Entry, member: number) => (member === payer ? sum(shares) : 0);
const sharing = ({ shares }: Entry) => members.filter((_, member) => shares[member]);
const cells = ({ shares }: Entry, calculate: (share: number, member: number) => number) =>
  shares.map((share, member) => money(calculate(share, member)));
const headed = (word: string) => members.map((name) => `${word} ${name}`);

const layouts: { name: string; headings: string[]; write: (entry: Entry) => unknown[] }[] = [
  {
    name: 'what each paid less its share',
    headings: ['Category', ...members],
    write: (entry) => [
      entry.isRepayment ? 'Payment' : 'General',
      ...cells(entry, (share, member) => paid(entry, member) - share),
    ],
  },
  {
    name: 'each share less what was paid',
    headings: ['Category', 'Payer', ...members],
    write: (entry) => [
      entry.isRepayment ? 'Payment' : '',
      members[entry.payer],
      ...cells(entry, (share, member) => share - paid(entry, member)),
    ],
  },
  {
    name: 'shares with a minus, except the payer’s',
    headings: ['Is Reimbursement', 'Paid By', ...members],
    write: (entry) => [
      entry.isRepayment ? 'Yes' : 'No',
      members[entry.payer],
      ...cells(entry, (share, member) => (member === entry.payer ? share : -share)),
    ],
  },
  {
    name: 'two columns for each member',
    headings: ['Transaction type', ...headed('Paid by'), ...headed('Impacted to')],
    write: (entry) => [
      entry.isRepayment ? 'Money transfer' : 'Normal',
      ...cells(entry, (_, member) => paid(entry, member)),
      ...cells(entry, (share) => -share),
    ],
  },
  {
    name: 'names and shares in one cell each',
    headings: ['Type', 'Who paid', 'For whom', 'Split amounts'],
    write: (entry) => [
      entry.isRepayment ? 'transfer' : 'purchase',
      members[entry.payer],
      sharing(entry).join(';'),
      entry.shares.filter(Boolean).map(money).join(';'),
    ],
  },
];

const anyShares = fc
  .array(fc.oneof(fc.constant(0), fc.integer({ min: 100, max: 500_000 })), { minLength: 3, maxLength: 3 })
  .filter((shares) => shares.filter(Boolean).length > 1);
const anyHistory = fc
  .array(fc.record({ payer: fc.nat(2), shares: anyShares }), { minLength: 1, maxLength: 6 })
  .map((entries) => entries.map((entry, index) => ({ ...entry, title: `Goods ${index}`, cost: sum(entry.shares) })));
const repayment = { title: 'Thanks', payer: 1, shares: [2_500, 0, 0], cost: 2_500, isRepayment: true };

describe.each(layouts)('A list with $name', ({ headings, write }) => {
  function previewAll(entries: readonly Entry[]) {
    const rows = entries.map((entry) => ['2025-10-14', entry.title, money(entry.cost), ...write(entry)]);
    return preview([['Date', 'Title', 'Cost', ...headings], ...rows].map((row) => `"${row.join('","')}"`).join('\n'));
  }

  it('gives each share and payer without a question, and leaves out repayments', async () => {
    const property = fc.property(anyHistory, async (entries) => {
      const shares = entries.map((entry) => {
        const parts = sharing(entry).map((name) => `${name} ${entry.shares[members.indexOf(name)]! / 100}`);
        return `${entry.title}: ${parts.join(', ')} paid by ${members[entry.payer]}`;
      });
      const shown = await previewAll([...entries, repayment]);
      expect(shown).toMatchObject({ shares, isReady: true });
      expect(sum(shown.checks.map(({ passed }) => passed))).toBe(entries.length);
    });
    await fc.assert(property, { seed: 1, numRuns: 25 });
  });

  it('gives no result if the shares contradict a cost', async () => {
    const property = fc.property(anyHistory, async ([first, ...others]) => {
      expect((await previewAll([{ ...first!, cost: 50 }, ...others])).isReady).toBe(false);
    });
    await fc.assert(property, { seed: 2, numRuns: 10 });
  });
});
