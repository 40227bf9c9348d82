// The officers' home: what the association has achieved, their tasks, what runs now, and its money.
import type { ResultOf } from 'gql.tada';
import { graphql, type ResultRow } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Badge, Card, Columns, EmptyState, Field, LinkButton, Stack, Stats, Task, TaskCard } from '../../components';
import { uses } from '../../components/shell/sections';
import type { PageContent } from '../../frame';
import { loadStuckNotice } from '../../parts/approvals/stuck-requests';
import { joinWithDots } from '../../texts/join';
import { followsClusters, isClosed, isCoordinator, keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';
import { BackupWarning, loadBackup } from '../../parts/backup';
import { balanceFields, BalanceStat, NegativeBalance } from '../../parts/money/balance';
import { folders } from '../../parts/joint-actions/folders';
import { findShownStage, stageFields } from '../../parts/joint-actions/shown-stage';
import { renderImportOutcome } from '../../parts/members/import-outcome';
import { HomeScreenCard, loadPushOffer } from '../../parts/notifications/offer';
import { loadOwnTasks } from '../../parts/tasks/own';
import { loadProvisionalResults } from '../../parts/results/provisional';
import { loadNextRounds, NextRounds } from '../../parts/rounds/next-rounds';
import { loadAchievements } from './achievements';
import { loadSuggestions } from './suggestions';
import { loadClusters } from './clusters';
import { FirstSteps, loadFirstSteps } from './first-steps';
import { loadSplits } from './splits';
import { loadStartButtons } from './start-together';
import { OwnTasks } from './own-tasks';
import { loadUnreached } from './unreached';
import { withHeader } from '../../parts/page-content';
import { isAboveZero } from '../../parts/money/amounts';
import type { SuggestedForms } from '../../parts/suggestions/opened.query';
import { loadTaskCards } from './task-cards';

const document = graphql(
  `
    query Overview($keepsBooks: Boolean!) {
      myMessages {
        offered
      }
      bookSummary @include(if: $keepsBooks) {
        ...BalanceFields
      }
      running: jointActions(first: 8, stages: [PREPARING, GATHERING, RUNNING, SETTLING], withoutRecords: true) {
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
  [balanceFields, stageFields],
);

type RunningAction = ResultRow<typeof document, 'running'>;

/** The home page shows this many of the next rounds. The others are on the page "Order rounds". */
const maxNextRounds = 3;

export async function overview(visit: MemberVisit, forms: SuggestedForms): Promise<PageContent> {
  if (followsClusters(visit)) return agentsOverview(visit);
  const { t, format, who, linkTo } = visit;
  const taskCards = await loadTaskCards(visit, forms);
  const mayStartActions = isCoordinator(visit) && !isClosed(visit);
  const [data, { toDos }, firstSteps, achievements, rounds, backup] = await Promise.all([
    visit.query(document, { keepsBooks: keepsBooks(visit) }),
    loadOwnTasks(visit, (task) => !taskCards.shows(task)),
    loadFirstSteps(visit),
    keepsBooks(visit) && loadAchievements(visit),
    mayStartActions && loadNextRounds(visit),
    loadBackup(visit),
  ]);
  const sendsMessages = Boolean(unlessWithheld(() => data.myMessages?.offered.length));
  const unreached = isCoordinator(visit) && sendsMessages && (await loadUnreached(visit));
  // The button appears once the association is set up, and has begun to use bulk purchases.
  const canStartPurchase = mayStartActions && firstSteps.length === 0 && uses(visit, 'purchases');
  const startButton = canStartPurchase && (
    <LinkButton href={linkTo('purchases', 'new')} {...(!taskCards.owesMembers && { look: 'primary' })} icon="add">
      {t('jointActions.start.purchases')}
    </LinkButton>
  );
  const hasTasks = toDos.length > 0;
  // People who ask to join are looking at their phones, so that task comes before the first steps.
  const arePeopleWaiting = toDos.some(({ href }) => href === linkTo('members', 'requests'));
  return withHeader(
    { title: who.association?.name ?? '', note: format.weekday(format.now), actions: startButton },
    <>
      {renderImportOutcome(visit)}
      {await loadStuckNotice(visit)}
      <BackupWarning of={backup} />
      {unreached}
      {taskCards.cards}
      <HomeScreenCard offer={await loadPushOffer(visit)} />
      {await loadSuggestions(visit, taskCards.invitationCount)}
      {await loadStartButtons(visit)}
      {await loadProvisionalResults(visit)}
      {!hasTasks && achievements}
      {!arePeopleWaiting && <FirstSteps steps={firstSteps} />}
      <Stack>
        {hasTasks && achievements}
        <Columns leadsOnPhone>
          <OwnTasks hasTaskAbove={taskCards.hasAnyTask} toDos={toDos} />
          <RunningNow actions={unlessWithheld(() => data.running?.nodes) ?? []} />
        </Columns>
        {arePeopleWaiting && <FirstSteps steps={firstSteps} />}
        {await loadSplits(visit)}
        {rounds && <NextRounds all={rounds.next.slice(0, maxNextRounds)} />}
      </Stack>
      {data.bookSummary && <Money of={data.bookSummary} />}
    </>,
  );
}

/** The home of a development agent or the agency is about their clusters. */
async function agentsOverview(visit: MemberVisit): Promise<PageContent> {
  const { t, format, who, linkTo } = visit;
  const [data, { toDos }, clusters] = await Promise.all([
    visit.query(document, { keepsBooks: false }),
    loadOwnTasks(visit),
    loadClusters(visit),
  ]);
  const running = unlessWithheld(() => data.running?.nodes) ?? [];
  const sideBySide = who.me?.roles.includes('PROGRAMME') && (
    <LinkButton href={linkTo('clusters', 'all')}>{t('programme.all.sideBySide')}</LinkButton>
  );
  return withHeader(
    { title: who.association?.name ?? '', note: format.weekday(format.now), actions: sideBySide },
    <>
      {toDos.length > 0 && <OwnTasks toDos={toDos} />}
      {clusters}
      {await loadSuggestions(visit)}
      {running.length > 0 && <RunningNow actions={running} />}
    </>,
  );
}

/** Lists the joint actions that are under way, each with its stage and its next deadline. */
function RunningNow({ actions }: { readonly actions: readonly RunningAction[] }) {
  const { t, format, linkTo } = useMemberVisit();
  const renderAction = (action: RunningAction) => {
    const { __typename: kind, id, title, dueAt } = action;
    const stage = findShownStage(action, action.stage);
    const page = folders[kind];
    const deadline = dueAt && dueAt > format.now && t('home.nextDeadline', { day: format.lastDay(dueAt) });
    return (
      <Task title={title} href={linkTo(page, id)} note={joinWithDots(t(`navigation.to.${page}`), deadline)}>
        <Badge tone={stage === 'GATHERING' || stage === 'RUNNING' ? 'good' : 'wait'}>
          {t.optional(`home.stages.${stage}`) ?? t('purchase.ended.CANCELLED')}
        </Badge>
      </Task>
    );
  };
  return (
    <TaskCard title={t('home.running')} empty={<EmptyState icon="truck" title={t('home.nothingRunning')} />}>
      {actions.map(renderAction)}
    </TaskCard>
  );
}

/** The form that uploads a bank statement. While members owe something, this is the treasurer's next step. */
function BankList() {
  const { t, linkTo } = useMemberVisit();
  return (
    <Card title={t('money.bank.title')}>
      <form method="post" action={linkTo('money', 'bank')} encType="multipart/form-data" class="inline">
        <Field type="file" name="file" label={t('money.bank.file')} required />
        <button>{t('common.preview')}</button>
      </form>
    </Card>
  );
}

function Money({ of }: { readonly of: ResultOf<typeof balanceFields> }) {
  const visit = useMemberVisit();
  const { linkTo, who } = visit;
  return (
    <>
      <Stats>
        <BalanceStat of={of} name="money" href={linkTo('money')} />
        <BalanceStat of={of} name="receivables" href={linkTo('money', 'receive')} />
        <BalanceStat of={of} name="payables" href={linkTo('money', 'pay')} />
      </Stats>
      {who.me?.roles.includes('TREASURER') && isAboveZero(of.receivables) && !isClosed(visit) && <BankList />}
      <NegativeBalance of={of.money} />
    </>
  );
}
