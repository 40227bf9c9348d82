// Tries the channels with the code that the server sends with.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { isEmailAddress } from '@jointly/kernel';
import type { Channel, Channels, Letter } from '@jointly/messages';
import { failure, ok, warning, type Finding } from './finding';
import type { FoundServer } from './server';

async function tryChannel(channel: Channel): Promise<Finding> {
  const readiness = await channel.check();
  return readiness.warning ? warning(`${readiness.found} ${readiness.warning}`) : ok(readiness.found);
}

export function checkMail({ EMAIL: mail, PHONE: texts }: Channels): Finding | Promise<Finding> {
  if (mail) return tryChannel(mail);
  return texts
    ? ok('It is not set up.')
    : warning('Nobody gets e-mails or text messages. See docs/operations/messages.md.');
}

export const checkTexts = ({ PHONE: texts }: Channels): Finding | Promise<Finding> =>
  texts ? tryChannel(texts) : ok('They are not set up.');

/** A provider can accept the sign-in and still deliver nothing. The running server knows what became of its messages. */
export function withSendingFault(finding: Finding, channel: keyof Channels, server: FoundServer | undefined): Finding {
  const fault = server?.report?.processes.find(({ channels }) => channels)?.channels?.[channel];
  return fault ? warning(`${finding.text} ${fault}`) : finding;
}

const text = 'This is a test message from Jointly. You need not do anything.';
const letter: Letter = { type: 'test', language: 'en', subject: 'A test from Jointly', text, short: text, parts: {} };

export async function sendTest(recipient: string, channels: Channels): Promise<Finding> {
  const isMail = isEmailAddress(recipient);
  const to = isMail ? recipient : recipient.replace(/[ ()-]/g, '');
  if (!isMail && !/^\+[1-9]\d{6,14}$/.test(to))
    return failure('Give one e-mail address, or a number with its country code, such as +251911223344.');
  const send = isMail ? channels.EMAIL : channels.PHONE;
  if (!send) return failure(`Set ${isMail ? 'JOINTLY_SMTP_URL' : 'JOINTLY_SMS_PROVIDER'} first.`);
  const { doubt, reportId } = await send(to, `test_${randomUUID()}`, letter);
  if (doubt) return failure(`It is not known whether it was sent. ${doubt}`);
  if (reportId && send.fetchReport) return awaitReport(to, reportId, send);
  const advice = reportId ? ' If not, the server’s log has the provider’s reason.' : '';
  return ok(`It was accepted for ${to}. See whether it arrives${isMail ? ', also among spam' : ''}.${advice}`);
}

const secondsBeforeAsking = [0, 1, 2, 4, 6, 7];

async function awaitReport(to: string, reportId: string, { fetchReport }: Channel): Promise<Finding> {
  for (const seconds of secondsBeforeAsking) {
    await sleep(seconds * 1_000);
    const report = await fetchReport?.(reportId).catch(() => undefined);
    if (report?.loss) return failure(`It was accepted, but not delivered. ${report.loss.reason}`);
    if (report) return ok(`It was delivered to ${to}.`);
  }
  return warning(`It was accepted for ${to}, but its delivery is not confirmed yet. See whether it arrives.`);
}
