// The lists of purchases, sales, campaigns and consortia.
import { EmptyState, LinkButton, Table, type IconName } from '../../components';
import type { PageContent } from '../../frame';
import type { StageProgress } from './progress';
import { mayPropose, type MemberVisit } from '../../visit';
import { PeriodForm, readPeriod } from '../pickers/period';
import { withHeader } from '../page-content';

interface Listed {
  readonly id: string;
  readonly title: string;
  readonly stage: string;
  readonly isOver: boolean;
  readonly openedAt?: string;
  readonly supplier?: string | null | undefined;
  readonly timeLeft?: string | undefined;
}

/** A joint action as a row of its list. `stage` names its present stage or, if it is over, how it ended. */
export function toListRow(
  { t }: MemberVisit,
  { id, title, phase, openedAt }: { id: string; title: string; phase: string; openedAt: string },
  progress: StageProgress,
): Listed {
  const stage = progress.stages[progress.current];
  return {
    id,
    title,
    openedAt,
    stage: stage ?? t(`purchase.ended.${phase as 'CLOSED'}`),
    isOver: !stage,
    timeLeft: progress.timeLeft,
  };
}

type Kind = 'purchases' | 'sales' | 'campaigns' | 'consortia';

/** All joint actions of one kind. Those that are running come first. */
export function jointActionList(visit: MemberVisit, kind: Kind, icon: IconName, all: readonly Listed[]): PageContent {
  const { t, linkTo } = visit;
  const title = t(`navigation.to.${kind}`);
  const start = mayPropose(visit) && (
    <LinkButton href={linkTo(kind, 'new')} look="primary" icon="add">
      {t(`jointActions.start.${kind}`)}
    </LinkButton>
  );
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
        hasDownload
        columns={{
          title: {
            label: t('common.title'),
            value: (one) => one.title,
            href: (one) => linkTo(kind, one.id),
            note: (one) => one.timeLeft,
          },
          supplier: all.some(({ supplier }) => supplier) && {
            label: t('common.supplier'),
            value: (one) => one.supplier,
          },
          opened: hasDays && {
            label: t('jointActions.opened'),
            value: ({ openedAt }) => (openedAt ? { at: openedAt } : null),
          },
          stage: {
            label: t('print.columns.stage'),
            value: (one) => one.stage,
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
