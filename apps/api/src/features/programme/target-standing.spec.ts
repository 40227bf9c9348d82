import type { Instant } from '@jointly/kernel';
import type { Plan } from './reporting-periods';
import { judgeTarget } from './target-standing';

const plan = { startsAt: '2026-01-01T00:00:00.000Z', endsAt: '2028-01-01T00:00:00.000Z' } as Plan;
const halfway = '2027-01-01';

it.each([
  ['a tenth of the way below the line', halfway, { achieved: '140' }, '150', 'ON_TRACK'],
  ['further below the line', halfway, { achieved: '139' }, '150', 'BEHIND'],
  ['at its goal', halfway, { achieved: '200' }, '150', 'REACHED'],
  ['just short when the plan has ended', '2028-01-01', { achieved: '199' }, '200', 'BEHIND'],
  ['of a plan that has not begun', '2025-06-01', {}, '100', 'ON_TRACK'],
  ['without a figure', halfway, { achieved: null }, '150', 'UNKNOWN'],
  ['that should fall and does', halfway, { value: '20', achieved: '55' }, '60', 'ON_TRACK'],
  ['that should fall and does not', halfway, { value: '20' }, '60', 'BEHIND'],
  [
    'that is computed and began above its goal',
    halfway,
    { indicator: 'KEPT', value: '80', achieved: '70' },
    '80',
    'BEHIND',
  ],
  ['that should stay low and rose', halfway, { isLowerBetter: true, achieved: '250' }, '200', 'BEHIND'],
  ['that should stay low and does', halfway, { isLowerBetter: true }, '200', 'REACHED'],
  ['that firms report, in the first year', '2026-11-01', { indicator: 'JOBS' }, '100', 'ON_TRACK'],
  ['that is reported yearly, in the first year', '2026-11-01', { every: 'YEAR' }, '100', 'ON_TRACK'],
  ['that lacks a fraction of one', '2026-07-01', { indicator: 'JOINT_VENTURES', value: '101' }, '100', 'ON_TRACK'],
] as const)('judgeTarget judges a target %s', (_title, day, changes, expected, standing) => {
  const target = { baseline: '100', achieved: '100', value: '200', ...changes };
  const now = { at: `${day}T00:00:00.000Z` as Instant, timeZone: 'UTC' };
  expect(judgeTarget(target, plan, now)).toEqual({ expected, standing });
});
