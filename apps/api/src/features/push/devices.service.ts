import { Inject, Injectable } from '@nestjs/common';
import type { Installation } from '@jointly/installation';
import type { AssociationId } from '@jointly/kernel';
import { PushSender, splitPushServices, type Subscription } from '@jointly/messages';
import { pushFileName } from '@jointly/papers';
import { EncryptedLists } from '../../core/installation/encrypted-lists';
import { INSTALLATION, SETTINGS } from '../../core/installation/tokens';
import type { Settings } from '../../core/settings/settings';
import type { Session } from '../sessions/codes.service';
import type { Device } from './device';

/** The most devices that one person can have. A further one replaces the oldest. */
const mostOfPerson = 10;

/**
 * Stores the browsers that get push notifications, in one encrypted file for each association, which all servers share.
 * They are not in the event log, since their addresses are secrets that have to be deleted, and no auditor needs them.
 */
@Injectable()
export class Devices {
  readonly sender: PushSender;
  private readonly lists: EncryptedLists<Device>;
  private readonly publicUrl: string;

  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(SETTINGS) { pushServices, publicUrl }: Settings,
  ) {
    this.lists = new EncryptedLists(installation);
    this.sender = new PushSender(splitPushServices(pushServices), installation.keys.secrets.push, publicUrl);
    this.publicUrl = publicUrl ?? '';
  }

  /** Whether the operator's list has any push service. */
  get isPushOn(): boolean {
    return this.sender.services.length > 0;
  }

  /**
   * Whether this server sends to the device. The device must have subscribed at this server's address, so that a copy
   * of the data elsewhere, such as a practice restore, notifies no real members. Its push service must be allowed too.
   */
  readonly isServed = (device: Device): boolean =>
    device.publicUrl === this.publicUrl && this.sender.findService(device) !== undefined;

  listAll(association: AssociationId): Promise<Device[]> {
    return this.lists.read(this.fileName(association));
  }

  async listServed(association: AssociationId): Promise<Device[]> {
    return (await this.listAll(association)).filter(this.isServed);
  }

  /**
   * Replaces each device with those that `change` returns for it.
   * @returns the devices just before the change
   */
  change(association: AssociationId, change: (device: Device) => Device[]): Promise<Device[]> {
    // The eraser has removed the file of an erased association, and it must not come back.
    if (this.installation.models.isErased(association)) return Promise.resolve([]);
    return this.lists.change(this.fileName(association), (devices) => devices.flatMap(change));
  }

  /**
   * Adds a session's device, or gives it a new subscription. A browser has one endpoint whoever is signed in, so it
   * replaces any other entry with that endpoint.
   * @param told identifies the person's present tasks and news. A new device is notified only of later ones.
   */
  async add({ association, person, id, since }: Session, subscription: Subscription, told: string[]): Promise<void> {
    const { publicUrl } = this;
    await this.lists.change(this.fileName(association), (devices) => {
      const known = devices.find((device) => device.session.id === id && this.isServed(device));
      const isRenewal = known?.endpoint === subscription.endpoint;
      const fresh = { person, session: { id, since }, publicUrl, told: known?.told ?? told };
      const others = devices.filter((device) => device.session.id !== id && device.endpoint !== subscription.endpoint);
      const surplus = others.filter((device) => device.person === person).slice(mostOfPerson - 1);
      const added = { ...(isRenewal ? known : fresh), ...subscription };
      return [added, ...others.filter((device) => !surplus.includes(device))];
    });
  }

  private fileName(association: AssociationId): string {
    return pushFileName(this.installation.keys.secrets, association);
  }
}
