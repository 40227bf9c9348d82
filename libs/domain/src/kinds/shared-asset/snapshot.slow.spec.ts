import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { canonicalJson, later, type RecordedEvent, type JsonValue } from '@jointly/kernel';
import { AssetStory, delegateOf, memberId, testAssociation, filterPressId } from '../../testing';
import { sharedAssetStream } from '../../framework/streams';
import { sharedAsset } from './aggregate';
import { isUpcoming } from './state/bookings';
import { ReleaseBooking, RequestBooking } from './commands';
import { sharedAssetEvents, type SharedAssetEvent } from './events';
import type { SharedAssetState } from './state/asset';

const { version, toJson, fromJson } = sharedAsset.snapshot!;
const takenUp = (state: SharedAssetState): SharedAssetState =>
  fromJson(JSON.parse(JSON.stringify(toJson(state))) as JsonValue);

const fold = (from: SharedAssetState, events: readonly RecordedEvent[]): SharedAssetState =>
  events.reduce((state, event) => sharedAsset.evolve(state, event as RecordedEvent<SharedAssetEvent>), from);

interface Step {
  readonly kind: 'book' | 'release' | 'wait';
  readonly which: number;
  readonly hours: number;
}

const steps = fc.array(
  fc.record<Step>({
    kind: fc.constantFrom('book', 'book', 'book', 'release', 'wait'),
    which: fc.nat(20),
    hours: fc.integer({ min: 1, max: 400 }),
  }),
  { maxLength: 60 },
);

/** What became of an asset that members booked and released as time went by, whatever was refused. */
function eventsOf(history: readonly Step[]): RecordedEvent[] {
  const story = new AssetStory();
  for (const { kind, which, hours } of history) {
    if (kind === 'wait') story.wait(hours);
    if (kind === 'book') {
      const enterpriseId = memberId(1 + (which % 3));
      const start = later(story.world.now, hours * 3_600_000);
      const slot = { start, end: later(start, 3_600_000) };
      story.tries(RequestBooking, { enterpriseId, ...slot }, delegateOf(enterpriseId));
    }
    const ahead = [...story.asset.bookings.values()].filter(isUpcoming);
    const booking = ahead[which % Math.max(1, ahead.length)];
    if (kind === 'release' && booking) {
      const { bookingId, enterpriseId } = booking;
      story.tries(ReleaseBooking, { bookingId, enterpriseId }, delegateOf(enterpriseId));
    }
  }
  return story.world.log.filter(({ stream }) => stream === sharedAssetStream(testAssociation, filterPressId));
}

it('an asset that is loaded from a snapshot reaches the same state as one folded from all its events', async () => {
  await fc.assert(
    fc.property(steps, fc.double({ min: 0, max: 1, noNaN: true }), (history, part) => {
      const events = eventsOf(history);
      const cut = Math.floor(events.length * part);
      const before = fold(sharedAsset.initial, events.slice(0, cut));
      expect(fold(takenUp(before), events.slice(cut))).toEqual(fold(before, events.slice(cut)));
    }),
    { numRuns: 50 },
  );
});

describe('the version number of an asset’s snapshot', () => {
  interface Golden {
    readonly version: number;
    readonly states: string;
    readonly events: readonly RecordedEvent<SharedAssetEvent>[];
  }
  const file = join(__dirname, '../../../../../test/storage/golden-snapshots/sharedAsset.json');
  const golden = JSON.parse(readFileSync(file, 'utf8')) as Golden;

  /** One digest of all the states that an asset goes through. */
  function digestOf(events: Golden['events']): string {
    const digest = createHash('sha256');
    let state = sharedAsset.initial;
    for (const event of events) {
      state = sharedAsset.evolve(state, event);
      digest.update(canonicalJson(JSON.parse(JSON.stringify(toJson(state)))));
    }
    return digest.digest('hex');
  }

  // Red? Then snapshots that installations keep are not what this build would fold. Raise the version in snapshot.ts, and
  // write version and states into the file anew; its events stay.
  it('must be raised when the same events produce a different state', () => {
    expect({ version, states: digestOf(golden.events) }).toEqual({ version: golden.version, states: golden.states });
  });

  it('is checked against a sample history that contains every event type', () => {
    const types = new Set(golden.events.map(({ type }) => type));
    expect([...types].sort()).toEqual(sharedAssetEvents.map(({ type }) => type).sort());
  });
});
