// Says why a mail server could not be used, and what to do.
import { AddressRefused, quoted } from './channel';

export interface MailServer {
  readonly host: string;
  readonly port: number;
  /** True for smtps://. With smtp://, the connection changes to TLS after the greeting. */
  readonly startsWithTls: boolean;
  readonly user: string;
  readonly password: string;
}

export type SmtpError = Error & { readonly code?: string; readonly command?: string; readonly response?: string };

/** The error to throw in place of nodemailer's. It has no `cause`, since the original may quote the password. */
export function explainMailFault(error: SmtpError, server: MailServer): Error {
  const { host, port, user, password } = server;
  // AUTH PLAIN sends the user and the password together, each behind a zero byte.
  const secrets = password ? [`\0${user}\0${password}`, password] : [];
  const serverMessage = quoted(error.message, secrets);
  if (isUnknownRecipient(error)) return new AddressRefused(serverMessage);
  const [problem, advice] = diagnose(error, server);
  return Object.assign(new Error(`The mail server ${host}:${port} ${problem} (${serverMessage}). ${advice}`), {
    code: error.code,
  });
}

/**
 * Whether the server says that the recipient's address does not exist. Only the status codes 5.1.x say so (RFC 3463).
 * 5.1.7 and 5.1.8 are about the sender, which many servers check only when the recipient is named. All other refusals,
 * such as a quota or a denied relay, are faults of the installation.
 */
const isUnknownRecipient = ({ command, response = '' }: SmtpError): boolean =>
  command === 'RCPT TO' && /^5\d\d[ -]#?5\.1\.(?![78]\b)\d+/.test(response);

type Diagnosis = readonly [problem: string, advice: string];

const loginSettings = 'JOINTLY_SMTP_USER and JOINTLY_SMTP_PASSWORD';
const useSubmissionPort = 'use smtp:// with port 587 in JOINTLY_SMTP_URL';
const oftenBlockedPorts = new Set([25, 465, 587]);
const useRelay =
  'Rented servers often block ports 25, 465 and 587. Use smtp:// with a relay’s port 2525, as at Brevo or Mailgun, or ask your hosting company to open the port.';

function diagnose(error: SmtpError, server: MailServer): Diagnosis {
  const { code, command, response = '' } = error;
  if (response.startsWith('4') && command !== 'STARTTLS')
    return ['can’t be used at the moment', 'If this lasts, look at your provider’s limits.'];
  if (code === 'EAUTH') return ['refuses the user or the password', adviceOnSignIn(response)];
  if (command === 'STARTTLS')
    return [
      'offers no TLS, so the password was not sent',
      `Ask your provider for a port with TLS, or ${useSubmissionPort}.`,
    ];
  if (response.startsWith('530')) return ['asks for a sign-in', `Set ${loginSettings}.`];
  if (code === 'EENVELOPE' || code === 'EMESSAGE')
    return ['refuses the mail', 'Check that this user may send as JOINTLY_MAIL_FROM, and your provider’s limits.'];
  return diagnoseConnection(error, server);
}

const adviceOnSignIn = (response: string): string =>
  /5\.7\.139|basic authentication/i.test(response)
    ? `Check ${loginSettings}. If they are right, Microsoft takes no passwords for this mailbox: see docs/operations/messages.md.`
    : `Correct ${loginSettings}, or the login in JOINTLY_SMTP_URL. Gmail and many others need an app password or an SMTP key.`;

function diagnoseConnection({ code, message }: SmtpError, { port, startsWithTls }: MailServer): Diagnosis {
  if (code === 'EDNS') return ['is not known', 'Check the name of the host in JOINTLY_SMTP_URL.'];
  if (/wrong version number|packet length too long/i.test(message))
    return ['does not begin with TLS', 'Write smtp:// instead of smtps:// in JOINTLY_SMTP_URL. TLS is still used.'];
  if (/certificate/i.test(message))
    return ['has a certificate that is not trusted', 'Use the host name that your provider gives in JOINTLY_SMTP_URL.'];
  if (port === 465 && !startsWithTls)
    return ['does not answer', `Port 465 needs smtps:// in JOINTLY_SMTP_URL. ${useRelay}`];
  if (oftenBlockedPorts.has(port)) return ['can’t be reached', `Check the host in JOINTLY_SMTP_URL. ${useRelay}`];
  return ['can’t be reached', 'Check the host and the port in JOINTLY_SMTP_URL, and that no firewall blocks the port.'];
}
