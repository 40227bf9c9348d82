import { countDaysLate, later } from '@jointly/kernel';
import { startOfDate } from '../../parts/time-zone';
import { findMidday } from '../due-day';
import { withoutClosedDays } from './closed-days';
import { getCounting } from './counting';
import { withCalendarDays } from './calendar';

describe.each(['Europe/Berlin', 'America/Santiago', 'Africa/Addis_Ababa'])('In %s', (timeZone) => {
  const counting = getCounting(timeZone);

  it.each(['2026-03-20', '2026-03-28', '2026-08-30', '2026-10-24'])(
    'a bill that is due on %s is late by the days of the calendar, at any hour of payment',
    (dueDay) => {
      const startOfDay = (daysLate: number) => startOfDate(dueDay, timeZone, daysLate);
      const deadline = { minor: 1, dueAt: startOfDay(1), lateAfter: counting.lateAfter(startOfDay(1)) };
      for (let daysLate = 0; daysLate <= 20; daysLate++)
        for (const settledAt of [startOfDay(daysLate), later(startOfDay(daysLate + 1), -1)]) {
          const { lateAfter } = withCalendarDays({ ...deadline, settledAt }, counting);
          expect(countDaysLate(lateAfter, settledAt)).toBe(daysLate);
        }
    },
  );

  it.each(['2026-03-20', '2026-08-30', '2026-10-20'])('a closure moves a deadline of %s by whole days', (dueDay) => {
    const endOfDay = (daysLater: number) => later(startOfDate(dueDay, timeZone, daysLater + 1), -1);
    const open = { minor: 1, dueAt: endOfDay(0), lateAfter: endOfDay(0) };
    const closure = { from: endOfDay(0), until: endOfDay(3) };
    expect(withoutClosedDays(open, [closure], counting).lateAfter).toBe(endOfDay(10));
  });

  it.each(['2026-03-20', '2026-08-30', '2026-10-24'])(
    'an open bill that was due on %s is late by the days of the calendar, at any hour',
    (dueDay) => {
      const startOfDay = (daysLate: number) => startOfDate(dueDay, timeZone, daysLate);
      const open = { minor: 1, dueAt: startOfDay(1), lateAfter: counting.lateAfter(startOfDay(1)) };
      for (let daysLate = 0; daysLate <= 20; daysLate++)
        for (const now of [startOfDay(daysLate), later(startOfDay(daysLate + 1), -1)]) {
          expect(countDaysLate(withCalendarDays(open, counting, now).lateAfter, now)).toBe(daysLate);
          expect(countDaysLate(open.lateAfter, findMidday(now, timeZone))).toBe(daysLate);
        }
    },
  );
});
