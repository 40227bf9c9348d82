import type { MessageServer } from '@jointly/console-contract';
import { textIn } from '../form-text';
import { Card, Field, Notice, PageHeader, Row, SelectField } from '../components';
import { renderPage } from '../frame';
import type { Visit } from '../visit';
import { signInPage } from './enter';

/** The page to sign in shows an empty field for the code, since the person has not received one yet. */
const noCode = '';

/** The answer to somebody who opens an association's page without being signed in. They can ask for a code. */
export function askToSignIn(visit: Visit, messages: MessageServer | undefined): Response {
  const { pathname, search } = visit.address;
  const sendCode = messages && <SendCode visit={visit} then={pathname + search} />;
  return renderPage(visit, { ...signInPage(visit, noCode, sendCode), status: 401 });
}

/** The first page. Where the installation sends messages, people can ask for a code on it. */
export const firstPage = (visit: Visit, messages: MessageServer | undefined): Response =>
  renderPage(
    visit,
    signInPage(
      visit,
      noCode,
      messages && <SendCode visit={visit} then={visit.address.searchParams.get('then') ?? '/'} />,
    ),
  );

function SendCode({ visit: { address, t }, then }: { readonly visit: Visit; readonly then: string }) {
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

/** The answer does not tell who is known here. */
export function codeAsked(visit: Visit, messages: MessageServer, form: FormData): Response {
  messages.sendCodes(textIn(form, 'to'), textIn(form, 'then'));
  return renderPage(
    visit,
    signInPage(
      visit,
      noCode,
      <Notice tone="good" role="status">
        {visit.t('signIn.requestCode.sent')}
      </Notice>,
    ),
  );
}

/** The hours from which to choose when messages come. Nothing is sent at night. */
const hours = Array.from({ length: 14 }, (_, index) => [index + 7, `${index + 7}:00`] as const);

/**
 * Where a person chooses how messages reach them. The link in a message opens it without signing in, since its end,
 * `pageId`, names the person and proves that the server issued it. `stopped` lists what the person wants no messages
 * on, `PHONE` or `EMAIL`. Each button sends one such choice together with the hour. The button of the present choice is
 * there to save another hour.
 */
export async function messageChoicePage(visit: Visit, messages: MessageServer, pageId: string, form?: FormData) {
  const { t } = visit;
  const found = await messages.choiceAt(pageId, form && choiceIn(form, visit));
  if (!found)
    return renderPage(visit, { title: t('frame.notFound'), body: <h1>{t('frame.notFound')}</h1>, status: 404 });
  const { stopped, hour = 8 } = found;
  const currentChoice = stopped.join(' ');
  // Each choice is named by the channels that it switches off.
  const choices: Readonly<Record<string, string>> = {
    'PHONE EMAIL': t('message.settings.channels.none'),
    EMAIL: t('message.settings.channels.phoneOnly'),
    PHONE: t('message.settings.channels.emailOnly'),
    '': t('message.settings.channels.both'),
  };
  return renderPage(visit, {
    title: t('message.settings.title'),
    body: (
      <form method="post" class="form">
        <PageHeader title={`${t('message.settings.title')}: ${choices[currentChoice]}`} />
        <Row>
          {Object.entries(choices).map(([value, label]) => (
            <button name="stopped" value={value}>
              {value === currentChoice ? t('common.save') : label}
            </button>
          ))}
        </Row>
        <SelectField
          name="hour"
          label={t('message.settings.hour')}
          value={String(hour)}
          options={Object.fromEntries(hours)}
        />
      </form>
    ),
  });
}

/** Undefined if the form has no choice that the page offers. An empty `stopped` means that no messages are stopped. */
function choiceIn(form: FormData, { t }: Visit) {
  const stopped = form.get('stopped');
  if (typeof stopped !== 'string' || !/^(PHONE|EMAIL|PHONE EMAIL)?$/.test(stopped)) return undefined;
  const [hour] = hours.find(([one]) => String(one) === textIn(form, 'hour')) ?? [];
  return {
    stopped: stopped.split(' ').filter(Boolean),
    ...(hour && { hour }),
    // Messages are in the language in which the person reads this page. Only a code of two letters can be recorded.
    ...(/^..\b/.test(t.language) && { language: t.language.slice(0, 2) }),
  };
}
