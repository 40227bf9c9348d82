import { instant } from '@jointly/kernel';
import { wholeMonths } from './period';

describe('The period of a statement for an asset’s owners', () => {
  const now = instant('2026-03-10T08:00:00Z');
  const asked = (from: string, until: string) => () =>
    wholeMonths({ from: instant(from), until: instant(until) }, 'Africa/Addis_Ababa', now);

  it('is accepted if it consists of whole past months in the asset’s time zone', () => {
    expect(asked('2025-12-31T21:00:00Z', '2026-02-28T21:00:00Z')).not.toThrow();
  });

  it.each([
    ['the hour of one booking', '2026-02-03T08:00:00Z', '2026-02-03T09:00:00Z'],
    ['a month and a millisecond', '2026-01-31T21:00:00Z', '2026-02-28T21:00:00.001Z'],
    ['the months of another time zone', '2026-02-01T00:00:00Z', '2026-03-01T00:00:00Z'],
    ['a month that is not over', '2026-02-28T21:00:00Z', '2026-03-31T21:00:00Z'],
  ])('is refused if it is %s, since that could reveal one member’s use', (_what, from, until) => {
    expect(asked(from, until)).toThrow('whole months');
  });
});
