import { IsIn, IsOptional, Matches, ValidateIf } from 'class-validator';
import {
  isHookSecret,
  isMailServer,
  isPushService,
  knownPushServices,
  smsProviders,
  splitPushServices,
  type ChannelSettings,
  type SmsProvider,
} from '@jointly/messages';
import { faultOfHttps, faultOfHttpsWithoutLogin } from './addresses';
import { Checked, isSecret, Setting } from './setting';

const hasSmsProvider = ({ smsProvider }: MessageSettings): boolean =>
  smsProviders.some((provider) => provider === smsProvider);

/** Twilio requires a sender. With the other provider, a sender is checked only if it is set. */
const usesSmsSender = (settings: MessageSettings): boolean =>
  settings.smsProvider === 'twilio' || (hasSmsProvider(settings) && Boolean(settings.smsFrom));

/** The settings for mails, text messages and notifications. */
export class MessageSettings implements ChannelSettings {
  @Setting(
    'JOINTLY_SMTP_URL',
    'The mail server for messages to people about their tasks. Without it, no e-mail is sent.',
    'smtp://mail.example.org:587',
    isSecret,
  )
  @IsOptional()
  @Checked((address) => !isMailServer(address) && 'it must be smtp://<host>:<port> or smtps://<host>:<port>')
  smtpUrl?: string;

  @Setting('JOINTLY_SMTP_USER', 'The user who signs in to the mail server.', 'jointly@example.org', isSecret)
  smtpUser?: string;

  @Setting('JOINTLY_SMTP_PASSWORD', 'This user’s password, as it is. It is sent only over TLS.', 'Xy/z+9', isSecret)
  smtpPassword?: string;

  @Setting('JOINTLY_MAIL_FROM', 'The sender of these e-mails.', 'Jointly <jointly@example.org>')
  @ValidateIf(({ smtpUrl }: MessageSettings) => Boolean(smtpUrl))
  @Matches(/^[^\r\n]*[^\s@<]@[^\s@>]+>?$/, { message: 'it must be an e-mail address' })
  mailFrom?: string;

  @Setting(
    'JOINTLY_SMS_PROVIDER',
    'Who sends text messages: `twilio` or `africastalking`. Without it or a hook, none are sent.',
    'africastalking',
  )
  @IsOptional()
  @IsIn(smsProviders, { message: 'it must be twilio or africastalking' })
  @Checked((_, { messageHookUrl }: MessageSettings) => messageHookUrl && 'set either it or JOINTLY_MESSAGE_HOOK_URL')
  smsProvider?: SmsProvider;

  @Setting(
    'JOINTLY_SMS_ACCOUNT',
    'Twilio’s Account SID, or the user name of the app at Africa’s Talking.',
    'sandbox',
    isSecret,
  )
  @ValidateIf(hasSmsProvider)
  @Checked(faultOfAccount)
  smsAccount?: string;

  @Setting(
    'JOINTLY_SMS_SECRET',
    'Twilio’s auth token, or the API key of Africa’s Talking.',
    'the token or key from the provider’s pages',
    isSecret,
  )
  @ValidateIf(hasSmsProvider)
  @Matches(/^[\w:.+/=-]+$/, { message: 'it must be the provider’s token or key, without spaces or quotes' })
  smsSecret?: string;

  @Setting(
    'JOINTLY_SMS_FROM',
    'The sender of text messages: a number, an approved name, or the SID of a messaging service at Twilio. Africa’s Talking needs none.',
    '+15005550006',
  )
  @ValidateIf(usesSmsSender)
  @Matches(/^(\+?\d{3,15}|MG[\da-fA-F]{32}|\w[\w &.+-]{0,10})$/, {
    message: 'it must be a number without spaces, a name of up to 11 characters, or the SID of a messaging service',
  })
  smsFrom?: string;

  @Setting(
    'JOINTLY_SMS_URL',
    'The address of the provider’s API, if it is not the usual one.',
    'https://sms.example.org',
  )
  @IsOptional()
  @Checked(faultOfHttpsWithoutLogin)
  smsUrl?: string;

  @Setting(
    'JOINTLY_MESSAGE_HOOK_URL',
    'The address to which messages for telephones are posted, such as a gateway for WhatsApp or another provider of SMS.',
    'https://gateway.example.org/jointly',
    isSecret,
  )
  @IsOptional()
  @Checked(faultOfHttps)
  messageHookUrl?: string;

  @Setting(
    'JOINTLY_MESSAGE_HOOK_SECRET',
    'The secret that signs these posts, as Standard Webhooks says.',
    'whsec_ and the output of `openssl rand -base64 32`',
    isSecret,
  )
  @ValidateIf(({ messageHookUrl }: MessageSettings) => Boolean(messageHookUrl))
  @Checked((secret) => !isHookSecret(secret) && 'it must be whsec_ and at least 24 bytes in base64')
  messageHookSecret?: string;

  @Setting(
    'JOINTLY_PUSH_SERVICES',
    'The push services to which notifications may be sent, separated by commas. Each is a host, `*.` and a domain, or an address with a port. An empty list or `none` turns notifications off.',
    'fcm.googleapis.com,*.push.apple.com',
  )
  @Checked(
    (list) => !splitPushServices(list).every(isPushService) && 'it must list hosts, separated by commas, or be none',
  )
  pushServices = knownPushServices.join(',');
}

function faultOfAccount(account: string, { smsProvider }: MessageSettings) {
  if (smsProvider === 'twilio')
    return !/^AC[\da-f]{32}$/i.test(account) && 'for Twilio it must be the Account SID: AC and 32 letters or digits';
  return !/^[^\s"']+$/.test(account) && 'it must be the user name of the app';
}
