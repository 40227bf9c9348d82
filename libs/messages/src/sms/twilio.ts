// Twilio's Message resource: https://www.twilio.com/docs/messaging/api/message-resource
import { AddressRefused, type Readiness, type Receipt, type Report } from '../channel';
import { ProviderApi, type Account, type Answer, type Provider } from './provider-api';

/** The answer to a new message, or an error. */
interface Message {
  readonly sid: string;
  readonly status: string | number;
  readonly code: number;
  readonly error_code: number | null;
}

/** The number is invalid, a short code, a landline or no mobile, or its owner has answered STOP. */
const refusedNumberCodes = new Set([21211, 21265, 21610, 21614, 21635]);

/** The telephone is off, blocked, unknown or a landline. */
const unreachablePhoneCodes = new Set([30003, 30004, 30005, 30006]);

const trialLimits = 'This trial account sends only Twilio’s own templates, so none of Jointly’s messages. Upgrade it.';
const wrongSender = 'Set JOINTLY_SMS_FROM to a number or a messaging service of this account.';

const adviceByCode: Readonly<Record<number, string>> = {
  20404: 'Check JOINTLY_SMS_ACCOUNT and JOINTLY_SMS_FROM.',
  21212: wrongSender,
  21408: 'Allow the country under Geo permissions in Twilio’s messaging settings.',
  21606: wrongSender,
  21608:
    'Only verified numbers are reached until the account is upgraded and has an approved primary compliance profile.',
  21611: 'The sender’s queue is full. Wait, or use a messaging service with more senders.',
  21612: 'This sender can’t reach that country. Choose another JOINTLY_SMS_FROM.',
  30007:
    'Twilio or the network filters the messages as spam. Ask Twilio’s support why, and register your sender for that country.',
  572006: trialLimits,
};

const readCode = ({ body }: Answer<Message>): number => Number(body?.code ?? body?.error_code);
const adviseOn = (code: number): string => adviceByCode[code] ?? `See https://www.twilio.com/docs/api/errors/${code}.`;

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
    return { reportId: sid };
  }

  async check(): Promise<Readiness> {
    // An ordinary API key may not read the account.
    const path = this.isApiKey ? `${this.path}/Messages.json?PageSize=1` : `${this.path}.json`;
    const answer = await this.api.ask<Message & { readonly type: string }>(path);
    if (answer.status !== 200 || !answer.body) throw this.refusal(answer);
    const { status = 'active', type } = answer.body;
    if (status !== 'active')
      throw this.api.fault(`says that the account is ${this.api.quote(status)}`, 'Look at its balance.');
    return { found: 'Twilio accepts the sign-in.', ...(type === 'Trial' && { warning: trialLimits }) };
  }

  /**
   * Returns an empty report if the message was delivered, a `loss` if it failed, and undefined while that is unknown.
   */
  async fetchReport(sid: string): Promise<Report | undefined> {
    const answer = await this.api.ask<Message>(`${this.path}/Messages/${encodeURIComponent(sid)}.json`);
    if (answer.status >= 300) throw this.refusal(answer);
    if (!isLost(answer)) return answer.body?.status === 'delivered' ? {} : undefined;
    const code = readCode(answer);
    const problem = this.api.explain(code ? `reports error ${code}` : 'reports no error code', answer);
    const reason = `Twilio ${problem}. ${code ? adviseOn(code) : 'Look at its list of sent messages.'}`;
    return { loss: { reason, isAboutRecipient: unreachablePhoneCodes.has(code) || refusedNumberCodes.has(code) } };
  }

  private refusal(answer: Answer<Message>): Error {
    const code = readCode(answer);
    const problem = this.api.explain(code ? `answered with error ${code}` : `answered with ${answer.status}`, answer);
    if (!code) return this.api.fault(problem, 'Check JOINTLY_SMS_ACCOUNT, and JOINTLY_SMS_URL if it is set.');
    if (refusedNumberCodes.has(code)) return new AddressRefused(`Twilio ${problem}.`);
    return this.api.fault(problem, adviseOn(code));
  }
}
