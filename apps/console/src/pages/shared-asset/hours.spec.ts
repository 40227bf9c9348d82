import { buildChoice, listHours, listEndSlots } from './hours';

const addis = 'Africa/Addis_Ababa';
/** A time of a January day in Addis Ababa, which is three hours ahead of UTC. */
const at = (day: number, time: string): string => new Date(`2026-01-0${day}T${time}:00+03:00`).toISOString();
const limits = { minimumMinutes: 60, maximumMinutes: 10_080 };

describe('The start and end times that the booking form offers', () => {
  it('continue in full hours (10:00, 11:00) if the free time begins at 9:20', () => {
    const free = { start: at(5, '09:20'), end: at(5, '12:30') };
    expect(listHours(free, addis)).toEqual(['09:20', '10:00', '11:00', '12:00', '12:30'].map((time) => at(5, time)));
  });

  it('are full hours of the local clock, also where it differs from UTC by 45 minutes', () => {
    const free = { start: '2026-01-05T03:15:00.000Z', end: '2026-01-05T05:15:00.000Z' };
    expect(listHours(free, 'Asia/Kathmandu')[1]).toBe('2026-01-05T04:15:00.000Z');
  });

  it('leave out the hour that a clock skips', () => {
    const day = { start: '2026-03-28T23:00:00.000Z', end: '2026-03-29T22:00:00.000Z' };
    expect(listHours(day, 'Europe/Berlin')).toHaveLength(24);
  });

  it('reach into later days if the asset stays free', () => {
    const days = [5, 6, 7].map((day) => ({ start: at(day, '00:00'), end: at(day + 1, '00:00') }));
    const endSlots = listEndSlots(at(5, '00:00'), days, () => false);
    const { starts, ends } = buildChoice(days[0]!, endSlots, limits, addis)!;
    expect([starts.length, starts.at(-1)]).toEqual([24, at(5, '23:00')]);
    expect([ends.length, ends[0], ends.at(-1)]).toEqual([72, at(5, '01:00'), at(8, '00:00')]);
  });

  it('allow no booking that is longer or shorter than the rules say', () => {
    const free = { start: at(5, '08:00'), end: at(5, '12:00') };
    const { starts, ends } = buildChoice(free, [free], { minimumMinutes: 120, maximumMinutes: 120 }, addis)!;
    expect([starts.at(-1), ends[0]]).toEqual([at(5, '10:00'), at(5, '10:00')]);
    expect(buildChoice(free, [free], { ...limits, minimumMinutes: 300 }, addis)).toBeUndefined();
  });
});
