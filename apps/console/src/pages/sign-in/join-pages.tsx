// The pages behind an association's invitation link. A visitor first gets a form for their name and firm. They then
// wait on a page with four digits, which they tell an officer, who needs them to approve. The last page says how it
// ended.
import type { ComponentChildren } from 'preact';
import type { JoinState } from '@jointly/console-contract';
import { Button, Card, Facts, Field, Figure, LinkButton, Row } from '../../components';
import { readText } from '../../forms/form-text';
import type { PageContent } from '../../frame';
import { withHeader } from '../../parts/page-content';
import { useVisit, type Visit } from '../../visit';

/** The person who is signed in to the association in this browser. */
export interface SignedIn {
  readonly id: string;
  readonly name: string;
  /** Whether they act for a firm already. */
  readonly hasFirm: boolean;
}

interface Browser {
  /** The path of the association's home page. */
  readonly home: string;
  readonly signedIn: SignedIn | undefined;
}

const secondsToReload = 10;

/** With this parameter in the link, somebody who acts for a firm already gets the form. */
export const formParameter = 'ask';

const toPage = (title: string, content: ComponentChildren, status = 200): PageContent => ({
  ...withHeader({ title }, <Card>{content}</Card>),
  status,
});

export function buildJoinPage(visit: Visit, state: JoinState, browser: Browser): PageContent {
  const { t } = visit;
  if (state.is === 'OPEN') return askingPage(visit, state.associationName, browser);
  if (state.is === 'WAITING') return waitingPage(visit, state, browser);
  if (state.is === 'APPROVED') return approvedPage(visit, state, browser);
  const association = 'associationName' in state ? state.associationName : '';
  const mayAskAgain = state.is !== 'NO_LINK' && state.is !== 'FULL';
  const content = (
    <>
      <p>{t(`join.ended.${state.is}.text`, { association })}</p>
      {mayAskAgain && (
        <PostButton name="again" look="primary">
          {t('join.askAgain')}
        </PostButton>
      )}
      <WayIn {...browser} />
    </>
  );
  return toPage(t(`join.ended.${state.is}.title`), content, state.is === 'NO_LINK' ? 410 : 200);
}

export const noCookiesPage = ({ t, address }: Visit): PageContent =>
  toPage(
    t('join.noCookies.title'),
    [
      <p>{t('join.noCookies.text')}</p>,
      <Row>
        <LinkButton href={address.pathname}>{t('join.askAgain')}</LinkButton>
      </Row>,
    ],
    422,
  );

interface PostButtonProps {
  readonly name: 'again' | 'switch' | 'withdraw';
  readonly look?: 'primary';
  readonly values?: Readonly<Record<string, string>>;
  readonly children: string;
}

const PostButton = ({ name, look, values = {}, children }: PostButtonProps) => (
  <form method="post">
    {Object.entries({ [name]: 'true', ...values }).map(([field, value]) => (
      <input type="hidden" name={field} value={value} />
    ))}
    <Button look={look}>{children}</Button>
  </form>
);

/**
 * Links to the association for somebody who is signed in, and otherwise to the page on which a sign-in code is typed.
 */
function WayIn({ home, signedIn, isSecondary }: Browser & { readonly isSecondary?: boolean }) {
  const { t } = useVisit();
  if (!signedIn) return <p>{t.rich('join.haveCode', { a: (text) => <a href="/enter">{text}</a> })}</p>;
  return (
    <Row>
      <LinkButton href={home} {...(!isSecondary && { look: 'primary' })}>
        {t('join.continueAs', { name: signedIn.name })}
      </LinkButton>
    </Row>
  );
}

/** Members open the link in the chat again long after they have joined. They get the form only on request. */
function askingPage({ t, address, refused }: Visit, association: string, browser: Browser): PageContent {
  const { signedIn } = browser;
  const hidesForm = signedIn?.hasFirm && !address.searchParams.has(formParameter);
  const content = hidesForm
    ? [<WayIn {...browser} />, <a href={`?${formParameter}`}>{t('join.forFirm')}</a>]
    : [<AskingForm name={signedIn?.name ?? ''} />, <WayIn {...browser} isSecondary />];
  return toPage(t('join.title', { association }), content, refused ? 422 : 200);
}

function AskingForm({ name }: { readonly name: string }) {
  const { t, form = new FormData() } = useVisit();
  const typed = (field: string) => ({ name: field, value: readText(form, field), size: 32, maxLength: 200 });
  return (
    <form method="post" class="form">
      <input type="hidden" name="ask" value="true" />
      <Field
        {...typed('name')}
        value={readText(form, 'name') || name}
        label={t('join.name')}
        autocomplete="name"
        required
      />
      <Field {...typed('firm')} label={t('join.firm')} autocomplete="organization" required />
      <details open={Boolean(readText(form, 'phone') || readText(form, 'email'))}>
        <summary>{t('join.contacts')}</summary>
        <div class="form">
          <small>{t('join.contactsHelp')}</small>
          <Field {...typed('phone')} label={t('people.phone')} type="tel" autocomplete="tel" />
          <Field {...typed('email')} label={t('people.email')} inputMode="email" autocomplete="email" />
        </div>
      </details>
      <p>{t('join.consent')}</p>
      <Row>
        <Button look="primary">{t('join.submit')}</Button>
      </Row>
    </form>
  );
}

function waitingPage({ t }: Visit, state: Extract<JoinState, { is: 'WAITING' }>, browser: Browser): PageContent {
  const { associationName: association, details, number, mayWithdraw } = state;
  const { name, firm, phone, email } = details;
  const content = (
    <>
      <p>{t('join.waiting.number')}</p>
      <Figure value={number} />
      <p>{t('join.waiting.tell', { association })}</p>
      {!mayWithdraw && <p>{t('join.waiting.seen')}</p>}
      <p>{t(browser.signedIn ? 'join.waiting.signedIn' : 'join.waiting.continues')}</p>
      {browser.signedIn && <WayIn {...browser} />}
      <Facts of={[[t('join.firm'), firm], phone && [t('people.phone'), phone], email && [t('people.email'), email]]} />
      {mayWithdraw && (
        <PostButton name="withdraw" values={{ ...details }}>
          {t('join.waiting.change')}
        </PostButton>
      )}
    </>
  );
  return { ...toPage(t('join.waiting.title', { name }), content), reloadAfter: secondsToReload };
}

/** This page is shown only if the approval does not sign the browser in by itself. */
function approvedPage({ t }: Visit, state: Extract<JoinState, { is: 'APPROVED' }>, browser: Browser): PageContent {
  const { signedIn } = browser;
  const content =
    state.isUsed === false && signedIn ? (
      <>
        <p>{t('join.approved.otherSession', { name: signedIn.name })}</p>
        <WayIn {...browser} />
        <PostButton name="switch">{t('join.approved.switch', { name: signedIn.name })}</PostButton>
      </>
    ) : (
      <>
        <p>{t(signedIn ? 'join.approved.signedIn' : 'join.approved.signIn', { association: state.associationName })}</p>
        <WayIn {...browser} />
        <PostButton name="again">{t('join.forFirm')}</PostButton>
      </>
    );
  return toPage(t('join.approved.title'), content);
}
