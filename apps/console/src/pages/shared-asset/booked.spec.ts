import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { VisitContext } from '../../visit';
import { visitBy } from '../../shown-pages.fixture';
import type { Asset } from './asset.query';
import { Booked } from './booked';
import type { Booking } from './booked.query';

it.each([
  [2, true],
  [-4, true],
  [-7.5, false],
])(
  'An eight-hour booking offers "Shorten" unless it is nearly over (begins in %d hours, offered: %s)',
  (hours, isOffered) => {
    const enterprise = { id: 'mill', name: 'Mill' };
    const visit = { ...visitBy([], undefined, { who: { association: { timeZone: 'UTC' } } }), firm: enterprise };
    const inHours = (count: number) => new Date(Date.parse(visit.format.now) + count * 3_600_000).toISOString();
    const start = inHours(hours);
    const booking = {
      id: 'booking_1',
      status: 'CONFIRMED',
      enterprise,
      start,
      end: inHours(hours + 8),
      cutOffAt: start,
    };
    const rules = { minimumMinutes: 60, maximumMinutes: 600 };
    const calendar = { week: { days: [] }, weekAfter: { days: [] }, thirdWeek: { days: [] }, downtime: null };
    const asset = { id: 'asset_1', title: 'Press', timeZone: 'UTC', rules, ...calendar } as unknown as Asset;

    const children = h(Booked, { asset, toDo: [], bookings: [booking as unknown as Booking] });
    const page = renderToString(h(VisitContext.Provider, { value: visit, children }));

    expect(page).toContain('Cancel booking');
    expect(page.includes('>Shorten<')).toBe(isOffered);
  },
);
