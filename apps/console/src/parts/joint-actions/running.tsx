import { graphql, type ResultRow } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Badge, EmptyState, Task, TaskCard } from '../../components';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { folders } from './folders';
import { findStageOfBadge, stageFields } from './shown-stage';

const document = graphql(
  `
    query RunningActions($first: Int!) {
      jointActions(first: $first, stages: [PREPARING, GATHERING, RUNNING, SETTLING], withoutRecords: true) {
        pageInfo {
          hasNextPage
        }
        nodes {
          __typename
          id
          title
          ...StageFields
          dueAt
        }
      }
    }
  `,
  [stageFields],
);

function Entry({ of: action }: { readonly of: ResultRow<typeof document, 'jointActions'> }) {
  const { t, format, linkTo } = useMemberVisit();
  const { __typename: kind, id, title, dueAt } = action;
  const stage = findStageOfBadge(action);
  const page = folders[kind];
  const deadline = dueAt && dueAt > format.now && t('home.until', { day: format.lastDay(dueAt) });
  return (
    <Task title={title} href={linkTo(page, id)} note={joinWithDots(t(`navigation.to.${page}`), deadline)}>
      <Badge tone={stage === 'GATHERING' || stage === 'RUNNING' ? 'good' : 'wait'}>
        {t.optional(`home.stages.${stage}`) ?? t('purchase.ended.CANCELLED')}
      </Badge>
    </Task>
  );
}

/** Lists the newest joint actions that are under way, each with its stage and its next deadline. */
export async function loadRunningNow(visit: MemberVisit, first: number, allHref?: string) {
  const { t } = visit;
  const data = await visit.query(document, { first });
  const { nodes = [], pageInfo } = unlessWithheld(() => data.jointActions) ?? {};
  const link = allHref && pageInfo?.hasNextPage && <a href={allHref}>{t('home.allRunning')}</a>;
  const card = (
    <TaskCard
      title={t('home.running')}
      action={link}
      empty={<EmptyState icon="truck" title={t('home.nothingRunning')} />}
    >
      {nodes.map((action) => (
        <Entry of={action} />
      ))}
    </TaskCard>
  );
  return { card, count: nodes.length };
}
