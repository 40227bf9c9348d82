// The page on which an association takes its archive, closes, and lets its host erase it.
import { archivePath } from '@jointly/console-contract';
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Card, Form, Notice, SaveLink } from '../../components';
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
      openDisputes
      hasCreditOutsideArchive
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
      <ErasureCard {...status} />
    </>,
  );
}

function ArchiveCard({ archive, leaving: status }: Status) {
  const { t, who, linkAs } = useMemberVisit();
  const noFirm = undefined;
  return (
    <Card title={t('leaving.archive.title')}>
      <p>{t('leaving.archive.help')}</p>
      {archive && (
        <>
          <p>
            {t('leaving.archive.passphrase')} <b>{archive.passphrase}</b>
          </p>
          <SaveLink class="btn primary" href={linkAs(noFirm, ...archivePath)}>
            {t('leaving.archive.download')}
          </SaveLink>
        </>
      )}
      {status && !status.isArchiveAllowed && <Form mutation="allowArchive" submit={t('leaving.archive.allow')} />}
      {status?.isArchiveAllowed && !who.association?.closing && (
        <Form mutation="withdrawLeavingConsent" submit={t('leaving.archive.withdraw')} look="plain" />
      )}
    </Card>
  );
}

function ClosingCard({ leaving: status }: Status) {
  const { t, who } = useMemberVisit();
  if (who.association?.closing)
    return (
      <Card title={t('leaving.reopen.title')}>
        <p>{t('leaving.reopen.help')}</p>
        {status && <Form mutation="reopenAssociation" submit={t('leaving.reopen.submit')} look="plain" />}
      </Card>
    );
  const isClosable = status?.openDisputes === 0 && !status.hasCreditOutsideArchive;
  return (
    <Card title={t('leaving.close.title')}>
      <p>{t('leaving.close.help')}</p>
      {Boolean(status?.openDisputes) && <Notice tone="wait">{t('leaving.close.disputes')}</Notice>}
      {status?.hasCreditOutsideArchive && <Notice tone="wait">{t('leaving.close.credit')}</Notice>}
      {isClosable && <Form mutation="closeAssociation" submit={t('leaving.close.submit')} look="plain" />}
    </Card>
  );
}

function ErasureCard({ leaving: status }: Status) {
  const { t, who } = useMemberVisit();
  const closing = who.association?.closing;
  return (
    <Card title={t('leaving.erase.title')}>
      <p>{t('leaving.erase.help')}</p>
      {closing && !closing.isArchiveWithOthers && <Notice tone="wait">{t('leaving.erase.needsHolder')}</Notice>}
      {status && closing?.erasableAt === null && (
        <Form mutation="allowErasure" submit={t('leaving.erase.allow')} look="plain" />
      )}
      {status && closing?.erasableAt && (
        <Form mutation="withdrawLeavingConsent" submit={t('leaving.erase.withdraw')} look="plain" />
      )}
    </Card>
  );
}
