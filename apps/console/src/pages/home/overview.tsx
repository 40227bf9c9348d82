// The officers' home: what the association has achieved, their tasks, what runs now, and its money.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Card, Columns, LinkButton, Stack, Stats } from '../../components';
import { uses } from '../../components/shell/sections';
import type { PageContent } from '../../frame';
import { loadStuckNotice } from '../../parts/approvals/stuck-requests';
import { followsClusters, isClosed, isCoordinator, keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';
import { BackupWarning, loadBackup } from '../../parts/backup';
import { balanceFields, BalanceStat, NegativeBalance } from '../../parts/money/balance';
import { renderImportOutcome } from '../../parts/members/import-outcome';
import { HomeScreenCard, loadPushOffer } from '../../parts/notifications/offer';
import { loadOwnTasks } from '../../parts/tasks/own';
import { loadProvisionalResults } from '../../parts/results/provisional';
import { loadNextRounds, NextRounds } from '../../parts/rounds/next-rounds';
import { loadAchievements } from './achievements';
import { loadSuggestions } from './suggestions';
import { loadClusters } from './clusters';
import { FirstSteps, loadFirstSteps } from './first-steps';
import { loadComingUp } from './coming-up';
import { loadOwnSplits } from '../../parts/splits/own';
import { loadRunningNow } from '../../parts/joint-actions/running';
import { BankStatementForm } from '../../parts/money/bank-statement-form';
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
    }
  `,
  [balanceFields],
);

/** Home shows this many. The others are on the pages "Order rounds" and "Actions". */
const maxNextRounds = 2;
const maxRunning = 3;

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
  const hasDebtorsTask = toDos.some(({ href }) => href === linkTo('money', 'debtors'));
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
      {await loadSuggestions(visit)}
      {await loadStartButtons(visit)}
      {await loadProvisionalResults(visit)}
      {!hasTasks && achievements}
      {!arePeopleWaiting && <FirstSteps steps={firstSteps} />}
      <Stack>
        {hasTasks && achievements}
        <Columns leadsOnPhone>
          <OwnTasks hasTaskAbove={taskCards.hasAnyTask} toDos={toDos} />
          {(await loadRunningNow(visit, maxRunning, linkTo('actions'))).card}
        </Columns>
        {arePeopleWaiting && <FirstSteps steps={firstSteps} />}
        {(await loadComingUp(visit, taskCards.openedSuggestions)).card}
        {await loadOwnSplits(visit)}
        {rounds && <NextRounds all={rounds.next.slice(0, maxNextRounds)} />}
      </Stack>
      {data.bookSummary && <Money of={data.bookSummary} offersImport={!hasDebtorsTask} />}
    </>,
  );
}

/** The home of a development agent or the agency is about their clusters. */
async function agentsOverview(visit: MemberVisit): Promise<PageContent> {
  const { t, format, who, linkTo } = visit;
  const [running, { toDos }, clusters] = await Promise.all([
    loadRunningNow(visit, maxRunning, linkTo('actions')),
    loadOwnTasks(visit),
    loadClusters(visit),
  ]);
  const sideBySide = who.me?.roles.includes('PROGRAMME') && (
    <LinkButton href={linkTo('clusters', 'all')}>{t('programme.all.sideBySide')}</LinkButton>
  );
  return withHeader(
    { title: who.association?.name ?? '', note: format.weekday(format.now), actions: sideBySide },
    <>
      {toDos.length > 0 && <OwnTasks toDos={toDos} />}
      {clusters}
      {await loadSuggestions(visit)}
      {running.count > 0 && running.card}
    </>,
  );
}

/** While members owe something, the bank statement is the treasurer's next step. A task about them leads there too. */
function Money({ of, offersImport }: { readonly of: ResultOf<typeof balanceFields>; readonly offersImport: boolean }) {
  const visit = useMemberVisit();
  const { t, linkTo, who } = visit;
  const isImportNext = offersImport && who.me?.roles.includes('TREASURER') && isAboveZero(of.receivables);
  return (
    <>
      <Stats>
        <BalanceStat of={of} name="money" href={linkTo('money')} />
        <BalanceStat of={of} name="receivables" href={linkTo('money', 'receive')} />
        <BalanceStat of={of} name="payables" href={linkTo('money', 'pay')} />
      </Stats>
      {isImportNext && !isClosed(visit) && (
        <Card title={t('money.bank.title')}>
          <BankStatementForm action={linkTo('money', 'bank')} />
        </Card>
      )}
      <NegativeBalance of={of.money} />
    </>
  );
}
