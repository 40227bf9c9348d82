import { mapValues, uniq } from 'es-toolkit';
import { EmptyState, LinkButton, Table } from '../../components';
import type { Page } from '../../page';
import { withHeader } from '../../parts/page-content';
import { PeriodForm, readPeriod } from '../../parts/pickers/period';
import { getStatus, recordColumns } from '../../parts/records/columns';
import { loadRecords, mayRecord, type ListedRecord } from '../../parts/records/listed';
import { loadProvisionalResults } from '../../parts/results/provisional';
import type { Visit } from '../../visit';
import { offerDownload } from './download';

/** A longer list gets a search, filters and a choice of period. */
const longestShortList = 8;

/** Offers only the kinds and statuses that occur. */
function listFilters({ t }: Visit, records: readonly ListedRecord[]) {
  const kinds = uniq(records.map(({ kind }) => kind));
  const statuses = uniq(records.map(getStatus)).filter((status) => status === 'WAITING' || status === 'OBJECTED');
  const labels = { ...t.labels('recorded.kinds', kinds), ...t.labels('recorded.status', statuses) };
  const filters = mapValues(labels, (label, name) => ({
    label,
    keeps: (record: ListedRecord) => record.kind === name || getStatus(record) === name,
  }));
  return { all: t('jointActions.all'), ...filters };
}

export const recordList: Page = async (visit) => {
  const { t, linkTo } = visit;
  const records = await loadRecords(visit);
  const { start, end } = readPeriod(visit);
  const rows = records.filter(({ happenedAt }) => (!start || start <= happenedAt) && (!end || happenedAt < end));
  const title = t('navigation.to.recorded');
  const isLong = records.length > longestShortList;
  const actions = mayRecord(visit) && (
    <>
      <LinkButton href={linkTo('recorded', 'new')} look="primary" icon="add">
        {t('recorded.record')}
      </LinkButton>
      <LinkButton href={linkTo('recorded', 'import')}>{t('recorded.page.import')}</LinkButton>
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
        {...(isLong && { hasSearch: true, filters: listFilters(visit, records) })}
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
