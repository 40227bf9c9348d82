// Sends text messages through the provider that the settings choose.
import { LRUCache } from 'lru-cache';
import { upToEntries } from '@jointly/kernel';
import type { Channel, Letter, Receipt } from '../channel';
import { AfricasTalking } from './africas-talking';
import { OutcomeUnknown, type Provider } from './provider-api';
import { Twilio } from './twilio';

export const smsProviders = ['twilio', 'africastalking'] as const;

export type SmsProvider = (typeof smsProviders)[number];

export interface SmsSettings {
  readonly smsProvider?: SmsProvider;
  readonly smsAccount?: string;
  readonly smsSecret?: string;
  readonly smsFrom?: string;
  readonly smsUrl?: string;
}

/** Where the provider's API is. */
export function chooseSmsApiUrl(provider: SmsProvider, { smsUrl, smsAccount }: SmsSettings): string {
  if (smsUrl) return smsUrl;
  if (provider === 'twilio') return 'https://api.twilio.com';
  return smsAccount === 'sandbox' ? 'https://api.sandbox.africastalking.com' : 'https://api.africastalking.com';
}

export function createSmsChannel(name: SmsProvider, settings: SmsSettings): Channel {
  const { smsAccount = '', smsSecret: secret = '', smsFrom: from } = settings;
  const account = { url: chooseSmsApiUrl(name, settings), name: smsAccount, secret, from };
  const provider: Provider = name === 'twilio' ? new Twilio(account) : new AfricasTalking(account);
  // Neither provider recognises a repeated message, so the receipts are remembered here. A message is repeated, for
  // example, when a warning goes out by both mail and SMS, and the mail has to be tried again.
  const receipts = new LRUCache<string, Receipt>(upToEntries(10_000));
  const send = async (to: string, id: string, { short }: Letter): Promise<Receipt> => {
    const key = `${id} ${to}`;
    const receipt = receipts.get(key) ?? (await provider.send(to, short).catch(asDoubt));
    receipts.set(key, receipt);
    return receipt;
  };
  return Object.assign(send, { check: () => provider.check(), fetchReport: provider.fetchReport?.bind(provider) });
}

/** Turns an unknown outcome into a receipt, so that the message is not sent twice. Other errors are thrown again. */
function asDoubt(error: unknown): Receipt {
  if (error instanceof OutcomeUnknown) return { doubt: error.message };
  throw error;
}
