// Sends messages by e-mail, and to telephones through a provider or a gateway.
import type { Contact } from '@jointly/domain';
import { AddressRefused, type Channel, type Letter } from './channel';
import { createHookChannel } from './hook';
import { createMailChannel, type MailSettings } from './mail';
import { createSmsChannel, type SmsSettings } from './sms/providers';

/** Where messages are handed over. A channel without its settings is not offered. */
export interface ChannelSettings extends MailSettings, SmsSettings {
  readonly messageHookUrl?: string;
  readonly messageHookSecret?: string;
}

export type Channels = Readonly<Partial<Record<Contact, Channel>>>;

/** The channels that the settings of this installation define. */
export function openChannels(settings: ChannelSettings): Channels {
  const { smtpUrl, smsProvider, messageHookUrl, messageHookSecret = '' } = settings;
  return {
    ...(messageHookUrl && { PHONE: keepFault(createHookChannel(messageHookUrl, messageHookSecret)) }),
    ...(smsProvider && { PHONE: keepFault(createSmsChannel(smsProvider, settings)) }),
    ...(smtpUrl && { EMAIL: keepFault(createMailChannel(smtpUrl, settings)) }),
  };
}

/** Makes a channel remember its `fault`. Otherwise nobody would notice it while the other channel takes over. */
function keepFault(channel: Channel): Channel {
  const send = async (to: string, id: string, letter: Letter) => {
    try {
      const receipt = await channel(to, id, letter);
      watchedChannel.fault = receipt.doubt;
      return receipt;
    } catch (error) {
      if (!(error instanceof AddressRefused)) watchedChannel.fault = (error as Error).message;
      throw error;
    }
  };
  const watchedChannel: Channel = Object.assign(send, channel);
  return watchedChannel;
}
