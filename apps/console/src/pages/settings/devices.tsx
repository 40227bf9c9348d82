// The page that lists the browsers and apps in which the viewer is signed in, with forms to add one, to sign out,
// and for notifications.
import { orderBy } from 'es-toolkit';
import { graphql, type ResultRow } from '../../api/graphql';
import { Badge, Card, Form, MenuForm, Notice, QrCode, Table } from '../../components';
import type { Page } from '../../page';
import { useVisit, type Visit } from '../../visit';
import { loadPushOffer, ThisDevice } from '../../parts/notifications/offer';
import { joinWithDots } from '../../texts/join';
import { withHeader } from '../../parts/page-content';

const document = graphql(`
  {
    sessions {
      id
      kind
      appName
      browser
      system
      startedAt
      lastUsedAt
      isCurrent
      endsWith
    }
    pushSubscriptions {
      sessionId
      isFailing
    }
  }
`);

export const devices: Page = async (visit) => {
  const { t, who, secret } = visit;
  const data = await visit.query(document);
  const sessions = data.sessions ?? [];
  const offer = await loadPushOffer(visit);
  const findSubscription = (id?: string) => data.pushSubscriptions?.find(({ sessionId }) => sessionId === id);
  const describeNotifications = ({ id }: Session) => {
    const subscription = findSubscription(id);
    return subscription && t(subscription.isFailing ? 'push.failing' : 'push.on');
  };
  const title = t('devices.title');
  return withHeader(
    { title, isNarrow: true },
    <>
      {secret ? <NewCode code={secret} /> : <AddDevice />}
      <ThisDevice offer={offer} isSubscribed={findSubscription(offer?.sessionId) !== undefined} />
      <Table
        name={title}
        rows={orderBy(sessions, ['isCurrent'], ['desc'])}
        columns={{
          device: {
            label: t('devices.device'),
            value: (session) => nameDevice(visit, session),
            note: (session) =>
              joinWithDots(session.kind === 'APP' && describeSoftware(visit, session), describeNotifications(session)),
          },
          since: { label: t('devices.since'), day: 'startedAt', place: 'wide-only' },
          used: { label: t('common.lastUsed'), day: 'lastUsedAt', place: 'brief' },
          status: {
            label: t('common.status'),
            place: 'end',
            cell: ({ isCurrent }) => isCurrent && <Badge tone="good">{t('devices.current')}</Badge>,
          },
        }}
        menu={(session) => (
          <>
            {!session.isCurrent && findSubscription(session.id) && (
              <MenuForm title={t('push.sendTest')} mutation="sendTestPush" values={{ sessionId: session.id }} />
            )}
            {!session.isCurrent && <SignOut session={session} all={sessions} />}
          </>
        )}
      />
      <Card title={t('devices.lost.title')}>
        <Form
          mutation="signOutEverywhere"
          values={{ personId: who.me?.person?.id }}
          then="/enter"
          submit={t('frame.signOutEverywhere')}
          look="danger"
        >
          <p>{t('devices.lost.help')}</p>
        </Form>
      </Card>
    </>,
  );
};

type Session = ResultRow<typeof document, 'sessions'>;

function AddDevice() {
  const { t } = useVisit();
  return (
    <Card>
      <Form mutation="addDevice" submit={t('devices.add.title')}>
        <p>{t('devices.add.help')}</p>
      </Form>
    </Card>
  );
}

/** Shows the code for the other device. It is in no address, and is gone once the page is left. */
function NewCode({ code }: { readonly code: string }) {
  const { t, address } = useVisit();
  return (
    <Card title={t('devices.add.title')}>
      <p>{t('devices.add.scan', { address: `${address.host}/enter` })}</p>
      <QrCode link={`${address.origin}/enter/${code}`} label={t('signIn.codeLabel')} />
      <p class="figure">
        <b class="code" translate={false}>
          {code.slice(0, 5)} {code.slice(5)}
        </b>
      </p>
      <Notice tone="wait">{t('devices.add.warning')}</Notice>
    </Card>
  );
}

/** Signs another device out. The form names the devices that were added from it, since they are signed out too. */
function SignOut({ session, all }: { readonly session: Session; readonly all: readonly Session[] }) {
  const visit = useVisit();
  const { t, format } = visit;
  const added = all.filter(({ id }) => session.endsWith.includes(id));
  const names = format.list(added.map((device) => nameDevice(visit, device)));
  return (
    <MenuForm title={t('devices.signOut')} mutation="endSession" values={{ sessionId: session.id }} isDangerous>
      {added.length > 0 && <Notice tone="wait">{t('devices.endsWith', { names })}</Notice>}
      {added.some(({ isCurrent }) => isCurrent) && <Notice tone="bad">{t('devices.endsThis')}</Notice>}
    </MenuForm>
  );
}

const nameDevice = (visit: Visit, session: Session): string =>
  session.kind === 'APP' ? (session.appName ?? visit.t('devices.app')) : describeSoftware(visit, session);

function describeSoftware(
  { t }: Visit,
  { browser, system }: Readonly<Record<'browser' | 'system', string | null>>,
): string {
  if (browser && system) return t('devices.browserOn', { browser, system });
  return browser ?? system ?? t('devices.unknown');
}
