// What coordinators are told about the server's backups.
import { graphql, type ResultField } from '../api/graphql';
import { Card, Notice } from '../components';
import { isCoordinator, useVisit, type MemberVisit, type Visit } from '../visit';

const document = graphql(`
  query ServerBackup {
    serverBackup {
      status
      lastGoodAt
      lacksPapers
    }
  }
`);

type Backup = ResultField<typeof document, 'serverBackup'>;

interface Props {
  readonly of: Backup | null;
}

export const loadBackup = async (visit: MemberVisit): Promise<Backup | null> =>
  isCoordinator(visit) ? (await visit.query(document)).serverBackup : null;

const describeLastBackup = ({ t, format }: Visit, { lastGoodAt }: Backup): string =>
  lastGoodAt ? t('backup.last', { time: format.dayAndTime(lastGoodAt) }) : t('backup.none');

/** Shows nothing unless a backup failed or is overdue. */
export function BackupWarning({ of: backup }: Props) {
  const visit = useVisit();
  if (backup?.status !== 'FAILED' && backup?.status !== 'OVERDUE') return null;
  return (
    <Notice tone="bad" title={visit.t(`backup.status.${backup.status}`)}>
      {describeLastBackup(visit, backup)} {visit.t('backup.tell')}
    </Notice>
  );
}

export function BackupCard({ of: backup }: Props) {
  const visit = useVisit();
  const { t } = visit;
  if (!backup) return null;
  const needsAttention = backup.lacksPapers || !['FINE', 'WAITING'].includes(backup.status);
  const sentences = [
    t(`backup.status.${backup.status}`),
    backup.lastGoodAt && describeLastBackup(visit, backup),
    backup.lacksPapers && t('backup.lacksPapers'),
    needsAttention && t('backup.tell'),
  ];
  return <Card title={t('backup.title')} note={sentences.filter(Boolean).join(' ')} />;
}
