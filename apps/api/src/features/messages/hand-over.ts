// Sends a letter to the first contact that takes it.
import type { Logger } from 'pino';
import type { Contact } from '@jointly/domain';
import type { Installation } from '@jointly/installation';
import { orThrow } from '@jointly/kernel';
import { AddressRefused, type Channels, type Letter, type Receipt } from '@jointly/messages';
import type { Letters } from './letters.service';

export interface DeliveryParts {
  readonly installation: Installation;
  readonly log: Logger;
  readonly letters: Letters;
}

export interface Sending {
  readonly personId: string;
  readonly messageId: string;
  readonly letter: Letter;
  readonly channels: Channels;
  readonly log: Logger;
  /** Runs for each address that does not exist. */
  readonly onRefused?: (channel: Contact) => Promise<unknown>;
}

export type Contacts = readonly { readonly contact: Contact; readonly address: string }[];

export type HandedOver = Receipt & { readonly channel: Contact };

/**
 * Tries one contact after the other. The result has a `doubt` if none has taken the letter for sure, but one may have.
 * It is undefined if no address exists.
 * @throws the first failure, if the letter is to be tried again
 */
export async function handOver(contacts: Contacts, sending: Sending): Promise<HandedOver | undefined> {
  const { personId, messageId, letter, channels, log, onRefused } = sending;
  let doubtful: HandedOver | undefined;
  let failure: Error | undefined;
  for (const { contact: channel, address } of contacts) {
    try {
      const receipt = await orThrow(channels[channel], 'the channel of a message')(address, messageId, letter);
      if (!receipt.doubt) return { ...receipt, channel };
      log.warn({ personId, why: receipt.doubt }, 'a text message may be lost; it is not sent again');
      doubtful = { ...receipt, channel };
    } catch (error) {
      log.warn({ personId, channel, why: describeFailure(error as Error) }, 'a message was not accepted');
      if (error instanceof AddressRefused) await onRefused?.(channel);
      else failure ??= error as Error;
    }
  }
  if (failure && !doubtful) throw failure;
  return doubtful;
}

/** The contacts that are left to try after a channel. */
export const contactsAfter = (channel: Contact, contacts: Contacts): Contacts =>
  contacts.slice(contacts.findIndex(({ contact }) => contact === channel) + 1);

/**
 * Describes why sending failed. An error of `fetch` has its code in `cause`, so that code is added. E-mail addresses
 * are removed, since a mail server may repeat the recipient's address in its error.
 */
export function describeFailure({ message, cause }: Pick<Error, 'message' | 'cause'>): string {
  const { code } = (cause ?? {}) as { readonly code?: string };
  const why = code ? `${message}: ${code}` : message;
  const emailAddresses = /\S+@\S+/g;
  return why.replace(emailAddresses, '…');
}
