// Sends messages by e-mail, and to telephones through a provider or a gateway.
import type { Contact } from '@jointly/domain';
import type { Channel } from './channel';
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
    ...(messageHookUrl && { PHONE: createHookChannel(messageHookUrl, messageHookSecret) }),
    ...(smsProvider && { PHONE: createSmsChannel(smsProvider, settings) }),
    ...(smtpUrl && { EMAIL: createMailChannel(smtpUrl, settings) }),
  };
}
