// Sends push notifications in the background, and records in each device's entry whether they were accepted.
//
// Several servers can find the same notification at the same time. So a server first "claims" the device, by writing a
// random text into its entry in the shared file. Only the server whose claim was written sends.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { mapAsync } from 'es-toolkit';
import type { Logger } from 'pino';
import { groupBy, type AssociationId, type Clock } from '@jointly/kernel';
import type { Push, PushOutcome } from '@jointly/messages';
import { afterPush, afterTestPush, withClaim, type Device } from './device';
import type { Devices } from './devices.service';

/** What is to be sent to one device and saved about it, as the search for due notifications has decided. */
export interface Update {
  /** The device as the search read it. */
  readonly device: Device;
  /** The notification. It is absent if nothing is sent, and only `record` is saved. */
  readonly push?: Push | undefined;
  /** The fields of the device that say what it has been told. With a `push`, they are saved once that is accepted. */
  readonly record: Pick<Device, 'told' | 'last'>;
}

type Sending = Pick<Update, 'device'> & { readonly push: Push };

/** A server that stops waits this many milliseconds for the push services. The rest is sent after the next start. */
const patienceAtStop = 2_000;

export class Deliveries {
  private readonly underWay = new Set<Promise<void>>();

  /** @param searchAgain is called when devices have changed, so that a search can plan what follows */
  constructor(
    private readonly devices: Devices,
    private readonly clock: Pick<Clock, 'now'>,
    private readonly log: Logger,
    private readonly searchAgain: (association: AssociationId) => void,
  ) {}

  /**
   * Resolves once the notifications are claimed. A device whose entry has changed since the search read it is left out:
   * another server has been faster, or the person has turned notifications off.
   */
  async begin(association: AssociationId, updates: readonly Update[]): Promise<void> {
    const claim = randomUUID().slice(0, 8);
    const now = this.clock.now();
    const byEndpoint = new Map(updates.map((update) => [update.device.endpoint, update]));
    const findUpdate = (stored: Device): Update | undefined => {
      const update = byEndpoint.get(stored.endpoint);
      return update && JSON.stringify(update.device) === JSON.stringify(stored) ? update : undefined;
    };
    const before = await this.devices.change(association, (stored) => {
      const update = findUpdate(stored);
      return [update?.push ? withClaim(stored, claim, now) : { ...stored, ...update?.record }];
    });
    const appliedUpdates = before.flatMap((stored) => findUpdate(stored) ?? []);
    if (appliedUpdates.length < updates.length) this.searchAgain(association);
    const claimed = appliedUpdates.flatMap(({ device, push }) => (push ? { device, push } : []));
    const record = (stored: Device, outcome: PushOutcome) =>
      stored.claim === claim
        ? afterPush(stored, outcome, this.clock.now(), byEndpoint.get(stored.endpoint)?.record)
        : [stored];
    // Each push service gets a batch of its own, so that one that does not answer holds up no devices of the others.
    for (const sendings of groupBy(claimed, ({ device }) => this.devices.sender.findService(device) ?? '').values())
      this.sendInBackground(association, sendings, record);
  }

  /** A test needs no claim, since no other server knows of it. */
  sendTest(association: AssociationId, device: Device, push: Push): void {
    this.sendInBackground(association, [{ device, push }], afterTestPush);
  }

  async stop(): Promise<void> {
    await Promise.race([Promise.all(this.underWay), sleep(patienceAtStop, undefined, { ref: false })]);
    this.devices.sender.end();
    await Promise.all(this.underWay);
  }

  private sendInBackground(association: AssociationId, sendings: readonly Sending[], record: typeof afterTestPush) {
    const work = this.send(association, sendings, record)
      .catch((err: unknown) => this.log.error({ err }, 'the outcome of notifications could not be recorded'))
      .finally(() => this.underWay.delete(work));
    this.underWay.add(work);
  }

  private async send(association: AssociationId, sendings: readonly Sending[], record: typeof afterTestPush) {
    const outcomes = new Map(
      await mapAsync(
        sendings,
        async ({ device, push }) => [device.endpoint, await this.devices.sender.send(device, push)] as const,
      ),
    );
    const reasons = [...outcomes.values()].flatMap((outcome) => (outcome.result === 'FAILED' ? outcome.why : []));
    if (reasons.length > 0)
      this.log.warn({ count: reasons.length, why: reasons[0] }, 'notifications were not accepted');
    await this.devices.change(association, (stored) => {
      const outcome = outcomes.get(stored.endpoint);
      return outcome ? record(stored, outcome) : [stored];
    });
    this.searchAgain(association);
  }
}
