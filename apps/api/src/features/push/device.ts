// A device is a browser that gets push notifications. This file defines what is stored about it, and how that changes
// after a notification was accepted or has failed.
//
// A "topic" is one thing to tell, such as a task, and its "mark" is a short hash that identifies it. Each device has
// its own list of the marks that it was told of. Mails and text messages keep another list, since a notification does
// not prove that anybody was informed, and so never replaces a message.
import { later, type Instant, type PersonId } from '@jointly/kernel';
import type { PushOutcome, Subscription } from '@jointly/messages';

export interface Device extends Subscription {
  readonly person: PersonId;
  /** The subscription ends with this session. */
  readonly session: { readonly id: string; readonly since: Instant };
  /** The server's public address at the time of subscribing, or an empty text if it had none. */
  readonly publicUrl: string;
  /** The marks of the open topics that it was told of, or that were there when it subscribed. */
  readonly told: readonly string[];
  /** The newest notification that a push service took, with the marks of its topics. */
  readonly last?: { readonly at: Instant; readonly marks: readonly string[] };
  /** A random text that a server sets before it sends. If two servers try to, only the first one sends. */
  readonly claim?: string;
  /** Nothing is sent before this time, because a server is sending, or the newest notification has failed. */
  readonly waitsUntil?: Instant;
  /** The number of notifications that have failed in a row. */
  readonly failures?: number;
}

const minute = 60_000;

/** A push has its outcome within 75 seconds. If none is recorded by this time, its server has ended. */
const claimLifetime = 2 * minute;

/** A device is given up after this many failures in a row, which takes about a week. */
const mostFailures = 100;

export const withClaim = (device: Device, claim: string, now: Instant): Device => ({
  ...device,
  claim,
  waitsUntil: later(now, claimLifetime),
});

/**
 * Returns the device as it is stored after a notification, in a list of one. The list is empty if it is to be deleted.
 * @param record the fields to save if the notification was accepted
 */
export function afterPush(device: Device, outcome: PushOutcome, now: Instant, record?: Partial<Device>): Device[] {
  const { waitsUntil: _, ...released } = device;
  if (outcome.result === 'SENT') return [{ ...released, ...record, failures: 0 }];
  if (outcome.result === 'NOT_TRIED') return [released];
  const failures = (device.failures ?? 0) + 1;
  if (outcome.result !== 'FAILED' || failures >= mostFailures) return [];
  // The pause is 1, 4, 16 and then 60 minutes. The service can ask for a longer one, of up to a day.
  const ownPause = Math.min(4 ** (failures - 1), 60) * minute;
  const askedPause = Math.min((outcome.retryAfterSeconds ?? 0) * 1_000, 24 * 60 * minute);
  return [{ ...device, failures, waitsUntil: later(now, Math.max(ownPause, askedPause)) }];
}

/** A test only finds out whether the device fails. It neither ends nor begins a wait for the real notifications. */
export function afterTestPush(device: Device, { result }: PushOutcome): Device[] {
  if (result === 'GONE') return [];
  if (result === 'NOT_TRIED') return [device];
  return [{ ...device, failures: result === 'SENT' ? 0 : Math.max(device.failures ?? 0, 1) }];
}
