// Sends messages by e-mail.
import { attempt } from 'es-toolkit';
import { createTransport } from 'nodemailer';
import { isEmailAddress, withEncodedLogin } from '@jointly/kernel';
import { AddressRefused, patience, type Channel, type Letter, type Readiness, type Receipt } from './channel';
import { explainMailFault, type MailServer, type SmtpError } from './mail-faults';

export interface MailSettings {
  readonly smtpUrl?: string;
  /** These two replace the user and the password in the address. */
  readonly smtpUser?: string;
  readonly smtpPassword?: string;
  readonly mailFrom?: string;
}

/** Microsoft refuses a fourth connection. */
const maxConnections = 3;

function readServer(address: string, { smtpUser, smtpPassword }: MailSettings): MailServer & { readonly url: string } {
  const url = new URL(withEncodedLogin(address));
  const user = smtpUser ?? decodeURIComponent(url.username);
  const password = smtpPassword ?? decodeURIComponent(url.password);
  url.username = encodeURIComponent(user);
  url.password = encodeURIComponent(password);
  const startsWithTls = url.protocol === 'smtps:';
  const port = Number(url.port) || (startsWithTls ? 465 : 587);
  return { url: url.href, host: url.hostname, port, startsWithTls, user, password };
}

const openTransport = ({ url, user, password }: ReturnType<typeof readServer>) =>
  createTransport({
    url,
    pool: true,
    maxConnections,
    // A password is not sent in the clear, unless the address itself asks for that.
    requireTLS: (user !== '' || password !== '') && new URL(url).searchParams.get('requireTLS') !== 'false',
    dnsTimeout: patience,
    connectionTimeout: patience,
    greetingTimeout: patience,
    // A server may check a mail for a while before it accepts it.
    socketTimeout: 4 * patience,
  });

/** Whether mails could be sent to this address. Nothing is contacted. */
export function isMailServer(address: string): boolean {
  const [, isUsable] = attempt(() => {
    const server = readServer(address, {});
    openTransport(server).close();
    return server.host !== '';
  });
  return /^smtps?:\/\//.test(address) && isUsable === true;
}

export function createMailChannel(address: string, settings: MailSettings): Channel {
  const server = readServer(address, settings);
  const transport = openTransport(server);
  const fail = (error: SmtpError): never => {
    throw explainMailFault(error, server);
  };
  // The check has a connection of its own, so mails wait for the check. That keeps to `maxConnections`.
  let runningCheck: Promise<unknown> = Promise.resolve();
  const send = async (to: string, id: string, letter: Letter): Promise<Receipt> => {
    // An earlier version recorded addresses such as "hawi,bekele@example.org", whose mail would go to somebody else.
    if (!isEmailAddress(to)) throw new AddressRefused('This is not one e-mail address.');
    await runningCheck;
    await transport.sendMail({ to, ...composeMail(letter, id, settings.mailFrom ?? '') }).catch(fail);
    return {};
  };
  const check = async (): Promise<Readiness> => {
    const signingIn = transport.verify();
    runningCheck = signingIn.catch(() => undefined);
    await signingIn.catch(fail);
    const finding = server.user ? 'accepts the sign-in' : 'answers. No user is set';
    return { found: `${server.host}:${server.port} ${finding}.` };
  };
  return Object.assign(send, { check });
}

/** Reads "office@example.org" or "Name <office@example.org>". nodemailer itself refuses a name with an @ in it. */
function readSender(sender: string) {
  const [, name = '', address = sender] = /^(.*?)\s*<?([^\s<]+@[^\s<>]+)>?$/.exec(sender) ?? [];
  const unquote = (text: string) => text.replace(/^"(.*)"$/, '$1').replaceAll('\\"', '"');
  return { name: unquote(name), address: unquote(address) };
}

function composeMail({ subject, text, parts }: Letter, id: string, sender: string) {
  const { stop: stopLink } = parts;
  const from = readSender(sender);
  const senderDomain = from.address.replace(/^.*@/, '');
  return {
    from,
    subject,
    text,
    messageId: `<${id}@${senderDomain}>`,
    headers: { 'Auto-Submitted': 'auto-generated', ...(stopLink && oneClick(stopLink)) },
  };
}

/** With these headers, mail programs offer a button that stops the mails (RFC 8058). */
const oneClick = (link: string) => ({
  // A link that is folded into a line of its own is not found by every program.
  'List-Unsubscribe': { prepared: true, value: `<${link}>` },
  'List-Unsubscribe-Post': 'List-Unsubscribe=One-Click',
});
