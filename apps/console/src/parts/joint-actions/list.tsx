// The lists of purchases, sales, campaigns and consortia.
import { orderBy } from 'es-toolkit';
import type { TadaDocumentNode } from 'gql.tada';
import { loadAll, type Connection } from '../../api/all';
import { EmptyState, Table, type IconName } from '../../components';
import type { PageContent } from '../../frame';
import type { StageProgress } from './progress';
import { mayPropose, type MemberVisit } from '../../visit';
import { joinWithDots } from '../../texts/join';
import { loadBooks, seesAsOfficer, startButtons, whoseBook, type Books } from './books';
import { PeriodForm, readPeriod } from '../pickers/period';
import { loadRecords, nameParty, RecordLink } from '../records/listed';
import { withHeader } from '../page-content';

interface ListedAction {
  readonly id: string;
  readonly title: string;
  readonly stage: string;
  readonly isOver: boolean;
  /** Set if it was called off before it bound anybody. Only officers see it then. */
  readonly isCalledOff?: boolean;
  readonly isRecorded?: boolean;
  /** For a recorded action, this is the day on which it happened. */
  readonly openedAt?: string;
  readonly supplier?: string | null | undefined;
  readonly dueAt?: StageProgress['dueAt'];
}

/** A joint action as a row of its list. `stage` names its present stage or, if it is over, how it ended. */
export function toListRow<Row extends { readonly phase: string }>(
  { t }: MemberVisit,
  row: Row,
  progress: StageProgress,
) {
  const stage = progress.stages[progress.current];
  return { ...row, ...progress, stage: stage ?? t(`purchase.ended.${row.phase as 'CLOSED'}`), isOver: !stage };
}

type Kind = 'purchases' | 'sales' | 'campaigns' | 'consortia';

const recordKinds = { purchases: 'PURCHASE', sales: 'SALE', campaigns: 'CAMPAIGN' } as const;

/** Adds the actions of this kind that were recorded afterwards, in the order of their days. */
async function withRecords(visit: MemberVisit, kind: Kind, actions: readonly ListedAction[]) {
  const records = kind === 'consortia' ? undefined : await loadRecords(visit, recordKinds[kind]);
  if (!records?.rows.length) return { actions, laterCount: 0 };
  const rows = records.rows.map((record): ListedAction => ({
    id: record.id,
    title: record.title,
    stage: visit.t('recorded.badge'),
    isOver: true,
    isRecorded: true,
    openedAt: record.happenedAt,
    supplier: kind === 'purchases' ? nameParty(visit, record) : undefined,
  }));
  return { actions: orderBy([...actions, ...rows], ['openedAt'], ['desc']), laterCount: records.laterCount };
}

/** The page with all joint actions of one kind. */
export const jointActionList =
  <Row,>(
    kind: Kind,
    icon: IconName,
    document: TadaDocumentNode<{ list: Connection<Row> | null }, { after?: string | null }>,
    describe: (row: Row, visit: MemberVisit) => ListedAction,
  ) =>
  async (visit: MemberVisit) => {
    const nodes = await loadAll(async (after) => (await visit.query(document, { after })).list);
    const books = kind === 'consortia' ? [] : await loadBooks(visit);
    const rows = nodes.map((row) => describe(row, visit));
    const visibleRows = rows.filter(({ id, isCalledOff }) => !isCalledOff || seesAsOfficer(visit, books, id));
    return listPage(visit, kind, icon, await withRecords(visit, kind, visibleRows), books);
  };

/** A longer list gets a search, filters and a choice of period. */
const longestShortList = 8;

function isOpenedInPeriod({ openedAt }: ListedAction, { start, end }: ReturnType<typeof readPeriod>): boolean {
  if (!openedAt) return true;
  if (start && openedAt < start) return false;
  return !end || openedAt < end;
}

/** Builds the page with the table of joint actions. The running ones come first. */
function listPage(
  visit: MemberVisit,
  kind: Kind,
  icon: IconName,
  { actions, laterCount }: Awaited<ReturnType<typeof withRecords>>,
  books: Books,
): PageContent {
  const { t, format, linkTo } = visit;
  const title = t(`navigation.to.${kind}`);
  const buttons = startButtons(visit, kind, books, mayPropose(visit));
  const isLong = actions.length > longestShortList;
  const period = readPeriod(visit);
  const inPeriod = actions.filter((action) => isOpenedInPeriod(action, period));
  const running = inPeriod.filter(({ isOver }) => !isOver);
  const ended = inPeriod.filter(({ isOver }) => isOver);
  const hasOpeningDates = actions.some(({ openedAt }) => openedAt);
  const filters = {
    all: t('jointActions.all'),
    running: { label: t('jointActions.running'), keeps: (action: ListedAction) => !action.isOver },
    ended: { label: t('jointActions.ended'), keeps: (action: ListedAction) => action.isOver },
  };
  return withHeader(
    { title, actions: buttons },
    <>
      {isLong && hasOpeningDates && <PeriodForm />}
      {kind !== 'consortia' && <RecordLink kind={recordKinds[kind]} />}
      <Table
        name={title}
        rows={[...running, ...ended]}
        laterCount={laterCount}
        {...(isLong && { hasSearch: true, filters })}
        download={kind === 'purchases' || kind === 'consortia' ? `actions.${kind}` : 'actions'}
        columns={{
          title: {
            label: t('common.title'),
            value: 'title',
            href: (action) => linkTo(action.isRecorded ? 'recorded' : kind, action.id),
            note: ({ id, dueAt }) =>
              joinWithDots(
                whoseBook(visit, books, id),
                dueAt && dueAt > format.now && t('common.daysLeft', { days: format.daysLeft(dueAt) }),
              ),
          },
          supplier: actions.some(({ supplier }) => supplier) && {
            label: t('common.supplier'),
            value: 'supplier',
          },
          opened: hasOpeningDates && {
            label: t('jointActions.opened'),
            day: 'openedAt',
          },
          stage: {
            label: t('print.columns.stage'),
            value: 'stage',
            tone: (action) => (action.isOver ? undefined : 'good'),
            place: 'key',
          },
        }}
        empty={
          <EmptyState icon={icon} title={t(actions.length > 0 ? 'table.noMatch' : 'table.empty')}>
            {t(`jointActions.about.${kind}`)}
          </EmptyState>
        }
      />
    </>,
  );
}
