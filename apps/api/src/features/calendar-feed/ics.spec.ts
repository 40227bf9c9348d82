import ICAL from 'ical.js';
import { parseICS } from 'node-ical';
import { associationId, type Instant } from '@jointly/kernel';
import { writeCalendar, type FeedEvent } from './ics';

const at = (time: string) => `2026-11-25T${time}:00.000Z` as Instant;

const event = (over: Partial<FeedEvent> = {}): FeedEvent => ({
  id: 'booking_1',
  summary: 'Taken',
  start: at('07:00'),
  end: at('09:30'),
  status: 'CONFIRMED',
  changedAt: at('01:02'),
  ...over,
});

const text = (...events: FeedEvent[]) =>
  writeCalendar({ association: associationId('reop'), name: 'Oil press', events });

/** Content lines as RFC 5545, 3.1 has them, unfolded. */
const linesOf = (ics: string): string[] => ics.replaceAll('\r\n ', '').split('\r\n').slice(0, -1);

describe('an iCalendar feed', () => {
  it('is one calendar of version 2.0 with an event for each entry', () => {
    const lines = linesOf(text(event(), event({ id: 'booking_2', status: 'TENTATIVE' })));
    expect([lines[0], lines[1], lines.at(-1)]).toEqual(['BEGIN:VCALENDAR', 'VERSION:2.0', 'END:VCALENDAR']);
    expect(lines.filter((line) => line === 'BEGIN:VEVENT')).toHaveLength(2);
    expect(lines.filter((line) => line === 'END:VEVENT')).toHaveLength(2);
  });

  it('has names without control characters and line breaks', () => {
    const name = 'Abay\r\nOil\u0007\u2028Press\0';
    const ics = writeCalendar({ association: associationId('reop'), name, events: [event({ summary: name })] });
    expect(linesOf(ics)).toEqual(expect.arrayContaining(['X-WR-CALNAME:Abay Oil Press', 'SUMMARY:Abay Oil Press']));
  });

  it('writes an entry’s start, end and last change in UTC', () => {
    expect(linesOf(text(event()))).toEqual(
      expect.arrayContaining([
        'UID:booking_1@reop.jointly',
        'DTSTAMP:20261125T010200Z',
        'DTSTART:20261125T070000Z',
        'DTEND:20261125T093000Z',
        'STATUS:CONFIRMED',
        'SUMMARY:Taken',
      ]),
    );
  });

  it('marks a cancelled booking as CANCELLED and as free time', () => {
    const lines = linesOf(text(event({ status: 'CANCELLED' })));
    expect(lines).toEqual(expect.arrayContaining(['STATUS:CANCELLED', 'TRANSP:TRANSPARENT']));
  });

  it('stays the same byte for byte while nothing changes', () => {
    expect(text(event())).toBe(text(event()));
    expect(text(event())).not.toBe(text(event({ changedAt: at('02:00') })));
  });

  it('ends every line with CR and LF, and folds those of more than 75 octets', () => {
    const ics = text(event({ summary: 'ሸማ ሥራ '.repeat(40) }));
    expect(ics.replaceAll('\r\n', '')).not.toMatch(/[\r\n]/);
    expect(ics.endsWith('END:VCALENDAR\r\n')).toBe(true);
    for (const line of ics.split('\r\n')) expect(Buffer.byteLength(line)).toBeLessThanOrEqual(75);
    expect(linesOf(ics).find((line) => line.startsWith('SUMMARY:'))).toContain('ሸማ ሥራ ሸማ ሥራ');
  });

  it('escapes line breaks in titles', () => {
    const lines = linesOf(text(event({ summary: 'Fine; really,\r\nEND:VEVENT\nX:\\1' })));
    expect(lines.filter((line) => line === 'END:VEVENT')).toHaveLength(1);
    expect(lines).toContain('SUMMARY:Fine\\; really\\, END:VEVENT X:\\\\1');
  });

  it.each([
    ['an empty one', []],
    ['one with an entry', [event({ summary: 'Fine; really, yes' })]],
  ])('is parsed to the same events by two iCalendar libraries: %s', (_, events) => {
    const ics = writeCalendar({ association: associationId('reop'), name: 'Press; old, and\nslow', events });
    const read = new ICAL.Component(ICAL.parse(ics) as unknown[]);
    const components = read.getAllSubcomponents('vevent').map((component) => new ICAL.Event(component));
    const shown = components.map(({ summary, endDate, sequence }) => [summary, endDate.toJSDate(), sequence]);
    const eventsOfSecondParser = Object.values(parseICS(ics)).flatMap((component) =>
      component?.type === 'VEVENT' ? [[component.summary, new Date(component.end!), Number(component.sequence)]] : [],
    );
    expect(shown).toEqual(events.map(({ summary, end }) => [summary, new Date(end), expect.any(Number) as number]));
    expect(eventsOfSecondParser).toEqual(shown);
    expect((parseICS(ics) as Partial<Record<string, { name?: string }>>)['vcalendar']?.name).toBe(
      'Press; old, and slow',
    );
    expect(read.getAllSubcomponents().length).toBeGreaterThan(0);
  });

  it('raises SEQUENCE at each change, also if only the end time moved', () => {
    const sequenceOf = (over: Partial<FeedEvent>) => Number(/SEQUENCE:(\d+)/.exec(text(event(over)))![1]);
    const later = { end: at('09:00'), changedAt: at('08:55') };
    expect(sequenceOf(later)).toBeGreaterThan(sequenceOf({}));
  });

  it('states the calendar’s name and a refresh interval of 15 minutes', () => {
    expect(linesOf(text())).toEqual(
      expect.arrayContaining(['X-WR-CALNAME:Oil press', 'REFRESH-INTERVAL;VALUE=DURATION:PT15M']),
    );
  });
});
