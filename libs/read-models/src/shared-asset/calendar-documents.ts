// An asset's calendar, by day and week, as the API shows it.
import { Type } from '@sinclair/typebox';
import { enterpriseIdSchema, idSchema, nameSchema, slotSchema, type BookingStatus } from '@jointly/domain';
import { optional, nullable, described, enumSchema, type Instant } from '@jointly/kernel';
import { defineDocument, type DocumentOf } from '../document';

const nullIfHidden = 'Null if the viewer may only see that the time is taken.';

export const calendarEntryShape = defineDocument('CalendarEntry', 'An entry of an asset’s calendar.', {
  ...slotSchema.properties,
  of: enumSchema('BlockKind', 'The kind of an entry in an asset’s calendar.', {
    BOOKING: 'A booking.',
    DOWNTIME: 'It is out of service.',
    MAINTENANCE: 'Scheduled maintenance.',
    RUN: 'A joint run.',
  }),
  bookingId: optional(idSchema, `The booking, if it is one. ${nullIfHidden}`),
  enterpriseId: optional(enterpriseIdSchema, `For a booking: the enterprise. ${nullIfHidden}`),
  pieces: optional(Type.Integer(), `For a booking of an asset with several pieces: how many it takes. ${nullIfHidden}`),
  title: optional(nullable(nameSchema), 'For maintenance or a run: the planned work.'),
});

/** Something that occupies an asset from start to end. */
export interface CalendarEntry extends DocumentOf<typeof calendarEntryShape> {
  readonly id: string;
  /** Present for a booking. */
  readonly status?: BookingStatus;
  /** When its last change was recorded. */
  readonly changedAt: Instant;
  /** When its start or end last changed. Viewers who may not see the booking see only this change. */
  readonly movedAt: Instant;
}

const freePiecesShape = defineDocument('FreePieces', 'How many pieces of an asset are free for a time.', {
  ...slotSchema.properties,
  pieces: described(Type.Integer(), 'The number that could be booked now.'),
});

export const calendarDayShape = defineDocument(
  'CalendarDay',
  'A day in an asset’s time zone. It has 23 or 25 hours when the clock changes.',
  {
    date: described(Type.String({ title: 'Date' }), 'Its date: "2026-11-25".'),
    span: described(slotSchema, 'From midnight to midnight.'),
    open: described(Type.Array(slotSchema), 'When the asset is open.'),
    free: described(Type.Array(slotSchema), 'The time that could be booked now.'),
    freePieces: described(
      Type.Array(freePiecesShape),
      'The same time, divided where the number of free pieces changes.',
    ),
    entries: described(
      Type.Array(calendarEntryShape),
      'The entries, in order, including those that begin before or end after it.',
    ),
  },
);
export type CalendarDay = DocumentOf<typeof calendarDayShape>;

export const calendarWeekShape = defineDocument('CalendarWeek', 'A week of ISO 8601 in an asset’s time zone.', {
  week: described(Type.String(), 'The week: "2026-W48".'),
  days: described(Type.Array(calendarDayShape), 'Monday to Sunday.'),
});
export type CalendarWeek = DocumentOf<typeof calendarWeekShape>;
