// Claims notifications, sends them in the background, and records what became of them.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { mapAsync } from 'es-toolkit';
import type { Logger } from 'pino';
import type { AssociationId, Clock } from '@jointly/kernel';
import type { Push } from '@jointly/messages';
import { afterPush, withClaim, type Device } from './device';
import type { Devices } from './devices.service';

/** A notification for one device. */
export interface Written {
  /** The device as it was when the notification was written. */
  readonly device: Device;
  readonly push: Push;
  /** What the device knows once it is sent. */
  readonly record?: Pick<Device, 'told' | 'last'>;
}

/** A server that stops waits this many milliseconds for the push services. The rest is sent after the next start. */
const patienceAtStop = 2_000;

export class Deliveries {
  private readonly underWay = new Set<Promise<void>>();

  /** @param onRecorded is called after outcomes were recorded, so that a search can plan what follows */
  constructor(
    private readonly devices: Devices,
    private readonly clock: Pick<Clock, 'now'>,
    private readonly log: Logger,
    private readonly onRecorded: (association: AssociationId) => void,
  ) {}

  /**
   * Resolves once the notifications are claimed. A device whose entry has changed since the notification was written is
   * left out: another server has been faster, or the person has turned notifications off.
   */
  async begin(association: AssociationId, written: readonly Written[]): Promise<void> {
    const claim = randomUUID().slice(0, 8);
    const now = this.clock.now();
    const byEndpoint = new Map(written.map((one) => [one.device.endpoint, one]));
    const findWritten = (stored: Device): Written | undefined => {
      const one = byEndpoint.get(stored.endpoint);
      return one && JSON.stringify(one.device) === JSON.stringify(stored) ? one : undefined;
    };
    const before = await this.devices.change(association, (stored) => [
      findWritten(stored) ? withClaim(stored, claim, now) : stored,
    ]);
    const claimed = before.flatMap((stored) => findWritten(stored) ?? []);
    if (claimed.length < written.length) this.onRecorded(association);
    if (claimed.length > 0) this.sendInBackground(association, claimed, claim);
  }

  /** Sends a notification that no other server could send too. */
  sendTest(association: AssociationId, device: Device, push: Push): void {
    this.sendInBackground(association, [{ device, push }], undefined);
  }

  async stop(): Promise<void> {
    await Promise.race([Promise.all(this.underWay), sleep(patienceAtStop, undefined, { ref: false })]);
    this.devices.sender.end();
    await Promise.all(this.underWay);
  }

  private sendInBackground(association: AssociationId, written: readonly Written[], claim: string | undefined): void {
    const sending = this.send(association, written, claim)
      .catch((err: unknown) => this.log.error({ err }, 'the outcome of notifications could not be recorded'))
      .finally(() => this.underWay.delete(sending));
    this.underWay.add(sending);
  }

  private async send(association: AssociationId, written: readonly Written[], claim: string | undefined) {
    const sent = await mapAsync(written, async (one) => ({
      ...one,
      outcome: await this.devices.sender.send(one.device, one.push),
    }));
    const failed = sent.flatMap(({ outcome }) => (outcome.result === 'FAILED' ? outcome.why : []));
    if (failed.length > 0) this.log.warn({ count: failed.length, why: failed[0] }, 'notifications were not accepted');
    const byEndpoint = new Map(sent.map((one) => [one.device.endpoint, one]));
    const now = this.clock.now();
    await this.devices.change(association, (stored) => {
      const one = byEndpoint.get(stored.endpoint);
      // A test has no claim of its own. It must not end that of a notification which began meanwhile.
      const isOwn = one !== undefined && stored.claim === (claim ?? one.device.claim);
      return isOwn ? afterPush(stored, one.outcome, now, one.record) : [stored];
    });
    this.onRecorded(association);
  }
}
