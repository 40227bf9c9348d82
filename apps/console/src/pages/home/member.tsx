// The home page of a member. It shows the member's tasks, what it owes, what it saved, and its record of kept
// commitments.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Card, Figure, LinkButton, Row } from '../../components';
import type { PageContent } from '../../frame';
import { loadStuckNotice } from '../../parts/approvals/stuck-requests';
import { followsClusters, useMemberVisit, type Firm, type MemberVisit } from '../../visit';
import { cashierFields, PayTo } from '../../parts/money/pay-to';
import { worthFields, WorthInBrief } from '../../parts/results/worth';
import { RecordCard, loadRecord } from '../../parts/members/record';
import { loadOwnTasks } from '../../parts/tasks/own';
import type { ToDo } from '../../parts/tasks/to-do';
import type { Waiting } from '../../parts/tasks/to-do.query';
import { loadBaskets } from './baskets';
import { loadSuggestions } from './suggestions';
import { loadClusters } from './clusters';
import { EnteredUses, loadEnteredUses } from './entered-uses';
import { FirstSteps, loadFirstSteps } from './first-steps';
import { loadShares } from './shares';
import { loadSplits } from './splits';
import { loadStartButtons } from './start-together';
import { OwnTasks } from './own-tasks';
import { tellOfRecordedParts } from './recorded-parts';
import { withHeader } from '../../parts/page-content';
import { isAboveZero } from '../../parts/money/amounts';
import { Credit, owedFields, OwedParts } from '../../parts/money/owed';
import type { SuggestedForms } from '../../parts/suggestions/opened.query';
import { loadOpenedSuggestions } from './opened-suggestions';

const document = graphql(
  `
    query MemberHome($firm: ID!) {
      association {
        ...CashierFields
      }

      bulkPurchases(first: 50, phases: [DELIVERING, SETTLING]) {
        nodes {
          id
          title
          collection
          part(enterpriseId: $firm) {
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
        owed {
          ...OwedFields
        }
      }
    }
  `,
  [cashierFields, owedFields, worthFields],
);

interface Props {
  readonly firm: Firm;
  readonly data: ResultOf<typeof document>;
}

export async function memberHome(visit: MemberVisit, firm: Firm, forms: SuggestedForms): Promise<PageContent> {
  const { format } = visit;
  const opened = await loadOpenedSuggestions(visit, forms, firm);
  const shares = await loadShares(visit, firm);
  const [data, { toDos, waiting }, firstSteps, record, enteredUses, baskets] = await Promise.all([
    visit.query(document, { firm: firm.id }),
    loadOwnTasks(visit, (task) => opened.keepsTask(task) && shares.keepsTask(task)),
    loadFirstSteps(visit),
    loadRecord(visit, firm.id),
    loadEnteredUses(visit, firm),
    loadBaskets(visit, firm),
  ]);
  const props = { firm, data };
  const hasHistory = record && (record.entries.length > 0 || record.actions > 0);
  return withHeader(
    { title: firm.name, note: format.weekday(format.now), isNarrow: !followsClusters(visit) },
    <>
      {await loadStuckNotice(visit)}
      {opened.cards}
      {shares.cards}
      <FirstSteps steps={firstSteps} />
      {await loadStartButtons(visit)}
      {await loadSplits(visit)}
      <OwnTasks
        hasTaskAbove={opened.invitationCount > 0 || shares.hasTask}
        toDos={[...toDos, ...baskets.pickups, ...listGoodsToCollect(visit, props)]}
      />
      {baskets.count > 0 && (
        <Row>
          <LinkButton href={visit.linkAs(firm.id, 'rounds', 'baskets')} icon="basket">
            {visit.t('pickup.ownBaskets')}
          </LinkButton>
        </Row>
      )}
      {await tellOfRecordedParts(visit, firm, waiting)}
      <EnteredUses uses={enteredUses} />
      {await loadSuggestions(visit, opened.invitationCount, firm)}
      <Owed {...props} waiting={waiting} />
      <Credit balance={data.latest?.nodes[0]?.balance} />
      {data.enterprise && (
        <WorthInBrief
          of={data.enterprise}
          title={visit.t('common.youSaved')}
          href={visit.linkAs(firm.id, 'benefits', firm.id)}
        />
      )}
      {hasHistory && (
        <RecordCard of={record}>
          <a href={visit.linkAs(firm.id, 'records', firm.id)}>{visit.t('record.lender.title')}</a>
        </RecordCard>
      )}
      {followsClusters(visit) && (await loadClusters(visit))}
      <Row>
        <LinkButton href={visit.linkTo('records')} look="quiet">
          {visit.t('record.association.title')}
        </LinkButton>
      </Row>
    </>,
  );
}

/**
 * Lists a task for each purchase whose goods the member has to collect. `collection` says where and when.
 * `part` is the member's own part in the purchase, and a binding `commitment` is its order.
 */
const listGoodsToCollect = ({ t, linkAs }: MemberVisit, { firm, data }: Props): ToDo[] =>
  (data.bulkPurchases?.nodes ?? [])
    .filter(({ collection, part }) => collection && part?.commitment?.status === 'BINDING')
    .map(({ id, title, collection }) => ({
      title: t('task.collect', { title }),
      as: collection,
      href: linkAs(firm.id, 'purchases', id),
      icon: 'truck',
    }));

/**
 * Shows what the member owes the association, and where to pay. The bills to pay are among the viewer's tasks
 * (`waiting`): a bill is a task about an account item that names no command. Bills with a `book` are left out, since
 * they are paid to a consortium's own account.
 */
function Owed({ firm, data, waiting }: Props & { readonly waiting: readonly Waiting[] }) {
  const { t, linkAs } = useMemberVisit();
  const bills = waiting.flatMap(({ command, subject, enterprise }) => {
    if (command || subject?.__typename !== 'AccountItem') return [];
    const isOwedToAssociation = !subject.book;
    const isOwedByFirm = enterprise?.id === firm.id;
    return isOwedToAssociation && isOwedByFirm ? [subject] : [];
  });
  const owed = data.enterprise?.owed;
  if (!owed || !isAboveZero(owed.open)) return null;
  return (
    <>
      <Card title={t('money.youOwe')}>
        <Figure value={owed.open} />
        <Row>
          <OwedParts of={owed} />
          <LinkButton href={linkAs(firm.id, 'money')}>{t('benefits.seeBills')}</LinkButton>
        </Row>
      </Card>
      {bills.length > 0 && <PayTo bills={bills} association={data.association} />}
    </>
  );
}
