// The page that lists the browsers and apps in which the viewer is signed in, with forms to sign out of them.
import { orderBy } from 'es-toolkit';
import { graphql } from '../../api/graphql';
import { Badge, Card, Form, MenuForm, Table } from '../../components';
import type { Page } from '../../page';
import type { Visit } from '../../visit';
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
    }
  }
`);

export const devices: Page = async (visit) => {
  const { t, who } = visit;
  const { sessions } = await visit.query(document);
  const title = t('devices.title');
  return withHeader(
    { title, isNarrow: true },
    <>
      <Table
        name={title}
        rows={orderBy(sessions ?? [], ['isCurrent'], ['desc'])}
        columns={{
          device: {
            label: t('devices.device'),
            value: (session) => {
              if (session.kind === 'APP') return session.appName ?? t('devices.app');
              return describeSoftware(visit, session);
            },
            note: (session) => (session.kind === 'APP' ? describeSoftware(visit, session) : undefined),
          },
          since: { label: t('devices.since'), day: 'startedAt', place: 'wide-only' },
          used: { label: t('common.lastUsed'), day: 'lastUsedAt', place: 'brief' },
          status: {
            label: t('common.status'),
            place: 'end',
            cell: ({ isCurrent }) => isCurrent && <Badge tone="good">{t('devices.current')}</Badge>,
          },
        }}
        menu={({ id, isCurrent }) =>
          !isCurrent && (
            <MenuForm title={t('frame.signOut')} mutation="endSession" values={{ sessionId: id }} isDangerous />
          )
        }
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

function describeSoftware(
  { t }: Visit,
  { browser, system }: Readonly<Record<'browser' | 'system', string | null>>,
): string {
  if (browser && system) return t('devices.browserOn', { browser, system });
  return browser ?? system ?? t('devices.unknown');
}
