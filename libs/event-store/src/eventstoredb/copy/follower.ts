import { setTimeout as sleep } from 'node:timers/promises';
import type { KeyRecord } from '@jointly/kernel';
import type { Acknowledged } from './acknowledged';
import { Batches } from './batches';
import { isDenial } from '../client/client-errors';
import type { Connection } from '../client/connection';
import type { Continuity } from './continuity';
import { CallFailed, CopyDamaged, CopyNotWritten, FeedSkipped, ForeignEvent, missingRights } from '../errors';
import { noPosition, type Feed, type FeedItem, type WirePosition } from './feed';
import type { HeadSearch } from './heads';
import { keysAmong } from '../own-streams/key-stream';
import type { Mirror, PlacedEvent } from './mirror';
import { compareWithServer } from './overlap';
import type { RecentEvents } from './recent-events';
import type { LogStatus } from '../../status';
import { StatusRecord, type StatusListeners } from './status-record';
import { fromWire, isOurs } from '../client/wire-event';

/** The milliseconds before the next subscription, which double with each failed one. */
const firstWait = 50;
const longestWait = 5_000;
/** The milliseconds that received events wait for the answers to pending appends. */
const appendAnswerTimeout = 250;
/**
 * A gap is an event that the subscription left out. After a gap, the next subscription begins after the last event of
 * the copy. If this many subscriptions in a row find a gap, the missing event must lie earlier, and the copy is
 * damaged.
 */
const maxGapsInARow = 8;
const beforeFirstPosition = -1n;

export interface FollowerOptions extends StatusListeners {
  /** The status of the copy when this follower was created. */
  readonly before: LogStatus;
  /** The milliseconds of silence after which the follower checks whether it misses events. */
  readonly quiet: number;
  /** Called with new encryption keys, before the copy gets the events that were encrypted with them. */
  onKeys(keys: readonly KeyRecord[]): Promise<void>;
  /** Called after each batch of events. */
  onEvents(): void;
}

/** The parts that a follower works with. Its thread has one of each. */
export interface FollowerParts {
  readonly connection: Connection;
  /** Checks that the server has not lost events that this process knows. */
  readonly continuity: Continuity;
  /** Finds where the server's log ends, and where our events in it end. Other applications may write there too. */
  readonly heads: HeadSearch;
  /** The events that the server has confirmed as written, and that the copy must therefore get. */
  readonly acknowledged: Acknowledged;
  readonly recentEvents: RecentEvents;
  readonly mirror: Mirror;
}

/**
 * Keeps the mirror, a local copy of the server's log, up to date. The client never subscribes again by itself, and a
 * subscription may end with an error, end without one, or stay open in silence. The follower detects each of these and
 * subscribes again from the checkpoint, which is the position up to which the server's log has been read.
 */
export class Follower {
  private stopped = false;
  private feed: Feed | undefined;
  private receivedItems = 0;
  /** The furthest position reached so far. Reading the same events again is no progress. */
  private furthestPosition = beforeFirstPosition;
  /** How many subscriptions found a gap since the last progress. Failed connections do not count. */
  private gapsInARow = 0;
  private readonly statusRecord: StatusRecord;

  constructor(
    private readonly parts: FollowerParts,
    private readonly options: FollowerOptions,
  ) {
    this.statusRecord = new StatusRecord(options, options.before);
  }

  async run(): Promise<void> {
    while (!this.stopped) {
      const fault = await this.runSubscription().catch((error: Error) => error);
      if (this.stopped) return;
      this.parts.continuity.interrupted();
      const faultToShow = isDenial(fault) ? new Error(missingRights) : fault;
      const failuresInARow = this.statusRecord.failed(faultToShow);
      const finalFault = this.prepareRetry(fault);
      if (finalFault) return this.statusRecord.stopped(finalFault);
      const doubledWait = firstWait * 2 ** (failuresInARow - 1);
      await sleep(Math.min(doubledWait, longestWait));
    }
  }

  stop(): void {
    this.stopped = true;
    this.feed?.break(new CallFailed('a subscription', 'it was closed'));
  }

  /** Called with an error when the server lacks events of the copy, and with undefined when it has them again. */
  onLoss(loss: Error | undefined): void {
    this.statusRecord.lost(loss);
    if (loss) this.feed?.break(loss);
  }

  /**
   * Called when the server has acknowledged an append. The copy may have passed the position of its event already, so
   * this checks that the copy contains the event.
   */
  checkAcknowledged(): void {
    const { mirror, acknowledged } = this.parts;
    const { feed } = this;
    if (!feed) return;
    breakOnError(() => {
      const readUpTo = mirror.checkpoint?.commit ?? beforeFirstPosition;
      const expectedEvents = acknowledged.expectedBy(readUpTo);
      mirror.checkContains(expectedEvents, mirror.head);
      acknowledged.remove(expectedEvents);
    }, feed);
  }

  /** Follows one subscription until it ends in any way. @returns the error to report if it ended without one */
  private async runSubscription(): Promise<Error> {
    const { connection, mirror, acknowledged } = this.parts;
    // A failed comparison is repeated once. The leader may not have shown all its events yet, or the server may have
    // been restored meanwhile.
    const fitsServer = (await this.alignWithServer()) || (await this.alignWithServer());
    if (!fitsServer) throw new CopyDamaged('its last events are not those of the server');
    this.statusRecord.subscribes();
    const feed = await connection.subscribe(mirror.checkpoint);
    this.feed = feed;
    const silenceTimer = this.watchForSilence(feed);
    const batches = new Batches({
      beforeCommit: async (items) => {
        const keys = keysAmong(items);
        if (keys.length > 0) await this.options.onKeys(keys);
        await acknowledged.pendingAnswers(appendAnswerTimeout);
      },
      commit: (items) => this.commit(items),
      onFault: (fault) => feed.break(fault),
    });
    try {
      for await (const item of feed) {
        this.receivedItems++;
        await batches.add(item);
        if ('caughtUp' in item) void this.advanceToEnd(feed);
      }
      await batches.finish();
      return new CallFailed('a subscription', 'it ended');
    } finally {
      batches.stop();
      this.feed = undefined;
      clearInterval(silenceTimer);
      feed.close();
    }
  }

  /**
   * Compares the end of the copy with the server, since a thread that died may have known of an event that the copy
   * lacks. If the copy may have missed events after its last one, its checkpoint is moved back.
   * @returns false if the copy differs from the server
   * @throws EventsLost
   */
  private async alignWithServer(): Promise<boolean> {
    const { recentEvents, continuity, mirror } = this.parts;
    await continuity.confirm();
    const overlap = await compareWithServer(recentEvents, mirror);
    if (overlap === 'incomplete') mirror.moveCheckpointBack();
    if (overlap === 'different') continuity.interrupted();
    return overlap !== 'different';
  }

  /** Writes our events among the items to the copy, and moves the checkpoint to the last position among the items. */
  private commit(items: readonly FeedItem[]): void {
    const events: PlacedEvent[] = [];
    let through: WirePosition | undefined;
    for (const item of items) {
      if ('caughtUp' in item) continue;
      const position = 'checkpoint' in item ? item.checkpoint : item.event?.position;
      if (!position || position.commit === noPosition) continue;
      through = position;
      const event = 'event' in item ? item.event : undefined;
      if (event && isOurs(event.streamId)) events.push({ event: fromWire(event), position: position.commit });
    }
    if (through) this.write(events, through);
    if (items.some((item) => 'caughtUp' in item)) this.statusRecord.reachedTheEnd();
    if (events.length > 0) this.options.onEvents();
  }

  private write(events: readonly PlacedEvent[], through: WirePosition): void {
    const { mirror, acknowledged } = this.parts;
    const expectedEvents = acknowledged.expectedBy(through.commit);
    mirror.write(events, through, expectedEvents);
    acknowledged.remove(expectedEvents);
    if (through.commit <= this.furthestPosition) return;
    this.furthestPosition = through.commit;
    this.progressed();
  }

  /**
   * Moves the checkpoint to the end of the server's log if the copy has all events of ours. The subscription is
   * filtered, and on a quiet log it does not report that it has passed the events of other streams.
   * @returns whether the copy is complete; false if the server does not say
   */
  private async advanceToEnd(feed: Feed): Promise<boolean> {
    const { heads, mirror } = this.parts;
    const logEnds = await heads.read().catch(() => undefined);
    if (this.feed !== feed) return true; // the subscription was cut meanwhile, so the answer says nothing about it
    if (!logEnds) return false;
    const copyLacksEvents = logEnds.ours > mirror.head;
    if (copyLacksEvents) return false;
    const endOfServerLog = { commit: logEnds.all, prepare: logEnds.all };
    breakOnError(() => {
      this.write([], endOfServerLog);
      this.progressed();
    }, feed);
    return true;
  }

  private progressed(): void {
    if (this.gapsInARow > 0) this.options.onMended('The feed left an event out, which was read again.');
    this.gapsInARow = 0;
    this.statusRecord.progressed();
  }

  /** Treats a subscription as broken if it is silent twice in a row although it may have events to deliver. */
  private watchForSilence(feed: Feed): NodeJS.Timeout {
    let itemsAtLastLook = this.receivedItems;
    let mayHaveMissedEvents = false;
    let isAsking = false;
    return setInterval(() => {
      if (isAsking) return;
      const isSilent = this.receivedItems === itemsAtLastLook;
      itemsAtLastLook = this.receivedItems;
      if (!isSilent) {
        mayHaveMissedEvents = false;
        return;
      }
      isAsking = true;
      void this.advanceToEnd(feed).then((isComplete) => {
        isAsking = false;
        if (this.receivedItems > itemsAtLastLook) return; // the feed has moved while the server was asked
        if (!isComplete && mayHaveMissedEvents) feed.break(new CallFailed('a subscription', 'it has gone silent'));
        mayHaveMissedEvents = !isComplete;
      });
    }, this.options.quiet);
  }

  /** Prepares the next subscription. @returns the reason if another one would be useless */
  private prepareRetry(fault: Error): Error | undefined {
    const { mirror } = this.parts;
    const hasGap = fault instanceof FeedSkipped;
    if (hasGap) this.gapsInARow++;
    const isLastingGap = hasGap && this.gapsInARow >= maxGapsInARow;
    const effectiveFault = isLastingGap ? new CopyDamaged(fault.message) : fault;
    try {
      if (effectiveFault instanceof CopyDamaged) mirror.markDamaged();
      else if (hasGap) mirror.moveCheckpointBack();
    } catch {
      // The disk is full, or worse. The next attempt or the next start will find the same fault.
    }
    return isFinal(effectiveFault) ? effectiveFault : undefined;
  }
}

/** Whether every further subscription would end with the same fault. */
function isFinal(fault: Error): boolean {
  if (fault instanceof ForeignEvent || fault instanceof CopyDamaged) return true;
  return fault instanceof CopyNotWritten && fault.final;
}

/** Runs `work`. If it throws, the error ends the subscription and not the whole thread. */
function breakOnError(work: () => void, feed: Feed): void {
  try {
    work();
  } catch (error) {
    feed.break(error as Error);
  }
}
