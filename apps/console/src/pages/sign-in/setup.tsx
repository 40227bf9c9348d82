// The first page of a server without associations, and the pages behind a setup link.
import { randomUUID } from 'node:crypto';
import {
  setupPath,
  type Founded,
  type SetupServer,
  type SetupState,
  type SetupVisitor,
} from '@jointly/console-contract';
import { Button, Card, LinkButton, Notice, Row } from '../../components';
import { readCookie, withCookie } from '../../cookies/cookies';
import { keepTreasurersCode } from '../../cookies/treasurers-code';
import { renderPage, type PageContent } from '../../frame';
import { FirstLink } from '../../parts/members/first-link';
import { withHeader } from '../../parts/page-content';
import { useVisit, type Visit } from '../../visit';
import { findMistakes, rewordRefusals, readFounding } from './setup-fields';
import { setupForm } from './setup-form';

const Command = ({ text }: { readonly text: string }) => (
  <p>
    <code translate={false}>{text}</code>
  </p>
);

/** The first page, while there is nobody who could sign in. */
export function emptyServerPage(visit: Visit): Response {
  const { t } = visit;
  const body = (
    <Card>
      <p>{t('setup.empty.text')}</p>
      <Command text="jointly setup" />
      <small>{t('setup.empty.forMembers')}</small>
    </Card>
  );
  return renderPage(visit, withHeader({ title: t('setup.empty.title') }, body));
}

interface SetupRequest {
  readonly secret: string;
  readonly headers: Headers;
  readonly form: FormData | undefined;
}

/** The page behind the setup link. */
export async function setupPage(
  visit: Visit,
  setup: SetupServer,
  { secret, headers, form }: SetupRequest,
): Promise<Response> {
  // A cookie with a random UUID lets the server recognise this browser.
  const storedId = readCookie(headers, 'setup') ?? '';
  const looksLikeUuid = /^[\w-]{36}$/.test(storedId);
  const browser = looksLikeUuid ? storedId : randomUUID();
  const visitor = { secret, browser };
  const state = await (form ? submit(setup, visitor, form) : setup.stateOf(visitor));
  const reasons = state.is === 'OPEN' ? state.refused : undefined;
  const refused = form && reasons && { form, reasons: rewordRefusals(visit, reasons) };
  const shownVisit = refused ? { ...visit, refused } : visit;
  const secureAttribute = visit.address.protocol === 'https:' ? '; Secure' : '';
  const attributes = `HttpOnly; SameSite=Lax${secureAttribute}`;
  const cookie = `setup=${browser}; Path=${setupPath}; ${attributes}`;
  const page = withCookie(renderPage(shownVisit, buildPage(shownVisit, state)), cookie);
  return state.is === 'DONE' ? keepTreasurersCode(page, state.founded, attributes) : page;
}

async function submit(setup: SetupServer, visitor: SetupVisitor, form: FormData): Promise<SetupState> {
  const founding = readFounding(form);
  const refusals = findMistakes(founding);
  if (refusals.length === 0) return setup.submit(visitor, founding);
  const state = await setup.stateOf(visitor);
  return state.is === 'OPEN' ? { ...state, refused: refusals } : state;
}

/**
 * Chooses the page for the state of the setup. ENDED is about a link that the server's operator gave to a further
 * group. That group can't run commands on the server, so its page shows none.
 */
function buildPage(visit: Visit, state: SetupState): PageContent {
  const { t } = visit;
  if (state.is === 'OPEN') return { ...setupForm(visit), status: state.refused ? 422 : 200 };
  if (state.is === 'DONE') return foundedPage(visit, state.founded);
  const reason = ({ ENDED: 'ended', INVALID: 'invalid', TAKEN: 'taken' } as const)[state.is];
  const body = (
    <Card>
      <p>{t(`setup.${reason}.text`)}</p>
      {reason !== 'ended' && <Command text={reason === 'taken' ? 'jointly sign-in' : 'jointly setup'} />}
      {reason !== 'invalid' && (
        <Row>
          <LinkButton href="/enter">{t('signIn.submit')}</LinkButton>
        </Row>
      )}
    </Card>
  );
  return {
    ...withHeader({ title: t(reason === 'taken' ? 'setup.taken.title' : 'setup.invalid.title') }, body),
    status: 410,
  };
}

const foundedPage = ({ t }: Visit, founded: Founded): PageContent =>
  withHeader(
    { title: t('setup.done.title', { name: founded.name }) },
    <>
      <Notice tone="good" role="status" id="done">
        {t('setup.done.text')}
      </Notice>
      {founded.officers.map((officer) => (
        <SignInCard association={founded} officer={officer} />
      ))}
    </>,
  );

interface SignInCardProps {
  readonly association: Founded;
  readonly officer: Founded['officers'][number];
}

/** Shows an officer's sign-in link. The viewer may be that officer or not, so they can use the link or send it on. */
function SignInCard({ association, officer }: SignInCardProps) {
  const { t } = useVisit();
  const { name, code, roles } = officer;
  const then = roles.includes('TREASURER') ? `/${association.id}/tasks` : undefined;
  return (
    <Card title={name} note={t(roles.includes('COORDINATOR') ? 'setup.coordinator' : 'setup.treasurer')}>
      <FirstLink association={association.name} officer={officer} code={code} then={then} />
      <form method="post" action="/enter">
        <input type="hidden" name="code" value={code} />
        {then && <input type="hidden" name="then" value={then} />}
        <Button look="primary">{t('setup.done.signIn', { name })}</Button>
      </form>
    </Card>
  );
}
