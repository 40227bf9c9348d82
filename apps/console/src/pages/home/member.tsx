// The home page of a member. It shows the member's tasks, what it owes, what it saved, and its record of kept
// commitments.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { LinkButton, Row } from '../../components';
import type { PageContent } from '../../frame';
import { followsClusters, type Firm, type MemberVisit } from '../../visit';
import { HomeScreenCard, loadPushOffer } from '../../parts/notifications/offer';
import { PayTo } from '../../parts/money/pay-to';
import { loadToPay } from '../../parts/money/to-pay.query';
import { worthFields, WorthInBrief } from '../../parts/results/worth';
import { RecordCard, loadRecord } from '../../parts/members/record';
import { loadOwnTasks } from '../../parts/tasks/own';
import { isPaidBy, nameBills } from '../../parts/tasks/payments';
import type { ToDo } from '../../parts/tasks/to-do';
import type { Waiting } from '../../parts/tasks/to-do.query';
import { loadBaskets } from './baskets';
import { loadSuggestions } from './suggestions';
import { loadClusters } from './clusters';
import { EnteredUses, loadEnteredUses } from './entered-uses';
import { FirstSteps, loadFirstSteps } from './first-steps';
import { loadGroupFigures } from './group-figures';
import { loadSplits } from './splits';
import { loadStartButtons } from './start-together';
import { OwnTasks } from './own-tasks';
import { loadRecordedPartsNotice } from './recorded-parts';
import { loadStuckNotice } from '../../parts/approvals/stuck-requests';
import { withHeader } from '../../parts/page-content';
import { isAboveZero } from '../../parts/money/amounts';
import { Credit } from '../../parts/money/owed';
import type { SuggestedForms } from '../../parts/suggestions/opened.query';
import { loadTaskCards } from './task-cards';

const document = graphql(
  `
    query MemberHome($firm: ID!) {
      bulkPurchases(first: 50, phases: [DELIVERING, SETTLING]) {
        nodes {
          id
          title
          collection
          part(enterpriseId: $firm) {
            isHandedOut
            commitment {
              status
            }
          }
        }
      }
      latest: memberStatement(partyId: $firm, first: 1, orderBy: DATE, descending: true) {
        nodes {
          balance {
            amount
            currency
          }
        }
      }
      enterprise(id: $firm) {
        ...WorthFields
      }
    }
  `,
  [worthFields],
);

interface Props {
  readonly firm: Firm;
  readonly data: ResultOf<typeof document>;
}

export async function memberHome(visit: MemberVisit, firm: Firm, forms: SuggestedForms): Promise<PageContent> {
  const { format } = visit;
  const taskCards = await loadTaskCards(visit, forms);
  const payments = await loadToPay(visit, firm.id);
  const hasPaymentCard = (task: Waiting) => payments.some((payment) => isPaidBy(payment, task));
  const [data, { toDos, waiting }, firstSteps, record, enteredUses, baskets] = await Promise.all([
    visit.query(document, { firm: firm.id }),
    loadOwnTasks(visit, (task) => !taskCards.shows(task) && !hasPaymentCard(task)),
    loadFirstSteps(visit),
    loadRecord(visit, firm.id),
    loadEnteredUses(visit, firm),
    loadBaskets(visit, firm),
  ]);
  const props = { firm, data };
  const hasHistory = record && (record.entries.length > 0 || record.actions > 0);
  const associationsRecord = <a href={visit.linkTo('records')}>{visit.t('record.association.title')}</a>;
  return withHeader(
    { title: firm.name, note: format.weekday(format.now), isNarrow: !followsClusters(visit) },
    <>
      {await loadStuckNotice(visit)}
      {taskCards.cards}
      <HomeScreenCard offer={await loadPushOffer(visit)} />
      <FirstSteps steps={firstSteps} />
      {await loadStartButtons(visit)}
      {await loadSplits(visit)}
      <OwnTasks
        hasTaskAbove={taskCards.hasAnyTask || payments.some(({ amount }) => isAboveZero(amount))}
        toDos={[...toDos, ...baskets.pickups, ...listGoodsToCollect(visit, props)]}
      />
      {payments.map((payment) => (
        <PayTo of={payment}>
          <a href={visit.linkAs(firm.id, 'money')}>{visit.t('benefits.seeBills')}</a>
          <small>{nameBills(visit, payment, waiting)}</small>
        </PayTo>
      ))}
      {baskets.count > 0 && (
        <Row>
          <LinkButton href={visit.linkAs(firm.id, 'rounds', 'baskets')} icon="basket">
            {visit.t('pickup.ownBaskets')}
          </LinkButton>
        </Row>
      )}
      {await loadRecordedPartsNotice(visit, firm, waiting)}
      <EnteredUses uses={enteredUses} />
      {await loadSuggestions(visit, taskCards.invitationCount, firm)}
      <Credit balance={data.latest?.nodes[0]?.balance} />
      {data.enterprise && (
        <WorthInBrief
          of={data.enterprise}
          title={visit.t('common.youSaved')}
          href={visit.linkAs(firm.id, 'benefits', firm.id)}
        />
      )}
      {await loadGroupFigures(visit)}
      {hasHistory ? (
        <RecordCard of={record} isFolded>
          <a href={visit.linkAs(firm.id, 'records', firm.id)}>{visit.t('record.lender.title')}</a>
          {associationsRecord}
        </RecordCard>
      ) : (
        associationsRecord
      )}
      {followsClusters(visit) && (await loadClusters(visit))}
    </>,
  );
}

/**
 * Lists a task for each purchase whose goods the member has to collect. `collection` says where and when.
 * `part` is the member's own part in the purchase, and a binding `commitment` is its order.
 */
const listGoodsToCollect = ({ t, linkAs }: MemberVisit, { firm, data }: Props): ToDo[] =>
  (data.bulkPurchases?.nodes ?? [])
    .filter(({ collection, part }) => collection && part?.commitment?.status === 'BINDING' && !part.isHandedOut)
    .map(({ id, title, collection }) => ({
      title: t('task.collect', { title }),
      as: collection,
      href: linkAs(firm.id, 'purchases', id),
      icon: 'truck',
    }));
