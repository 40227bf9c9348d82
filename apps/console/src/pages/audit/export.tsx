// Downloads of the log, a checkpoint, the log's key and the page that checks them.
import { logExportPath } from '@jointly/console-contract';
import type { ResultOf } from 'gql.tada';
import type { ComponentChildren, JSX } from 'preact';
import { graphql } from '../../api/graphql';
import { Card, Checks, Columns, Icon, Notice, Row, Stack } from '../../components';
import { assets, verifierPath } from '../../look/assets';
import { keepsBooks, useMemberVisit } from '../../visit';
import { inAuditFrame, type AuditPage, type Access } from './frame';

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

const SaveLink = ({ children, ...attributes }: JSX.IntrinsicElements['a']) => (
  <a class="btn" download {...attributes}>
    <Icon name="download" />
    {children}
  </a>
);

/** The text is in the link, so that a checkpoint saved after the export is not newer than the export. */
const linkWithText = (text: string): string => `data:text/plain;charset=utf-8,${encodeURIComponent(text)}`;

export const logExport: AuditPage = async (visit) => {
  const { t, address, format } = visit;
  const { checkpoint, logCheck } = await visit.query(document);
  const { size, note, onPaper, key } = checkpoint!;
  const association = address.pathname.split('/')[1]!;
  return inAuditFrame(
    visit,
    { tab: 'export' },
    <Columns hasAside>
      <Stack>
        <Card title={t('logExport.keep')}>
          <p>{t('logExport.keepHelp', { size })}</p>
          <Row>
            <SaveLink download={`${association}-checkpoint-${format.field(format.now)}.txt`} href={linkWithText(note)}>
              {t('logExport.saveCheckpoint')}
            </SaveLink>
            <SaveLink download={`${association}-key.txt`} href={linkWithText(`${key}\n`)}>
              {t('logExport.saveKey')}
            </SaveLink>
          </Row>
          <small>
            {t('logExport.onPaper')} <code>{onPaper}</code>
          </small>
        </Card>
        {keepsBooks(visit) ? <Notice>{t('logExport.onlyAuditors')}</Notice> : <DownloadLog {...visit.access} />}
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
          <ServerCheck {...logCheck!} />
        </Card>
      </Stack>
    </Columns>,
  );
};

/** Without its script, the browser itself downloads the file and shows how much has arrived. */
function DownloadLog({ isFull, start, actionCount }: Access) {
  const { t, linkAs } = useMemberVisit();
  return (
    <Card title={t('logExport.download')}>
      <p>
        {t('logExport.downloadHelp')} {!isFull && t('logExport.limited')}
      </p>
      {start && !actionCount && <p>{t('logExport.opening')}</p>}
      <Row>
        <SaveLink class="btn primary" id="log" href={linkAs(undefined, ...logExportPath)}>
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
  const goOn = (
    <a class="no-print" href={address.pathname}>
      {t('logCheck.goOn')}
    </a>
  );
  const offline = t.rich<ComponentChildren>('logCheck.onServer', {
    a: (text) => <a href={linkTo('audit', 'export')}>{text}</a>,
  });
  return (
    <Checks
      of={[
        faultAt === null
          ? {
              tone: 'good',
              text: t('logCheck.intact', { checked, day: format.day(startedAt), time: format.time(startedAt) }),
            }
          : { tone: 'bad', text: t('logCheck.fault', { faultAt }) },
        faultAt === null &&
          checked < size && {
            tone: 'wait',
            text: (
              <>
                {t('logCheck.left', { left: size - checked })} {goOn}
              </>
            ),
          },
        { text: offline },
      ]}
    />
  );
}
