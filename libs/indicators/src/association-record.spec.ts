import { instant } from '@jointly/kernel';
import { quarterRecord, yearRecord, type Observed } from './association-record';

const period = (from: string, until: string) => ({
  from: instant(`${from}T00:00:00Z`),
  until: instant(`${until}T00:00:00Z`),
});
const spring = period('2026-04-01', '2026-07-01');
const refund = (member: string, counts: boolean, at = spring.from): Observed => ({
  of: 'membersPaid',
  at,
  counts,
  members: [member],
});

describe('the record of the association’s own performance', () => {
  it('shows the share of timely payments to members only if at least three members were owed money', () => {
    const two = [refund('a', true), refund('a', false), refund('b', true), refund('c', true, spring.until)];
    expect(quarterRecord(two, spring).membersPaid).toBeNull();
    expect(quarterRecord([...two, refund('c', false)], spring).membersPaid).toEqual({ k: 2, n: 4, value: '0.500000' });
  });

  it('counts returning members, and those of them who committed more than in the year before', () => {
    const years = [period('2025-01-01', '2026-01-01'), period('2026-01-01', '2027-01-01')] as const;
    const stakes = (year: 0 | 1, ...stakes: [string, number][]) =>
      stakes.map(([member, minor]) => ({ member, minor, at: years[year].from }));
    const before = stakes(0, ['a', 100], ['b', 100], ['c', 100], ['gone', 100]);
    const after = stakes(1, ['a', 60], ['a', 60], ['b', 100], ['c', 10], ['new', 900]);
    expect(yearRecord(new Set(['a', 'b', 'c', 'gone']), [...before, ...after], years)).toMatchObject({
      returning: { k: 3, n: 4 },
      growingStakes: { k: 1, n: 3 },
    });
  });
});
