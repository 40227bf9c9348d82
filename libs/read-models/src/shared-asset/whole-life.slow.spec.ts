import { isAboutChange, sharedAssetEvents, type Asset, type Block, type Booking } from '@jointly/domain';
import { january } from '@jointly/domain/testing';
import { daysAfter, type Money } from '@jointly/kernel';
import { assetLife, chapters, newPress } from '../testing/asset-life';
import { lookAt } from '../testing/look-at';
import type { CalendarEntry } from './calendar-documents';

const selectBlocks = ({ calendar }: Asset): Block[] => [
  ...new Map([...calendar.byDay.values()].flatMap((day) => [...day]).map((block) => [block.id, block])).values(),
];

describe('The sample history of a shared asset', () => {
  it('contains an event of every event type of the asset', () => {
    const eventTypes = assetLife().events.flatMap((event) => (isAboutChange(event) ? [] : event.type));
    expect([...new Set(eventTypes)].sort()).toEqual(sharedAssetEvents.map(({ type }) => type).sort());
  });

  it('gives read models that match the aggregate’s state after each step', async () => {
    const story = newPress();
    let compared = { bookings: 0, blocks: 0 };
    for (const chapter of chapters) {
      chapter(story);
      const state = story.asset;
      const month = { from: january(1, '00:00'), until: daysAfter(january(31, '00:00'), 9) };
      const { file, bookings, calendar } = await lookAt(story, async ({ sharedAssets, bookings }) => ({
        file: (await sharedAssets.file(story.id))!,
        bookings: await bookings.bookingsById([...state.bookings.keys()]),
        calendar: await sharedAssets.calendar(story.id, month, month.from),
      }));

      const shown = calendar.map(blockOf);
      const known = selectBlocks(state);
      expect(shown).toEqual(expect.arrayContaining(known));
      expect(bookings.map(standing)).toEqual(bookings.map(({ id }) => standing(state.bookings.get(id)!)));
      expect(bookings).toHaveLength(state.bookings.size);
      expect(Object.fromEntries(file.shares.map(({ enterpriseId, shares }) => [enterpriseId, shares]))).toEqual(
        state.shares.toObject(),
      );
      compared = { bookings: compared.bookings + bookings.length, blocks: compared.blocks + known.length };
    }
    expect(compared.bookings).toBeGreaterThan(30);
    expect(compared.blocks).toBeGreaterThan(10);
  });
});

const blockOf = ({ id, of, start, end }: CalendarEntry): Block => ({ id, of, start, end });

/** What both the read model and the state know of a booking. */
const standing = (booking: Pick<Booking, 'status' | 'cutOffPassed'> & Charged) => ({
  status: booking.status,
  cutOffPassed: booking.cutOffPassed,
  amount: booking.bill?.amount,
});

interface Charged {
  readonly bill?: { readonly amount: Money } | null;
}
