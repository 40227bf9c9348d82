// The home page of a member. It shows the member's tasks, what it owes, what lies ahead, what it saved, and its record of
// kept commitments. While there is much to do, the rest is folded.
import { partition } from 'es-toolkit';
import { graphql } from '../../api/graphql';
import { Row } from '../../components';
import type { PageContent } from '../../frame';
import { followsClusters, type Firm, type MemberVisit } from '../../visit';
import { HomeScreenCard, loadPushOffer } from '../../parts/notifications/offer';
import { PayTo } from '../../parts/money/pay-to';
import { loadToPay, type ToPay } from '../../parts/money/to-pay.query';
import { loadOwnTasks } from '../../parts/tasks/own';
import { isPaidBy, nameBills } from '../../parts/tasks/payments';
import type { Waiting } from '../../parts/tasks/to-do.query';
import { loadBasketsButton } from './baskets';
import { loadComingUp } from './coming-up';
import { loadSuggestions } from './suggestions';
import { loadClusters } from './clusters';
import { EnteredUses, loadEnteredUses } from './entered-uses';
import { FirstSteps, loadFirstSteps } from './first-steps';
import { loadOwnResults } from './own-results';
import { loadStartButtons } from './start-together';
import { OwnTasks } from './own-tasks';
import { loadRecordedPartsNotice } from './recorded-parts';
import { loadStuckNotice } from '../../parts/approvals/stuck-requests';
import { withHeader } from '../../parts/page-content';
import { isAboveZero } from '../../parts/money/amounts';
import { Credit } from '../../parts/money/owed';
import { loadOwnSplits } from '../../parts/splits/own';
import type { SuggestedForms } from '../../parts/suggestions/opened.query';
import { loadTaskCards } from './task-cards';

const document = graphql(`
  query MemberHome($firm: ID!) {
    enterprise(id: $firm) {
      owed {
        credit {
          amount
          currency
        }
      }
    }
  }
`);

async function loadWhatIsAhead(visit: MemberVisit, firm: Firm, forms: SuggestedForms) {
  const taskCards = await loadTaskCards(visit, forms);
  const payments = await loadToPay(visit, firm.id);
  const hasPaymentCard = (task: Waiting) => payments.some((payment) => isPaidBy(payment, task));
  const { toDos, waiting } = await loadOwnTasks(visit, (task) => !taskCards.shows(task) && !hasPaymentCard(task));
  const comingUp = await loadComingUp(visit, taskCards.openedSuggestions, firm);
  const otherCount = toDos.length + comingUp.count + Number(taskCards.hasAnyTask) * 2;
  const owes = payments.some(({ amount }) => isAboveZero(amount));
  return { taskCards, payments, toDos, waiting, comingUp, owes, otherCount };
}

/** From this many lines of tasks and appointments on, Home folds the rest. A card counts as two. */
const linesOfBusyHome = 3;

export async function memberHome(visit: MemberVisit, firm: Firm, forms: SuggestedForms): Promise<PageContent> {
  const { t, format } = visit;
  const { taskCards, payments, toDos, waiting, comingUp, owes, otherCount } = await loadWhatIsAhead(visit, firm, forms);
  const isBusy = otherCount + Number(owes) * 2 >= linesOfBusyHome;
  const showPayment = (payment: ToPay) => (
    <PayTo of={payment} isFolded={toDos.length > 0 || taskCards.hasAnyTask}>
      <a href={visit.linkAs(firm.id, 'money')}>{t('benefits.seeBills')}</a>
      <small>{nameBills(visit, payment, waiting)}</small>
    </PayTo>
  );
  const [overdue, notOverdue] = partition(payments, ({ owed }) => isAboveZero(owed.overdue));
  const buttons = [await loadBasketsButton(visit, firm), await loadStartButtons(visit)];
  // The name of the member is the title, so its tasks need not repeat it.
  const ownToDos = toDos.map((toDo) => (toDo.as === firm.name ? { ...toDo, as: undefined } : toDo));
  return withHeader(
    { title: firm.name, note: format.weekday(format.now), isNarrow: !followsClusters(visit) },
    <>
      {await loadStuckNotice(visit)}
      {overdue.map(showPayment)}
      {taskCards.cards}
      {(toDos.length > 0 || !owes) && <OwnTasks hasTaskAbove={taskCards.hasAnyTask} toDos={ownToDos} hasButton />}
      {notOverdue.map(showPayment)}
      <HomeScreenCard offer={await loadPushOffer(visit)} />
      <FirstSteps steps={await loadFirstSteps(visit)} />
      {comingUp.card}
      {buttons.some(Boolean) && <Row>{buttons}</Row>}
      {await loadOwnSplits(visit)}
      {await loadRecordedPartsNotice(visit, firm, waiting)}
      <EnteredUses uses={await loadEnteredUses(visit, firm)} />
      {await loadSuggestions(visit, firm, isBusy)}
      <Credit of={(await visit.query(document, { firm: firm.id })).enterprise?.owed} />
      {await loadOwnResults(visit, firm, isBusy)}
      {followsClusters(visit) && (await loadClusters(visit))}
    </>,
  );
}
