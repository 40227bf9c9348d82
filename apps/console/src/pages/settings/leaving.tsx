// The page on which an association takes its archive, closes, and lets its host erase it.
import { archivePath } from '@jointly/console-contract';
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Card, Form, Notice, SaveLink } from '../../components';
import type { FormProps } from '../../components/form';
import type { PageContent } from '../../frame';
import { keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';
import { settingsPage } from './header';

const document = graphql(`
  query Leaving($isOfficer: Boolean!) {
    archive {
      passphrase
    }
    leaving @include(if: $isOfficer) {
      isArchiveAllowed
      obstacles
      memberDebts {
        debtor {
          name
        }
        creditor {
          name
        }
        amount {
          amount
          currency
        }
      }
    }
    waiting: proposals(first: 50, statuses: [OPEN], withoutDormant: true) @include(if: $isOfficer) {
      mutation
    }
  }
`);

type Status = ResultOf<typeof document>;

export async function leaving(visit: MemberVisit): Promise<PageContent> {
  const status = await visit.query(document, { isOfficer: keepsBooks(visit) });
  return settingsPage(
    { title: visit.t('leaving.title') },
    <>
      <ArchiveCard {...status} />
      <ClosingCard {...status} />
      <MemberDebtsCard {...status} />
      <ErasureCard {...status} />
    </>,
  );
}

/** The button that asks for a step. While such a request waits, it says so instead. */
function Request({ waiting, ...form }: FormProps & { readonly waiting: Status['waiting'] }) {
  const { t, linkTo } = useMemberVisit();
  if (!waiting?.some(({ mutation }) => mutation === form.mutation)) return <Form {...form} />;
  return <Notice tone="wait">{t.rich('leaving.waits', { a: (text) => <a href={linkTo('tasks')}>{text}</a> })}</Notice>;
}

function ArchiveCard({ archive, leaving: status, waiting }: Status) {
  const { t, who, linkAs } = useMemberVisit();
  const noFirm = undefined;
  return (
    <Card title={t('leaving.archive.title')}>
      <p>{t('leaving.archive.help')}</p>
      {archive && (
        <>
          <p>{t('leaving.archive.passphrase')}</p>
          <b>{archive.passphrase}</b>
          <SaveLink class="btn primary" href={linkAs(noFirm, ...archivePath)}>
            {t('leaving.archive.download')}
          </SaveLink>
        </>
      )}
      {status && !status.isArchiveAllowed && (
        <Request waiting={waiting} mutation="allowArchive" submit={t('leaving.archive.allow')} />
      )}
      {status?.isArchiveAllowed && !who.association?.closing && (
        <Form mutation="withdrawLeavingConsent" submit={t('leaving.archive.withdraw')} look="plain" />
      )}
    </Card>
  );
}

const pathsByObstacle = {
  DISPUTES: ['disputes'],
  ENTRIES: ['tasks'],
  BOOKINGS: ['equipment'],
  USES: ['equipment'],
  DELIVERIES: ['sales'],
  CONTRIBUTIONS: ['campaigns'],
  CREDIT: ['money', 'pay'],
};

function ClosingCard({ leaving: status, waiting }: Status) {
  const { t, who, linkTo } = useMemberVisit();
  if (who.association?.closing)
    return (
      <Card title={t('leaving.reopen.title')}>
        <p>{t('leaving.reopen.help')}</p>
        {status && (
          <Request waiting={waiting} mutation="reopenAssociation" submit={t('leaving.reopen.submit')} look="plain" />
        )}
      </Card>
    );
  const hasOtherRequests = waiting?.some(({ mutation }) => mutation !== 'closeAssociation');
  const isClosable = status?.obstacles.length === 0;
  return (
    <Card title={t('leaving.close.title')}>
      <p>{t('leaving.close.help')}</p>
      {status?.obstacles.map((obstacle) => (
        <Notice key={obstacle} tone="wait">
          {t.rich(`leaving.obstacle.${obstacle}`, {
            a: (text) => <a href={linkTo(...pathsByObstacle[obstacle])}>{text}</a>,
          })}
        </Notice>
      ))}
      {isClosable && hasOtherRequests && <Notice tone="wait">{t('leaving.close.requests')}</Notice>}
      {isClosable && (
        <Request waiting={waiting} mutation="closeAssociation" submit={t('leaving.close.submit')} look="plain" />
      )}
    </Card>
  );
}

function MemberDebtsCard({ leaving: status }: Status) {
  const { t, format } = useMemberVisit();
  if (!status?.memberDebts.length) return null;
  return (
    <Card title={t('memberDebts.title')} note={t('leaving.memberDebts')}>
      {status.memberDebts.map(({ debtor, creditor, amount }) => (
        <p>
          {t('memberDebts.owes', {
            debtor: format.name(debtor),
            creditor: format.name(creditor),
            amount: format.money(amount),
          })}
        </p>
      ))}
    </Card>
  );
}

function ErasureCard({ leaving: status, waiting }: Status) {
  const { t, who } = useMemberVisit();
  const closing = who.association?.closing;
  return (
    <Card title={t('leaving.erase.title')}>
      <p>{t('leaving.erase.help')}</p>
      {closing && !closing.isArchiveWithOthers && <Notice tone="wait">{t('leaving.erase.needsHolder')}</Notice>}
      {status && closing?.erasableAt === null && (
        <Request waiting={waiting} mutation="allowErasure" submit={t('leaving.erase.allow')} look="plain" />
      )}
      {status && closing?.erasableAt && (
        <Form mutation="withdrawLeavingConsent" submit={t('leaving.erase.withdraw')} look="plain" />
      )}
    </Card>
  );
}
