// The SMS API of Africa's Talking. It answers 201 even if it refuses a message; the outcome is in the body.
import { AddressRefused, quoted, type Readiness, type Receipt, type Report } from '../channel';
import { withReason } from '../reasons';
import { ProviderApi, type Account, type Answer, type Provider } from './provider-api';

interface Sent {
  readonly SMSMessageData: {
    readonly Message?: string;
    readonly Recipients?: readonly {
      readonly statusCode?: number;
      readonly status?: string;
      readonly messageId?: string;
    }[];
  };
}

const provider = 'Africa’s Talking';

/** These status codes mean Processed, Sent and Queued. */
const acceptedCodes = new Set([100, 101, 102]);

/** These status codes mean InvalidPhoneNumber, UnsupportedNumberType and UserInBlacklist. */
const refusedNumberCodes = new Set([403, 404, 406]);

const wrongSender = 'Set JOINTLY_SMS_FROM to a sender id that it has approved, or leave it out.';
const topUp = 'Top up the account.';

const adviceByCode: Readonly<Record<number, string>> = {
  401: 'It holds the account’s messages back. Ask its support why.',
  402: wrongSender,
  405: topUp,
  407: 'It has no route to that network. Ask its support for one.',
  409: 'The number takes no promotional messages now. Ask for a transactional sender id.',
};

const lostStatuses = new Set(['Failed', 'Rejected', 'AbsentSubscriber', 'Expired']);

/** Such as AbsentSubscriber, UserIsInactive and UserDoesNotExist. */
const causeWithRecipient = /^(Absent|User|NotNetwork)/;

/** Reads a posted delivery report. Returns undefined if it only says that the message was passed on. */
export function readPostedReport(form: URLSearchParams): Report | undefined {
  const status = form.get('status') ?? '';
  if (status === 'Buffered') return { isDelayed: true };
  if (!lostStatuses.has(status)) return status === 'Success' ? {} : undefined;
  // Anybody can post a report, so only one word of it is kept.
  const [cause = ''] = /^[a-z]{1,40}/i.exec(form.get('failureReason') ?? '') ?? [];
  const reason = `${provider} reports ${withReason(status, cause)}. If this lasts, ask its support about your sender id.`;
  return { loss: { reason, isAboutRecipient: [status, cause].some((word) => causeWithRecipient.test(word)) } };
}

export class AfricasTalking implements Provider {
  private readonly api: ProviderApi;

  constructor(private readonly account: Account) {
    this.api = new ProviderApi(provider, account, { apiKey: account.secret });
  }

  async send(to: string, message: string): Promise<Receipt> {
    const { name: username, from } = this.account;
    const form = { username, to, message, ...(from && { from }) };
    const answer = await this.api.ask<Sent>('/version1/messaging', form);
    if (answer.status >= 300) throw this.unexpected(answer);
    const { Message: summary, Recipients: recipients } = answer.body?.SMSMessageData ?? {};
    if (recipients?.length === 0) throw this.api.fault(`refused the message (${this.api.quote(summary)})`, wrongSender);
    const code = Number(recipients?.[0]?.statusCode);
    if (!code) throw this.api.unknown('gave an answer that can’t be read');
    if (acceptedCodes.has(code)) return { reportId: recipients?.[0]?.messageId };
    const problem = `refused the message with ${code} (${this.api.quote(recipients?.[0]?.status)})`;
    if (refusedNumberCodes.has(code)) throw new AddressRefused(`${provider} ${problem}.`);
    throw this.api.fault(problem, adviceByCode[code] ?? 'If this lasts, ask its support.');
  }

  async check(): Promise<Readiness> {
    const { name } = this.account;
    const path = `/version1/user?username=${encodeURIComponent(name)}`;
    const answer = await this.api.ask<{ readonly UserData: { readonly balance?: string } }>(path);
    if (answer.status >= 300 || !answer.body?.UserData) throw this.unexpected(answer);
    const { balance = 'unknown' } = answer.body.UserData;
    const found = `${provider} accepts the sign-in. The balance is ${quoted(String(balance), [])}.`;
    if (name === 'sandbox') return { found, warning: 'The sandbox reaches no real telephone. Use a live app.' };
    // The amount is at the end of the balance, as in "KES 12.50".
    const amount = Number(/-?[\d.]+$/.exec(balance)?.[0]);
    return amount <= 0 ? { found, warning: topUp } : { found };
  }

  private unexpected(answer: Answer<unknown>): Error {
    const problem = this.api.explain(`answered with ${answer.status}`, answer);
    return this.api.fault(problem, 'Check the settings that begin with JOINTLY_SMS_.');
  }
}
