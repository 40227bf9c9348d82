import { range, sumBy } from 'es-toolkit';
import * as fc from 'fast-check';
import { calculateRecordShares, describeRepaid, recordFiguresRefusal, type RecordInput } from '@jointly/domain';
import { etb, january, memberId } from '@jointly/domain/testing';
import { money } from '@jointly/kernel';
import { joinGoods } from './mixed-goods';

const good = (more: object) =>
  ({
    kind: 'PURCHASE',
    title: 'Flour',
    happenedAt: january(2, '00:00'),
    settlement: 'OUTSIDE',
    amount: etb(10),
    rows: [{ enterpriseId: memberId(1), quantity: '1' }],
    ...more,
  }) as RecordInput;

const anyGood = fc
  .record({
    title: fc.constantFrom('Oil', 'Salt', 'Rye'),
    unit: fc.constantFrom('kg', 'l'),
    minor: fc.integer({ min: 1_000, max: 90_000 }),
    rate: fc.constantFrom(0, 0.07, 0.19),
    priceAlone: fc.constantFrom(undefined, { amount: '33.335', currency: 'ETB' }),
    members: fc.subarray([1, 2, 3, 4], { minLength: 1 }),
    payer: fc.constantFrom(1, 2, 5),
  })
  .map(({ minor, rate, members, payer, ...more }) => {
    const rows = members.map((member) => ({ enterpriseId: memberId(member), quantity: `${member}` }));
    const unpaid = good({
      ...more,
      rows,
      amount: money(minor, 'ETB'),
      costs: money(minor % 97, 'ETB'),
      tax: money(Math.round(minor * rate), 'ETB'),
    });
    return { ...unpaid, ...describeRepaid(unpaid, [{ memberId: memberId(payer), amount: 1 }], 'ETB') };
  });

const sumByMember = (records: readonly RecordInput[]) =>
  range(1, 6).map((member) => {
    const isOwn = ({ enterpriseId }: { enterpriseId: string }) => enterpriseId === memberId(member);
    const shares = records.flatMap((record) => calculateRecordShares(record, 'ETB')).filter(isOwn);
    const outlays = records.flatMap(({ paidBy = [] }) => paidBy).filter(isOwn);
    const sums = (['amount', 'tax', 'saved'] as const).map((field) =>
      sumBy(shares, (share) => share[field]?.minor ?? 0),
    );
    return [...sums, sumBy(outlays, ({ amount }) => amount.minor)];
  });

describe('The goods of one invoice', () => {
  it('give each member the sum of its costs, taxes, savings and outlays, in any order', async () => {
    const addsUp = fc.property(fc.array(anyGood, { minLength: 2, maxLength: 5 }), (goods) => {
      const joined = joinGoods(goods, 'ETB');
      fc.pre(joined !== undefined);
      const reversed = joinGoods(goods.toReversed(), 'ETB')!;
      expect(recordFiguresRefusal(joined, 'ETB')).toBeUndefined();
      expect(sumByMember([joined])).toEqual(sumByMember(goods));
      expect([reversed.title, sumByMember([reversed])]).toEqual([joined.title, sumByMember(goods)]);
    });
    await fc.assert(addsUp, { seed: 7, numRuns: 150 });
  });

  it('get a title that fits, without half a character', () => {
    expect(joinGoods([good({ title: '🌾'.repeat(100) }), good({ title: '🥕' })], 'ETB')?.title).toBe(
      `${'🌾'.repeat(99)}…`,
    );
  });

  const ofOtherMember = { amount: etb(30), rows: [{ enterpriseId: memberId(2), quantity: '1' }] };

  it.each([
    ['the freight may be repeated', { costs: etb(4) }, { costs: etb(4) }],
    ['the tax may be repeated', { tax: etb(4) }, { tax: etb(4) }],
    ['one has a grant', { kind: 'CAMPAIGN' }, { kind: 'CAMPAIGN', grant: etb(4) }],
    ['a machine has two rates', { kind: 'MACHINE' }, { kind: 'MACHINE', tax: etb(4) }],
  ])('stay apart if %s', (_title, first, second) => {
    expect(joinGoods([good(first), good({ ...ofOtherMember, ...second })], 'ETB')).toBeUndefined();
  });
});
