import { maySend } from '../../../api/mutations';
import { Card, Columns, Figure, Notice, Stack } from '../../../components';
import type { Page } from '../../../page';
import { seesMoney, type Firm, type MemberVisit } from '../../../visit';
import { proposalsAbout, ProposalsToDecide } from '../../../parts/approvals/decisions';
import { disputeDocument, type Dispute, type DisputeOrLine } from './query';
import { disputes } from './list';
import { Statements } from './statements';
import { DisputeForm, Steps } from './steps';
import { billFor } from '../../../parts/money/bill';
import { joinWithCommas } from '../../../texts/join';
import { withHeader } from '../../../parts/page-content';

/**
 * `/disputes` lists all disputes. `/disputes/<id>` shows one dispute, where the id is that of the dispute or of the
 * disputed line. A line is what a member can dispute: an item of its account, a booking or its part in a sale.
 */
export const dispute: Page = async (visit, id) => {
  const { t, format, linkTo, firm } = visit;
  if (id === undefined) return disputes(visit);
  const isLine = !id.startsWith('dispute_') && firm !== undefined;
  // The query requires an id for the firm, and uses it only if `isLine` is true. `lineActions` says whether the member
  // can dispute the line now, or why not.
  const { node, lineActions, proposals } = await visit.query(disputeDocument, { id, firm: firm?.id ?? '-', isLine });
  if (!node) return undefined;
  const latestDispute = findDispute(node, id, firm);
  const mayOpen = lineActions && maySend({ viewerActions: lineActions }, 'openDispute');
  const namedAmount = node.__typename === 'AccountItem' ? node.namedDebt.amount : null;
  const amount = mayOpen ? namedAmount : (latestDispute?.amount ?? namedAmount);
  return withHeader(
    {
      back: seesMoney(visit) ? [linkTo('money'), t('navigation.to.money')] : undefined,
      title: getTitle(visit, node),
      note: joinWithCommas(node.__typename === 'AccountItem' && billFor(visit, node), latestDispute?.enterprise?.name),
    },
    <>
      {latestDispute && <ProposalsToDecide all={proposalsAbout(latestDispute.id, proposals)} />}
      <Columns>
        <Stack>
          {amount && (
            <Card title={t('change.field.amount')}>
              <Figure value={amount} />
            </Card>
          )}
          {latestDispute && <Statements dispute={latestDispute} />}
        </Stack>
        <Stack>
          {latestDispute && <Steps dispute={latestDispute} />}
          {firm && mayOpen && <DisputeForm firm={firm} lineId={id} />}
          {!latestDispute && lineActions?.length === 0 && <Notice>{t('dispute.nothingToDispute')}</Notice>}
          {!latestDispute && lineActions?.map(({ refusal }) => refusal && <Notice>{format.refusal(refusal)}</Notice>)}
        </Stack>
      </Columns>
    </>,
  );
};

/** Returns the node if it is a dispute. If the node is a line, it returns the latest dispute about that line. */
function findDispute(node: DisputeOrLine, id: string, firm: Firm | undefined): Dispute | undefined {
  if (node.__typename === 'Dispute') return node;
  if (node.__typename === 'AccountItem') return node.lastDispute ?? undefined;
  return listDisputesOfAction(node)?.findLast(
    ({ subject, enterprise }) => subject?.id === id && (!firm || enterprise?.id === firm.id),
  );
}

/** Lists all disputes of the joint action that a booking or a sale belongs to, including those about other lines. */
function listDisputesOfAction(node: DisputeOrLine): readonly Dispute[] | undefined {
  if (node.__typename === 'Booking') return node.asset?.disputes;
  return node.__typename === 'JointSale' ? node.disputes : undefined;
}

function getTitle({ t, format }: MemberVisit, node: DisputeOrLine): string {
  switch (node.__typename) {
    case 'AccountItem':
      return t(`money.entryKinds.${node.kind}`);
    case 'Booking':
      return joinWithCommas(node.asset?.title, format.day(node.start));
    case 'JointSale':
      return node.title;
    case 'Dispute':
      return node.action?.title ?? t('dispute.title');
    default:
      return t('dispute.title');
  }
}
