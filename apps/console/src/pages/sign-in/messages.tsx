import type { MessageServer } from '@jointly/console-contract';
import { languageOfMessages } from '../../language/chosen-language';
import { readText } from '../../forms/form-text';
import { Card, Field, Notice, PageHeader, Row } from '../../components';
import { renderPage } from '../../frame';
import { redirectTo } from '../../forms/sent-to';
import { useVisit, type Visit } from '../../visit';
import { signInPage } from './enter';
import { hours } from '../../messages/hours';
import { readCookie, withCookie } from '../../cookies/cookies';

/** The page to sign in shows an empty field for the code, since the person has not received one yet. */
const noCode = '';

/** The answer to somebody who opens an association's page without being signed in. They can ask for a code. */
export function askToSignIn(visit: Visit, messages: MessageServer | undefined): Response {
  const { pathname, search, searchParams } = visit.address;
  // A text message has no room for a second link that stops messages, so this page offers that link. The parameter
  // `text` has the token of the message's short link, `/-/<association>/<token>`.
  const token = searchParams.get('text');
  const [, association] = pathname.split('/');
  const codeRequestForm = messages && (
    <>
      <SendCode then={pathname + search} />
      {token && (
        <p>
          <a href={`/-/${association}/${encodeURIComponent(token)}?stop`}>{visit.t('message.settings.link')}</a>
        </p>
      )}
    </>
  );
  return renderPage(visit, { ...signInPage(visit, noCode, codeRequestForm), status: 401 });
}

/** Leads from the link in a text message to its page. A link that is too old leads to the home page. */
export async function followShortLink(
  { address }: Visit,
  messages: MessageServer | undefined,
  association: string,
  token: string,
) {
  const target = await messages?.behindShortLink(association, token);
  if (!target) return redirectTo(`/${encodeURIComponent(association)}`);
  if (address.searchParams.has('stop')) return redirectTo(`/my-messages/${target.choicePage}`);
  return redirectTo(`${target.path}&text=${token}`);
}

/** The first page. Where the installation sends messages, people can ask for a code on it. */
export const firstPage = (visit: Visit, messages: MessageServer | undefined): Response =>
  renderPage(
    visit,
    signInPage(visit, noCode, messages && <SendCode then={visit.address.searchParams.get('then') ?? '/'} />),
  );

/** The form that asks for a sign-in code by message. `then` is the path to open after signing in. */
function SendCode({ then }: { readonly then: string }) {
  const { address, t } = useVisit();
  const contact = address.searchParams.get('to');
  return (
    <Card>
      <form method="post" action="/enter" class="form">
        <input type="hidden" name="then" value={then} />
        {contact ? (
          <input type="hidden" name="to" value={contact} />
        ) : (
          <Field name="to" label={t('signIn.requestCode.contact')} required />
        )}
        <Row>
          <button>{t('signIn.requestCode.submit')}</button>
        </Row>
      </form>
    </Card>
  );
}

/**
 * Sends a code to the contact in the form. The page looks the same if the contact is unknown. For an hour, the cookie
 * `then` keeps the path to open after signing in.
 */
export function sendRequestedCode(visit: Visit, messages: MessageServer, form: FormData): Response {
  const then = readText(form, 'then');
  messages.sendCodes(readText(form, 'to'), then);
  const notice = (
    <Notice tone="good" role="status">
      {visit.t('signIn.requestCode.sent')}
    </Notice>
  );
  const page = renderPage(visit, signInPage(visit, noCode, notice));
  const encodedPath = Buffer.from(then.slice(0, 1_000)).toString('base64url');
  return withCookie(page, `then=${encodedPath}; Path=/enter; Max-Age=3600; HttpOnly; SameSite=Lax`);
}

/** Adds to the sign-in form the page that the person wanted to see when they asked for the code. */
export function withNextPage(form: FormData, { headers }: Request): FormData {
  const encodedPath = readCookie(headers, 'then');
  const then = Buffer.from(encodedPath ?? '', 'base64url').toString();
  const isPrintableAsciiPath = /^\/[!-~]+$/.test(then);
  if (!form.has('then') && isPrintableAsciiPath) form.set('then', then);
  return form;
}

/**
 * The page on which a person chooses how messages reach them. A link in a message opens it without signing in, because
 * `pageId` names the person and proves that the server issued the link.
 *
 * `stopped` lists the channels that are switched off: `PHONE`, `EMAIL`, both or none. Each button sends one such choice
 * together with the hour at which messages are sent. The button of the present choice is labelled "Save", because it
 * can change only the hour.
 */
export async function messageChoicePage(visit: Visit, messages: MessageServer, pageId: string, form?: FormData) {
  const { t } = visit;
  const isUnsubscribe = form?.get('List-Unsubscribe') === 'One-Click';
  const newChoice = isUnsubscribe ? await buildChoiceWithoutMails(messages, pageId) : form && readChoice(form, visit);
  // `choiceAt` stores the new choice, if there is one, and returns the choice that holds now.
  const choice = await messages.choiceAt(pageId, newChoice);
  if (!choice)
    return renderPage(visit, { title: t('frame.notFound'), body: <h1>{t('frame.notFound')}</h1>, status: 404 });
  const { stopped, hour = 8 } = choice;
  // Each choice is named by the channels that it switches off. So the choice EMAIL means "by phone only".
  const currentChoice = stopped.join(' ');
  const labelsByStoppedChannels: Readonly<Record<string, string>> = {
    'PHONE EMAIL': t('message.settings.channels.none'),
    EMAIL: t('message.settings.channels.phoneOnly'),
    PHONE: t('message.settings.channels.emailOnly'),
    '': t('message.settings.channels.both'),
  };
  return renderPage(visit, {
    title: t('message.settings.title'),
    body: (
      <form method="post" class="form">
        <PageHeader title={`${t('message.settings.title')}: ${labelsByStoppedChannels[currentChoice]}`} />
        <Row>
          {Object.entries(labelsByStoppedChannels).map(([value, label]) => (
            <button name="stopped" value={value}>
              {value === currentChoice ? t('common.save') : label}
            </button>
          ))}
        </Row>
        <Field
          name="hour"
          label={t('message.settings.hour')}
          value={String(hour)}
          options={Object.fromEntries(hours)}
        />
        <small>{t('push.stopElsewhere')}</small>
      </form>
    ),
  });
}

/** The unsubscribe button of a mail program (RFC 8058) stops e-mails. All other choices stay. */
async function buildChoiceWithoutMails(messages: MessageServer, pageId: string) {
  const { stopped = [] } = (await messages.choiceAt(pageId)) ?? {};
  return { stopped: [...stopped.filter((channel) => channel !== 'EMAIL'), 'EMAIL'] };
}

/** Reads the stopped channels and the hour from the form. Returns undefined for channels that the page never offers. */
function readChoice(form: FormData, { t }: Visit) {
  const stopped = form.get('stopped');
  if (typeof stopped !== 'string' || !/^(PHONE|EMAIL|PHONE EMAIL)?$/.test(stopped)) return undefined;
  const offeredHours = hours.map(([offeredHour]) => offeredHour);
  const hour = offeredHours.find((offeredHour) => String(offeredHour) === readText(form, 'hour'));
  return {
    stopped: stopped.split(' ').filter(Boolean),
    ...(hour && { hour }),
    // Messages are in the language in which the person reads this page.
    ...languageOfMessages(t.language),
  };
}
