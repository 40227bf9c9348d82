// The page from which auditors download the log, a checkpoint, the log's key, and a verifier that works offline.
// A checkpoint is a signed note with the size and the hash of the log at one moment.
import { logExportPath } from '@jointly/console-contract';
import { orThrow } from '@jointly/kernel';
import type { ResultOf } from 'gql.tada';
import type { ComponentChildren } from 'preact';
import { graphql } from '../../api/graphql';
import { Card, Checks, Columns, Notice, Row, SaveLink, Stack } from '../../components';
import { assets, verifierPath } from '../../look/assets';
import { keepsBooks, useMemberVisit } from '../../visit';
import { inAuditFrame, type AuditPage, type Access } from './frame';
import { noFirm } from '../../address/no-firm';

export const logCheckFields = graphql(`
  fragment LogCheckFields on LogCheck {
    size
    checked
    faultAt
    startedAt
  }
`);

const document = graphql(
  `
    query LogExport {
      checkpoint {
        size
        note
        onPaper
        key
      }
      logCheck {
        ...LogCheckFields
      }
    }
  `,
  [logCheckFields],
);

/**
 * Builds a link that contains the text itself. The checkpoint is thus the one from when the page was loaded. Even if it
 * is saved after the log was downloaded, it is not newer than that log.
 */
const toDataUrl = (text: string): string => `data:text/plain;charset=utf-8,${encodeURIComponent(text)}`;

export const logExport: AuditPage = async (visit) => {
  const { t } = visit;
  const { checkpoint, logCheck } = await visit.query(document);
  const isOfficer = keepsBooks(visit);
  return inAuditFrame(
    visit,
    { tab: 'export' },
    <Columns hasAside>
      <Stack>
        <SaveCheckpoint checkpoint={orThrow(checkpoint, 'the checkpoint')} />
        {isOfficer ? <Notice>{t('logExport.onlyAuditors')}</Notice> : <DownloadLog {...visit.access} />}
        <Card title={t('logExport.check')}>
          <p>{t('logExport.checkHelp')}</p>
          <Row>
            <SaveLink href={verifierPath}>{t('logExport.saveVerifier')}</SaveLink>
          </Row>
          <Notice>{t('verifier.origin')}</Notice>
        </Card>
      </Stack>
      <Stack>
        <Card title={t('logCheck.title')}>
          <ServerCheck {...orThrow(logCheck, 'the check of the log')} />
        </Card>
      </Stack>
    </Columns>,
  );
};

function SaveCheckpoint({ checkpoint }: { readonly checkpoint: NonNullable<ResultOf<typeof document>['checkpoint']> }) {
  const { t, address, format } = useMemberVisit();
  const { size, note, onPaper, key } = checkpoint;
  const association = orThrow(address.pathname.split('/')[1], 'the association in the address');
  return (
    <Card title={t('logExport.keep')}>
      <p>{t('logExport.keepHelp', { size })}</p>
      <Row>
        <SaveLink download={`${association}-checkpoint-${format.field(format.now)}.txt`} href={toDataUrl(note)}>
          {t('logExport.saveCheckpoint')}
        </SaveLink>
        <SaveLink download={`${association}-key.txt`} href={toDataUrl(`${key}\n`)}>
          {t('logExport.saveKey')}
        </SaveLink>
      </Row>
      <small>
        {t('logExport.onPaper')} <code>{onPaper}</code>
      </small>
    </Card>
  );
}

/** A script shows the progress of the download. If it doesn't run, the browser downloads the file as usual. */
function DownloadLog({ isFull, start, actionCount }: Access) {
  const { t, linkAs } = useMemberVisit();
  // A permit has an `actionCount` if it is limited to some joint actions.
  const coversAllActions = !actionCount;
  return (
    <Card title={t('logExport.download')}>
      <p>
        {t('logExport.downloadHelp')} {!isFull && t('logExport.limited')}
      </p>
      {start && coversAllActions && <p>{t('logExport.opening')}</p>}
      <Row>
        <SaveLink class="btn primary" id="log" href={linkAs(noFirm, ...logExportPath)}>
          {t('logExport.saveLog')}
        </SaveLink>
        <progress id="log-progress" aria-label={t('logExport.saveLog')} hidden />
        <span id="log-status" role="status" data-done={t('logExport.done')} data-failed={t('logExport.failed')} />
      </Row>
      <script src={assets.download} defer />
    </Card>
  );
}

/** What the server found when it checked its own log. */
export function ServerCheck({ size, checked, faultAt, startedAt }: ResultOf<typeof logCheckFields>) {
  const { t, format, address, linkTo } = useMemberVisit();
  const continueLink = (
    <a class="no-print" href={address.pathname}>
      {t('logCheck.goOn')}
    </a>
  );
  const offlineAdvice = t.rich<ComponentChildren>('logCheck.onServer', {
    a: (text) => <a href={linkTo('audit', 'export')}>{text}</a>,
  });
  if (faultAt !== null)
    return <Checks of={[{ tone: 'bad', text: t('logCheck.fault', { faultAt }) }, { text: offlineAdvice }]} />;
  const intactText = t('logCheck.intact', { checked, day: format.day(startedAt), time: format.time(startedAt) });
  const uncheckedText = checked < size && (
    <>
      {t('logCheck.left', { left: size - checked })} {continueLink}
    </>
  );
  return (
    <Checks
      of={[
        { tone: 'good', text: intactText },
        uncheckedText && { tone: 'wait', text: uncheckedText },
        { text: offlineAdvice },
      ]}
    />
  );
}
