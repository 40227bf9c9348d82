// The frame around every page: tabs, messages, the page itself, and the footer.
import { languageTags, translatorFor } from '@jointly/languages';
import type { ComponentChildren, VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { formats, type Table } from './download';
import { MutationForm, reasonsId } from './forms';
import { assets } from './look/assets';
import { style, styleHash } from './look/style';
import { VisitContext, takesPart, withParameter, type MemberVisit, type Visit } from './visit';
import { joinWithCommas } from './texts/join-with-commas';

/** The content of a page inside the frame. */
export interface PageContent {
  readonly title: string;
  readonly body: ComponentChildren;
  readonly status?: number;
  /** The same list for a spreadsheet. */
  readonly table?: Table | undefined;
  /** Shown on a large screen for a room: without the frame, and refreshed every ten seconds. */
  readonly isForWall?: boolean;
}

export const tabs = ['home', 'purchases', 'equipment', 'money'] as const;
type Tab = (typeof tabs)[number];

const icons: Readonly<Record<Tab, VNode>> = {
  home: <path d="M4 21V11l8-7 8 7v10z" />,
  purchases: (
    <>
      <path d="M5 3v18h14V3" />
      <path class="full" d="M5 13h14v8H5z" />
    </>
  ),
  equipment: (
    <>
      <circle cx="12" cy="12" r="9" />
      <path d="M12 6.5V12l4 2.5" />
    </>
  ),
  money: (
    <>
      <path d="M2 5h20v14H2z" />
      <circle cx="12" cy="12" r="3" />
    </>
  ),
};

function Tabs({ visit }: { readonly visit: MemberVisit }) {
  const { t, who, address } = visit;
  // The path of a page is `/<association>/<page>/…`.
  const currentPage = address.pathname.split('/')[2] ?? 'home';
  const roles = who.me?.roles.map((role) => t(`role.${role}`)) ?? [];
  return (
    <nav aria-label={t('frame.mainNavigation')}>
      <b>{who.association?.name}</b>
      {tabs.map((tab) => (
        <a
          href={tab === 'home' ? visit.linkTo() : visit.linkTo(tab)}
          aria-current={tab === currentPage ? 'page' : undefined}
        >
          <svg viewBox="0 0 24 24" aria-hidden="true">
            {icons[tab]}
          </svg>
          {t(`frame.tabs.${tab}`)}
        </a>
      ))}
      {roles.length > 0 && (
        <a class="laptop" href={visit.linkTo('people')} aria-current={currentPage === 'people' ? 'page' : undefined}>
          {t('people.title')}
        </a>
      )}
      <span>{joinWithCommas(who.me?.person?.name, visit.firm?.name ?? roles[0])}</span>
    </nav>
  );
}

const isSignedIn = (visit: Visit): visit is MemberVisit => 'who' in visit;

const isOnlyAuditor = ({ who: { me } }: MemberVisit): boolean =>
  me?.roles.join() === 'AUDITOR' && me.enterprises.length === 0;

/** Lets a person with several roles or firms choose one. The choice is part of the address. */
function RoleSwitch({ visit: { who, firm, t, linkAs, address } }: { readonly visit: MemberVisit }) {
  const { enterprises = [], roles = [] } = who.me ?? {};
  const path = address.pathname.split('/').slice(2);
  // `for` in the address names the chosen firm. The choice without an id stands for all roles of the person, which
  // share their pages.
  const chosenId = address.searchParams.has('for') || roles.length === 0 ? firm?.id : undefined;
  const choices = [
    ...roles.slice(0, 1).map((role) => [undefined, t(`role.${role}`)] as const),
    ...enterprises.map(({ id, name }) => [id, name ?? t('common.erasedName')] as const),
  ];
  if (choices.length < 2) return null;
  return (
    <p class="as small" role="group" aria-label={t('frame.actingAs')}>
      {choices.map(([id, name]) => (
        <a href={linkAs(id, ...path)} aria-current={id === chosenId ? 'true' : undefined}>
          {name}
        </a>
      ))}
    </p>
  );
}

/** The person, the language, and the link to sign out. */
function Footer({ visit }: { readonly visit: Visit }) {
  const { t } = visit;
  return (
    <footer>
      {isSignedIn(visit) && visit.who.me?.roles.length ? (
        <>
          <a class="phone" href={visit.linkTo('people')}>
            {t('people.title')}
          </a>
          <a href={visit.linkTo('results')}>{t('results.title')}</a>
          <a href="/my-day">{t('myDay.title')}</a>
        </>
      ) : null}
      {takesPart(visit) && <a href={visit.linkTo('clusters')}>{t('programme.title')}</a>}
      {takesPart(visit) && <a href={visit.linkTo('marks')}>{t('qualityMark.listTitle')}</a>}
      {languageTags().map(
        (tag) =>
          tag !== t.language && (
            <a href={withParameter(visit, 'language', tag)} lang={tag} hreflang={tag}>
              {translatorFor(tag).languageName}
            </a>
          ),
      )}
      {isSignedIn(visit) && (
        <>
          <form method="post" action={visit.linkTo('leave')}>
            <button class="link">{t('frame.signOut')}</button>
          </form>
          <MutationForm mutation="signOutEverywhere" values={{ personId: visit.who.me?.person?.id }} then="/enter">
            <button class="link">{t('frame.signOutEverywhere')}</button>
          </MutationForm>
        </>
      )}
    </footer>
  );
}

/** Links that save the page's list as a file. */
function Downloads({ visit }: { readonly visit: Visit }) {
  return (
    <p class="small no-print">
      {visit.t('frame.download')}{' '}
      {Object.entries(formats).map(([format, name]) => (
        <>
          <a href={withParameter(visit, 'download', format)} download>
            {name}
          </a>{' '}
        </>
      ))}
    </p>
  );
}

/** Why the form that was sent was refused. */
function RefusalReasons({ visit: { t, format, refused } }: { readonly visit: Visit }) {
  if (!refused) return null;
  return (
    <div class="alert" role="alert" id={reasonsId}>
      {refused.reasons.map((reason) => (
        <p>
          {reason.about && `${reason.about}: `}
          {format.withMoments(t.refusal(reason))}
        </p>
      ))}
    </div>
  );
}

function Page({ visit, title, body, table, isForWall }: PageContent & { readonly visit: Visit }) {
  const { t, format } = visit;
  return (
    <html lang={t.language} dir={t.direction} class={isForWall ? 'wall' : undefined}>
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width" />
        <title>{title}</title>
        <style dangerouslySetInnerHTML={{ __html: style }} />
        <link rel="icon" href={assets.icon} />
        <script src={assets.script} defer />
      </head>
      <body>
        <a class="skip" href="#main">
          {t('frame.skipToContent')}
        </a>
        <p class="stale-note" role="status">
          {t('frame.offline', { day: format.day(format.now), time: format.time(format.now) })}
        </p>
        {/* The hatching for what is not certain yet. The style sheet refers to it by its id. */}
        <svg class="hide" aria-hidden="true">
          <pattern id="maybe" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
            <path class="ours" d="M0 0h3v6H0z" />
          </pattern>
        </svg>
        {takesPart(visit) && !isForWall && <Tabs visit={visit} />}
        <main id="main">
          {isSignedIn(visit) && !isForWall && <RoleSwitch visit={visit} />}
          {isSignedIn(visit) && isOnlyAuditor(visit) && <p class="small">{t('frame.underPermit')}</p>}
          <RefusalReasons visit={visit} />
          {body}
          {table && <Downloads visit={visit} />}
          {!isForWall && <Footer visit={visit} />}
        </main>
      </body>
    </html>
  );
}

/** The page may only load and run what this server sends, and no other page may frame it. */
const policy = [
  "default-src 'none'",
  "script-src 'self'",
  `style-src ${styleHash}`,
  "img-src 'self'",
  "connect-src 'self'",
  "worker-src 'self'",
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

/** A page as it is sent. */
export function renderPage(visit: Visit, content: PageContent): Response {
  const page = renderToString(
    <VisitContext.Provider value={visit}>
      <Page visit={visit} {...content} />
    </VisitContext.Provider>,
  );
  return new Response(`<!doctype html>${page}`, { status: content.status ?? 200, headers });
}

/** The way back and the title. */
export const PageHeader = ({ back, title, children }: PageHeaderProps) => (
  <header>
    {back && (
      <p class="top">
        <a href={back[0]}>‹ {back[1]}</a>
      </p>
    )}
    <h1>{title}</h1>
    {children}
  </header>
);

interface PageHeaderProps {
  readonly back?: readonly [href: string, name: string];
  readonly title: ComponentChildren;
  readonly children?: ComponentChildren;
}
