// The frame around every page. It has the HTML head, the navigation (`Shell`), the outcome of the form that was just
// sent, and the page's own content.
import { uniqBy } from 'es-toolkit';
import { hasLimitedPermit } from './components/shell/sections';
import type { FileContent } from './downloads/download';
import type { ComponentChildren } from 'preact';
import { ifSet } from '@jointly/kernel';
import { Notice, reasonsId } from './components';
import { PageMenuSlot } from './components/menu/menu';
import { renderWithMenus } from './components/menu/render';
import { Languages, RoleSwitch, Shell } from './components/shell/shell';
import { assets, iconPath, styleCookie } from './look/assets';
import { manifestName } from './look/manifest';
import { style, styleHash } from './look/style';
import { describeClosing } from './parts/closing';
import { isOnlyAuditor, useVisit, type MemberVisit, type Visit } from './visit';

/** The content of a page inside the frame. */
export interface PageContent {
  readonly title: string;
  readonly body: ComponentChildren;
  readonly status?: number;
  /** One column of a width that is easy to read, for a form or a member's page. */
  readonly isNarrow?: boolean | undefined;
  /** For an address that has no page, but gives a text file. */
  readonly file?: { readonly name: string; readonly extension: string; readonly content: FileContent } | undefined;
  /** For an address that has no page any more, but leads to this one. */
  readonly movedTo?: string;
  /** Shown on a large screen for a room: without the frame, and refreshed every ten seconds. */
  readonly isForWall?: boolean;
  /** The seconds after which the browser loads the page again. Only for a page in which nothing is typed. */
  readonly reloadAfter?: number | undefined;
  /** For a refusal: the seconds after which a program may ask again. */
  readonly retryAfter?: number | undefined;
}

const isSignedIn = (visit: Visit): visit is MemberVisit => 'who' in visit;

/** Whether to tell an auditor that the permit limits what the page shows. The audit's own pages say so in their header. */
function needsPermitNotice(visit: MemberVisit): boolean {
  // A path has the form /<association>/<section>/….
  const section = visit.address.pathname.split('/')[2];
  return isOnlyAuditor(visit) && hasLimitedPermit(visit) && section !== 'audit';
}

/** What became of the form that was sent: why it was refused, or what happened. */
function Outcome() {
  const { t, format, refused, done } = useVisit();
  if (!refused)
    return done ? (
      <Notice tone="good" role="status" id="done">
        {done}
      </Notice>
    ) : null;
  const savedParts = refused.savedMutations?.flatMap((mutation) => t.optional(`frame.savedPart.${mutation}`) ?? []);
  // A question is no error: the person only has to tick a box (see forms/questions.ts), or check a new preview.
  const askedCodes = refused.form.getAll('asked').map((value) => (value as string).split(' ')[0]);
  const onlyAsks = refused.reasons.every(({ code }) => askedCodes.includes(code) || code === 'LIST_CHANGED');
  return (
    <Notice tone={onlyAsks ? 'wait' : 'bad'} role="alert" id={reasonsId}>
      {savedParts?.map((text) => (
        <p>{text}</p>
      ))}
      {uniqBy(refused.reasons, (reason) => `${reason.about} ${format.refusal(reason)}`).map((reason) => (
        <p>
          {reason.about && `${reason.about}: `}
          {format.refusal(reason)}
        </p>
      ))}
    </Notice>
  );
}

/** Says that the page does not show what its address asks for, and why. */
function WrongValues() {
  const { t, wrongValues } = useVisit();
  if (!wrongValues) return null;
  return (
    <Notice tone="bad" role="alert">
      {wrongValues.reasons.map((reason) => (
        <p>{t.refusal(reason)}</p>
      ))}
      <p>{t('address.notApplied')}</p>
    </Notice>
  );
}

function Page({ title, body, isForWall, isNarrow }: PageContent) {
  const visit = useVisit();
  // `hasStyle` says whether the browser has the style sheet in its cache. If not, the styles are sent inside the page.
  // It is undefined before the sign-in, where the style sheet is not linked at all.
  const { t, format, hasStyle } = visit;
  const linksStyleSheet = hasStyle !== undefined;
  const hasShell = isSignedIn(visit) && !isForWall;
  // The pages before the sign-in are narrow by default.
  const hasNarrowColumn = isNarrow ?? !isSignedIn(visit);
  return (
    <html lang={t.language} dir={t.direction} class={isForWall ? 'wall' : undefined}>
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width" />
        <title>{title}</title>
        {!hasStyle && <style dangerouslySetInnerHTML={{ __html: style }} />}
        {/* A browser fetches a sheet for printing without waiting for it, and keeps it for the next page. */}
        {linksStyleSheet && <link rel="stylesheet" href={assets.style} media={hasStyle ? 'all' : 'print'} />}
        <link rel="icon" href={assets.icon} />
        {hasShell && <link rel="manifest" href={visit.linkAs(undefined, manifestName)} crossOrigin="use-credentials" />}
        {hasShell && <link rel="apple-touch-icon" href={iconPath(180)} />}
        <script src={assets.script} defer />
      </head>
      <body class={hasShell ? 'with-shell' : undefined}>
        <a class="skip" href="#main">
          {t('frame.skipToContent')}
        </a>
        {hasShell && <Shell />}
        <main id="main" class={hasNarrowColumn ? 'narrow' : undefined}>
          <p class="notice wait stale-note" role="status">
            {t('frame.offline', { day: format.day(format.now), time: format.time(format.now) })}
          </p>
          {hasShell && <RoleSwitch />}
          {isSignedIn(visit) && needsPermitNotice(visit) && <Notice>{t('frame.underPermit')}</Notice>}
          {hasShell && visit.who.association?.closing && (
            <Notice tone="wait">{describeClosing(visit).join(' ')}</Notice>
          )}
          {visit.answers?.areIncomplete && <Notice tone="bad">{t('waiting.incomplete.text')}</Notice>}
          <Outcome />
          <WrongValues />
          {body}
          {/* A page without a header has its menu here. */}
          <PageMenuSlot />
          {isSignedIn(visit) && visit.lists?.areCut && <Notice>{t('frame.listIsCut')}</Notice>}
          {!isSignedIn(visit) && (
            <p class="languages">
              <Languages />
            </p>
          )}
        </main>
      </body>
    </html>
  );
}

/** The page may only load and run what this server sends, and no other page may frame it. */
const policy = [
  "default-src 'none'",
  "script-src 'self'",
  `style-src 'self' ${styleHash}`,
  "img-src 'self'",
  "connect-src 'self'",
  "worker-src 'self'",
  // Before Safari 15.5, `child-src` decides about workers. It would also allow frames.
  "child-src 'self'",
  "frame-src 'none'",
  "manifest-src 'self'",
  "base-uri 'none'",
  "form-action 'self'",
  "frame-ancestors 'none'",
].join('; ');

const headers = {
  'content-type': 'text/html; charset=utf-8',
  'content-security-policy': policy,
  'cache-control': 'private, no-store',
  'x-content-type-options': 'nosniff',
  // With no-referrer, browsers would not send the origin of a form.
  'referrer-policy': 'same-origin',
};

/**
 * These addresses contain a secret, so their pages send only the origin as the referrer. Otherwise the secret would
 * reach a proxy's log with the next request.
 */
const secretPaths = /^\/(enter|my-messages)\//;

/** A page as it is sent. */
export function renderPage(visit: Visit, content: PageContent): Response {
  const page = renderWithMenus(visit, content, (shown) => <Page {...shown} />);
  const { status = visit.wrongValues ? 422 : 200, reloadAfter, retryAfter } = content;
  const pageHeaders = ifSet({
    refresh: reloadAfter,
    'retry-after': retryAfter,
    'referrer-policy': secretPaths.test(visit.address.pathname) ? 'strict-origin' : undefined,
    'set-cookie': visit.hasStyle === false ? styleCookie : undefined,
  }) as object;
  return new Response(`<!doctype html>${page}`, { status, headers: { ...headers, ...pageHeaders } });
}
