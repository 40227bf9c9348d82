import { mapValues } from 'es-toolkit';
import { EmptyState, LinkButton, MenuLink, Table } from '../../components';
import type { Page } from '../../page';
import { withHeader } from '../../parts/page-content';
import { PeriodForm, readPeriod } from '../../parts/pickers/period';
import { getStatus, recordColumns } from '../../parts/records/columns';
import { loadRecords, mayRecord, type ListedRecord } from '../../parts/records/listed';
import { loadProvisionalResults } from '../../parts/results/provisional';
import { isClosed, type Visit } from '../../visit';
import { offerDownload } from './download';

/** A longer list gets a search, filters and a choice of period. */
const longestShortList = 8;

const matches = (record: ListedRecord, filter: string): boolean =>
  record.kind === filter || getStatus(record) === filter;

/** Offers the kinds and statuses that occur, or that may occur in the rows that were not loaded. */
function listFilters({ t }: Visit, records: readonly ListedRecord[], laterCount: number) {
  const occurs = (name: string) => laterCount > 0 || records.some((record) => matches(record, name));
  const kinds = (['PURCHASE', 'SALE', 'MACHINE', 'CAMPAIGN'] as const).filter(occurs);
  const statuses = (['WAITING', 'OBJECTED'] as const).filter(occurs);
  const labels = { ...t.labels('recorded.kinds', kinds), ...t.labels('recorded.status', statuses) };
  const filters = mapValues(labels, (label, name) => ({
    label,
    keeps: (record: ListedRecord) => matches(record, name),
  }));
  return { all: t('jointActions.all'), ...filters };
}

export const recordList: Page = async (visit) => {
  const { t, linkTo } = visit;
  const { rows: records, laterCount } = await loadRecords(visit);
  const { start, end } = readPeriod(visit);
  const rows = records.filter(({ happenedAt }) => (!start || start <= happenedAt) && (!end || happenedAt < end));
  const title = t('navigation.to.recorded');
  const isLong = records.length > longestShortList;
  const actions = mayRecord(visit) && (
    <>
      {!isClosed(visit) && (
        <>
          <LinkButton href={linkTo('recorded', 'new')} look="primary" icon="add">
            {t('recorded.record')}
          </LinkButton>
          <LinkButton href={linkTo('recorded', 'import')}>{t('recorded.page.import')}</LinkButton>
        </>
      )}
      {mayRecord(visit) && visit.who.association?.rules?.splitsAtOnce && (
        <MenuLink href={linkTo('splits', 'check')} label={t('step.checkSplit.title')} />
      )}
      {await offerDownload(visit)}
    </>
  );
  return withHeader(
    { title, actions },
    <>
      {await loadProvisionalResults(visit)}
      {isLong && <PeriodForm />}
      <Table
        name={title}
        rows={rows}
        laterCount={laterCount}
        {...(isLong && { hasSearch: true, filters: listFilters(visit, records, laterCount) })}
        columns={recordColumns(visit, rows)}
        empty={
          <EmptyState icon="clock" title={t(records.length > 0 ? 'table.noMatch' : 'table.empty')}>
            {t('recorded.page.about')}
          </EmptyState>
        }
      />
    </>,
  );
};
