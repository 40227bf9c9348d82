import { setTimeout as sleep } from 'node:timers/promises';
import { Inject, Injectable } from '@nestjs/common';
import { compact, mapAsync, uniq } from 'es-toolkit';
import type { Logger } from 'pino';
import { RecordMessageRefused, RecordSignInCodeFailed, type AwaitedReport, type Contact } from '@jointly/domain';
import type { Installation } from '@jointly/installation';
import { later, type AssociationId, type Instant, type PersonId } from '@jointly/kernel';
import { AddressRefused, type Letter } from '@jointly/messages';
import { sendAsSystem } from '../../core/commands/as-system';
import { INSTALLATION, LOGGER } from '../../core/installation/tokens';
import { awaitReport } from './awaited-reports';
import { describeFailure } from './hand-over';

/** The pause before each try to send a code, in seconds. The pauses are short, since a person waits for the code. */
const secondsBeforeTries = [0, 2, 10, 60, 240];

/** For so many milliseconds, the health report tells of a request that was dropped. */
const timeToReportDrop = 15 * 60_000;

/** One sign-in code on its way to one person. */
interface Delivery {
  readonly association: AssociationId;
  readonly personId: PersonId;
  readonly contact: Contact;
  readonly address: string;
  /**
   * Each code belongs to a sign-in sheet, even if it is not printed. The sheet's id also serves as the message's id.
   */
  readonly sheetId: string;
  readonly letter: Letter;
  /** What is needed to send a new code if this one is reported as lost. */
  readonly signIn: NonNullable<AwaitedReport['signIn']>;
  /** Sends a new code to the person's other contact, if they have one. */
  readonly sendElsewhere: (() => Promise<void>) | undefined;
}

/** Delivers sign-in codes by e-mail or text message, and tries again if that fails. */
@Injectable()
export class CodeDeliveries {
  /**
   * The channels that failed their check, by name, each with the reason. A code is tried only once on such a channel,
   * so that the officers soon hear of the failure.
   */
  readonly brokenChannels = new Map<string, string>();
  /** The codes that are not delivered yet, each with the reason why its last try failed. */
  private readonly pendingDeliveries = new Map<Delivery, string | undefined>();
  private droppedAt: Instant | undefined;

  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(LOGGER) private readonly log: Logger,
  ) {}

  /** Sentences for the health report about the codes that are still being tried, and about one that was dropped. */
  get faults(): string[] {
    const { droppedAt, installation } = this;
    const faults = uniq(compact([...this.pendingDeliveries.values()])).map(
      (reason) => `A code to sign in is not delivered yet: ${reason}`,
    );
    if (!droppedAt || later(droppedAt, timeToReportDrop) <= installation.time.now()) return faults;
    return [...faults, `A code to sign in was dropped at ${droppedAt}. The server’s log says why.`];
  }

  /** The person was promised a code and is shown no error, so the operator has to learn of the failure. */
  readonly reportDrop = ({ code, name }: Error & { readonly code?: string }): void => {
    this.droppedAt = this.installation.time.now();
    this.log.warn({ error: code ?? name }, 'a code to sign in was dropped');
  };

  /** Tries to deliver a code until a try succeeds. If all tries fail, the failure is recorded in the log. */
  async send(delivery: Delivery): Promise<void> {
    const noFailureYet = undefined;
    this.pendingDeliveries.set(delivery, noFailureYet);
    try {
      for (const seconds of secondsBeforeTries) {
        if (seconds > 0) await sleep(seconds * 1_000, undefined, { ref: false });
        const isGivenUp = !this.pendingDeliveries.has(delivery);
        if (isGivenUp) return;
        const isDone = await this.tryOnce(delivery);
        if (isDone) return;
        const wasRepeated = seconds > 0;
        if (this.brokenChannels.has(delivery.contact) || (wasRepeated && delivery.sendElsewhere)) break;
      }
      await this.giveUp(delivery);
      await delivery.sendElsewhere?.();
    } finally {
      this.pendingDeliveries.delete(delivery);
    }
  }

  /**
   * Records all undelivered codes as failed. It is called when the server stops, since the tries end with the server.
   */
  async giveUpAll(): Promise<void> {
    await mapAsync([...this.pendingDeliveries.keys()], (delivery) => this.giveUp(delivery));
  }

  private async giveUp(delivery: Delivery): Promise<void> {
    const { association, personId, contact: sentTo, sheetId } = delivery;
    const wasPending = this.pendingDeliveries.delete(delivery);
    if (!wasPending) return;
    const models = this.installation.models.of(association);
    await sendAsSystem(RecordSignInCodeFailed, { sheetId, personId, sentTo }, models).catch((err: unknown) =>
      this.log.warn({ err, personId }, 'a code to sign in was not sent, and this could not be recorded'),
    );
  }

  /** Sends the code once. Returns true if no further try is needed: the code was sent, or the address was refused. */
  private async tryOnce(delivery: Delivery): Promise<boolean> {
    const { association, personId, contact, address, sheetId, letter, signIn, sendElsewhere } = delivery;
    const { installation, log } = this;
    const models = installation.models.of(association);
    try {
      const receipt = await installation.channels[contact]?.(address, sheetId, letter);
      if (receipt) await awaitReport(receipt, { personId, messageId: sheetId, signIn }, models, { installation, log });
      if (!receipt?.doubt) return true;
      log.warn({ personId, why: receipt.doubt }, 'a code to sign in may be lost');
    } catch (error) {
      const reason = describeFailure(error as Error);
      log.warn({ personId, why: reason }, 'a code to sign in could not be sent');
      if (!(error instanceof AddressRefused)) {
        if (this.pendingDeliveries.has(delivery)) this.pendingDeliveries.set(delivery, reason);
        return false;
      }
      const refusedMessage = { personId, messageId: sheetId, channel: contact, isFinal: true };
      await sendAsSystem(RecordMessageRefused, refusedMessage, models);
    }
    await sendElsewhere?.();
    return true;
  }
}
