import type { ComponentChildren } from 'preact';
import type { Server } from '@jointly/console-contract';
import { readText } from '../../forms/form-text';
import { Button, Card, Field, Row } from '../../components';
import { renderPage, type PageContent } from '../../frame';
import { redirectTo } from '../../forms/sent-to';
import type { Visit } from '../../visit';
import { withHeader } from '../../parts/page-content';
import { withCookie } from '../../cookies/cookies';

/** The page to open after signing in. The link in a message has the parameter `to`, and is itself that page. */
function findNextPath({ address: { pathname, search, searchParams }, refused }: Visit): string | null {
  if (refused) return readText(refused.form, 'then');
  return searchParams.get('then') ?? (searchParams.has('to') ? pathname + search : null);
}

/**
 * The page to sign in with a code. A code has two halves, which come in two messages or on two sheets of paper, and can
 * be entered in any order. A link or QR code contains one half. A code works once. Messengers open links for a preview,
 * so opening a link must not use up the code. The person has to press the button.
 */
export function signInPage(visit: Visit, code = '', extraContent?: ComponentChildren): PageContent {
  const { t } = visit;
  const nextPath = findNextPath(visit);
  const isWholeCode = code.length === 10;
  return withHeader(
    { title: t('signIn.title') },
    <>
      {extraContent}
      <Card>
        <form method="post" action="/enter" class="form">
          {nextPath && <input type="hidden" name="then" value={nextPath} />}
          {isWholeCode ? (
            <>
              <input type="hidden" name="code" value={code} />
              <p>{t('signIn.linkReady')}</p>
            </>
          ) : (
            <Field
              label={t('signIn.codeLabel')}
              hint={code ? t('signIn.firstHalfReceived') : t('signIn.codeHelp')}
              name="code"
              // The person types the other half after the space.
              value={code && `${code} `}
              class="code"
              size={14}
              autocomplete="one-time-code"
              autocapitalize="characters"
              spellcheck={false}
              required
            />
          )}
          <Row>
            <Button look="primary">{t('signIn.submit')}</Button>
          </Row>
        </form>
      </Card>
    </>,
  );
}

/** How long the cookie keeps half of a code, in seconds: as long as codes for a meeting can be valid. */
const halfCookieSeconds = 32 * 86_400;

/**
 * Answers a link that contains half of a code. The half from the first link is stored in a cookie, and the second link
 * completes the code. The parameter `of` says whose code it is, since several people may share a phone.
 */
export function enterByLink(visit: Visit, cookies: string | null, half: string): Response {
  const owner = visit.address.searchParams.get('of') ?? '';
  // A half has five characters. The owner is given by the last few characters of the person's id.
  const isHalfWithOwner = /^\w{5}$/.test(half) && /^\w{1,8}$/.test(owner);
  if (!isHalfWithOwner) return renderPage(visit, signInPage(visit, half));
  const storedHalf = new RegExp(`(?:^|; )half-${owner}=(\\w{5})`).exec(cookies ?? '')?.[1];
  const hasOtherHalf = storedHalf !== undefined && storedHalf !== half;
  const code = hasOtherHalf ? `${storedHalf}${half}` : half;
  const page = renderPage(visit, signInPage(visit, code));
  return withCookie(page, `half-${owner}=${half}; Path=/enter; Max-Age=${halfCookieSeconds}; HttpOnly; SameSite=Lax`);
}

/** Signs in with the form's code, and redirects to the form's path `then` if that is within the association. */
export async function signIn(visit: Visit, server: Server, form: FormData): Promise<Response> {
  const answer = await server.enter(readText(form, 'code'));
  if ('association' in answer) {
    const home = `/${answer.association}`;
    const nextPath = readText(form, 'then');
    return redirectTo(nextPath.startsWith(`${home}/`) ? nextPath : home);
  }
  const visitWithRefusal = { ...visit, refused: { form, reasons: [answer] } };
  return renderPage(visitWithRefusal, { ...signInPage(visitWithRefusal), status: 422 });
}
