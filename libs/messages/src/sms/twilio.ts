// Twilio's Message resource: https://www.twilio.com/docs/messaging/api/message-resource
import { AddressRefused, type Readiness, type Receipt } from '../channel';
import { ProviderApi, type Account, type Answer, type Provider } from './provider-api';

/** The answer to a new message, or an error. */
interface Message {
  readonly sid: string;
  readonly status: string | number;
  readonly code: number;
  readonly message: string;
  readonly error_code: number | null;
  readonly error_message: string | null;
}

/** The number is invalid, a short code, a landline or no mobile, or its owner has answered STOP. */
const refusedNumberCodes = new Set([21211, 21265, 21610, 21614, 21635]);

const wrongSender = 'Set JOINTLY_SMS_FROM to a number or a messaging service of this account.';

const adviceByCode: Readonly<Record<number, string>> = {
  20404: 'Check JOINTLY_SMS_ACCOUNT and JOINTLY_SMS_FROM.',
  21212: wrongSender,
  21408: 'Allow the country under Geo permissions in Twilio’s messaging settings.',
  21606: wrongSender,
  21608: 'A trial account sends only to verified numbers. Upgrade it.',
  21611: 'The sender’s queue is full. Wait, or use a messaging service with more senders.',
  21612: 'This sender can’t reach that country. Choose another JOINTLY_SMS_FROM.',
};

const isLost = ({ body }: Answer<Message>): boolean => body?.status === 'failed' || body?.status === 'undelivered';

export class Twilio implements Provider {
  private readonly api: ProviderApi;
  private readonly path: string;
  /** An API key is given as `<its SID>:<its secret>`. An auth token has no colon. */
  private readonly isApiKey: boolean;

  constructor(private readonly account: Account) {
    const { name, secret } = account;
    this.isApiKey = secret.includes(':');
    const login = Buffer.from(this.isApiKey ? secret : `${name}:${secret}`).toString('base64');
    this.api = new ProviderApi('Twilio', account, { authorization: `Basic ${login}` });
    this.path = `/2010-04-01/Accounts/${encodeURIComponent(name)}`;
  }

  async send(to: string, text: string): Promise<Receipt> {
    const { from = '' } = this.account;
    const isMessagingService = /^MG[\da-f]{32}$/i.test(from);
    const sender = isMessagingService ? { MessagingServiceSid: from } : { From: from };
    const answer = await this.api.ask<Message>(`${this.path}/Messages.json`, { To: to, ...sender, Body: text });
    if (answer.status >= 300 || isLost(answer)) throw this.refusal(answer);
    const sid = answer.body?.sid;
    if (!sid) throw this.api.unknown('gave an answer that can’t be read');
    return { fetchReport: () => this.fetchReport(sid) };
  }

  async check(): Promise<Readiness> {
    // An ordinary API key may not read the account.
    const path = this.isApiKey ? `${this.path}/Messages.json?PageSize=1` : `${this.path}.json`;
    const answer = await this.api.ask<Message & { readonly type: string }>(path);
    if (answer.status !== 200 || !answer.body) throw this.refusal(answer);
    const { status = 'active', type } = answer.body;
    if (status !== 'active')
      throw this.api.fault(`says that the account is ${this.api.quote(status)}`, 'Look at its balance.');
    const warning = 'This trial account sends only to verified numbers. Upgrade it.';
    return { found: 'Twilio accepts the sign-in.', ...(type === 'Trial' && { warning }) };
  }

  private async fetchReport(sid: string) {
    const answer = await this.api.ask<Message>(`${this.path}/Messages/${encodeURIComponent(sid)}.json`);
    if (isLost(answer)) return 'lost';
    return answer.body?.status === 'delivered' ? 'delivered' : 'unknown';
  }

  private refusal({ status, body }: Answer<Message>): Error {
    const code = Number(body?.code ?? body?.error_code);
    if (!code)
      return this.api.fault(`answered with ${status}`, 'Check JOINTLY_SMS_ACCOUNT, and JOINTLY_SMS_URL if it is set.');
    const problem = `answered with error ${code} (${this.api.quote(body?.message ?? body?.error_message)})`;
    if (refusedNumberCodes.has(code)) return new AddressRefused(`Twilio ${problem}.`);
    return this.api.fault(problem, adviceByCode[code] ?? `See https://www.twilio.com/docs/api/errors/${code}.`);
  }
}
