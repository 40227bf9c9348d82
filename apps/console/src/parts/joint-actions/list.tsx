// The lists of purchases, sales, campaigns and consortia.
import type { TadaDocumentNode } from 'gql.tada';
import { loadAll, type Connection } from '../../api/all';
import { EmptyState, Table, type IconName } from '../../components';
import type { PageContent } from '../../frame';
import type { StageProgress } from './progress';
import { mayPropose, type MemberVisit } from '../../visit';
import { joinWithDots } from '../../texts/join';
import { loadBooks, seesAsOfficer, startButtons, whoseBook, type Books } from './books';
import { PeriodForm, readPeriod } from '../pickers/period';
import { withHeader } from '../page-content';

interface Listed {
  readonly id: string;
  readonly title: string;
  readonly stage: string;
  readonly isOver: boolean;
  /** Set if it was called off before it bound anybody. Only officers see it then. */
  readonly isCalledOff?: boolean;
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

/** The page with all joint actions of one kind. */
export const jointActionList =
  <Row,>(
    kind: Kind,
    icon: IconName,
    document: TadaDocumentNode<{ list: Connection<Row> | null }, { after?: string | null }>,
    describe: (row: Row, visit: MemberVisit) => Listed,
  ) =>
  async (visit: MemberVisit) => {
    const all = await loadAll(async (after) => (await visit.query(document, { after })).list);
    const books = kind === 'consortia' ? [] : await loadBooks(visit);
    const rows = all.map((one) => describe(one, visit));
    const shown = rows.filter(({ id, isCalledOff }) => !isCalledOff || seesAsOfficer(visit, books, id));
    return listPage(visit, kind, icon, shown, books);
  };

/** Those that are running come first. */
function listPage(visit: MemberVisit, kind: Kind, icon: IconName, all: readonly Listed[], books: Books): PageContent {
  const { t, format, linkTo } = visit;
  const title = t(`navigation.to.${kind}`);
  const start = startButtons(visit, kind, books, mayPropose(visit));
  const isLong = all.length > 8;
  const { start: from, end: until } = readPeriod(visit);
  const inPeriod = all.filter(
    ({ openedAt }) => !openedAt || ((!from || openedAt >= from) && (!until || openedAt < until)),
  );
  const hasDays = all.some(({ openedAt }) => openedAt);
  const filters = {
    all: t('jointActions.all'),
    running: { label: t('jointActions.running'), keeps: (one: Listed) => !one.isOver },
    ended: { label: t('jointActions.ended'), keeps: (one: Listed) => one.isOver },
  };
  return withHeader(
    { title, actions: start },
    <>
      {isLong && hasDays && <PeriodForm />}
      <Table
        name={title}
        rows={inPeriod.sort((a, b) => Number(a.isOver) - Number(b.isOver))}
        {...(isLong && { hasSearch: true, filters })}
        download={kind === 'purchases' || kind === 'consortia' ? `actions.${kind}` : 'actions'}
        columns={{
          title: {
            label: t('common.title'),
            value: 'title',
            href: (one) => linkTo(kind, one.id),
            note: ({ id, dueAt }) =>
              joinWithDots(
                whoseBook(visit, books, id),
                dueAt && dueAt > format.now && t('common.daysLeft', { days: format.daysLeft(dueAt) }),
              ),
          },
          supplier: all.some(({ supplier }) => supplier) && {
            label: t('common.supplier'),
            value: 'supplier',
          },
          opened: hasDays && {
            label: t('jointActions.opened'),
            day: 'openedAt',
          },
          stage: {
            label: t('print.columns.stage'),
            value: 'stage',
            tone: (one) => (one.isOver ? undefined : 'good'),
            place: 'key',
          },
        }}
        empty={
          <EmptyState icon={icon} title={t(all.length > 0 ? 'table.noMatch' : 'table.empty')}>
            {t(`jointActions.about.${kind}`)}
          </EmptyState>
        }
      />
    </>,
  );
}
