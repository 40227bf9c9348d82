// The page of one batch. A batch is a set of lines that are approved together: a run of dues, or an opening list with
// the balances that a book begins with. Only a run has `dues`. The page shows the batch's approval and its lines, and
// has the forms that correct it or take it back.
import type { ResultOf } from 'gql.tada';
import { withQuery } from '../../../address/with-query';
import { graphql } from '../../../api/graphql';
import { Badge, Card, Form, Input, LinkButton, MenuForm, Notice, Stat, Stats, Table } from '../../../components';
import type { PageContent } from '../../../frame';
import { joinWithCommas } from '../../../texts/join';
import { useVisit, useMemberVisit, type MemberVisit } from '../../../visit';
import { proposalFields, ProposalsToDecide } from '../../../parts/approvals/decisions';
import { WithdrawOrReject } from '../../../parts/approvals/withdraw-or-reject';
import { loadBook, withBookOwnerShown, type Book } from '../book';
import { CorrectionLinks, mayChangeAccount } from '../correct/offer';
import { DueBadge } from '../items/item-words';
import { BatchBadge, batchFields, describePeriod } from './batch.query';
import { MendRun } from './mend-run';
import { withHeader } from '../../../parts/page-content';
import { subtract, isAboveZero } from '../../../parts/money/amounts';
import { warnOfBilledRecords } from './billed-before';
import { nameBankAccount } from '../till';

const document = graphql(
  `
    query Batch($id: ID!) {
      node(id: $id) {
        __typename
        ... on Batch {
          ...BatchFields
          reason
          proposal {
            ...ProposalFields
            mayWithdraw
            mayReject
            waitsFor {
              id
            }
          }
          book {
            id
          }
          proposedBy {
            name
          }
          decidedBy {
            name
          }
          evidence {
            path
          }
          lines {
            kind
            document
            isReversed
            bankAccount
            party {
              id
              name
            }
            amount {
              amount
              currency
            }
            item {
              id
              dueAt
              standing
              extendedDueAt
              overduePart {
                amount
                currency
              }
              dispute {
                id
              }
              open {
                amount
                currency
              }
            }
          }
        }
      }
    }
  `,
  [batchFields, proposalFields],
);
type Batch = Extract<ResultOf<typeof document>['node'], { __typename: 'Batch' }>;
type Line = Batch['lines'][number];

interface Props {
  readonly book: Book;
  readonly batch: Batch;
}

/**
 * Returns the page of the batch with this id.
 * @param leaverId a member that left before the period of the dues began. If it is given, the form that takes lines
 * back stands at the top, filled in for that member.
 */
export async function batchPage(visit: MemberVisit, id: string, leaverId?: string): Promise<PageContent | undefined> {
  const { t, format } = visit;
  const { node: batch } = await visit.query(document, { id });
  if (batch?.__typename !== 'Batch') return undefined;
  const book = await loadBook(visit, batch.book?.id);
  const props = { batch, book };
  const { dues, status, proposal, reason } = batch;
  const viewerDecides = proposal?.waitsFor.some((person) => person.id === visit.who.me?.person?.id) ?? false;
  const proposalsToDecide = proposal && viewerDecides ? [proposal] : [];
  const showsTotals = status === 'APPROVED' && (!dues || isAboveZero(batch.total));
  // Whoever decides on a new batch sees its lines in the proposal.
  const showsLines = status !== 'PROPOSED' || !viewerDecides;
  const page = withHeader(
    {
      back: dues ? book.backTo('dues') : [book.linkTo('opening'), t('opening.page')],
      title: dues?.title ?? t('opening.title'),
      note: joinWithCommas(
        dues ? describePeriod(visit, dues) : format.dayAndYear(batch.datedAt),
        ...describeDecisions(visit, props),
      ),
      badge: <BatchBadge of={batch} />,
      actions: <Actions {...props} />,
    },
    <>
      {!dues && !batch.book && status === 'PROPOSED' && (await warnOfBilledRecords(visit, batch.datedAt))}
      <ProposalsToDecide all={proposalsToDecide} />
      {proposal && !viewerDecides && (
        <Notice tone="wait">{t(status === 'PROPOSED' ? 'batch.waits' : 'batch.reversalWaits')}</Notice>
      )}
      {reason && !batch.isWithdrawn && (
        <Notice>{t(status === 'REJECTED' ? 'batch.rejectedBecause' : 'batch.reversedBecause', { reason })}</Notice>
      )}
      {book.mayRecord && !viewerDecides && <TakeBack {...props} leaverId={leaverId} />}
      {showsTotals && <Totals {...props} />}
      {showsLines && <Lines {...props} />}
      <MendRun {...props} />
    </>,
  );
  return withBookOwnerShown(book, page);
}

/** Says who entered the batch, and who approved or rejected it. */
function describeDecisions({ t, format }: MemberVisit, { batch }: Props): string[] {
  const { proposedBy, decidedBy, status, isWithdrawn } = batch;
  const enteredText = t('batch.enteredBy', { name: format.name(proposedBy) });
  if (!decidedBy || isWithdrawn) return [enteredText];
  const decidedText = t(status === 'REJECTED' ? 'batch.rejectedBy' : 'batch.approvedBy', {
    name: format.name(decidedBy),
  });
  return [enteredText, decidedText];
}

function Actions({ book, batch: { id, kind, dues, status, evidence } }: Props) {
  const { t, linkTo } = useMemberVisit();
  if (!dues) return evidence?.path ? <LinkButton href={evidence.path}>{t('common.viewPaper')}</LinkButton> : null;
  const mayRepeatRun = book.mayRecord && kind === 'DUES' && status !== 'PROPOSED';
  if (!mayRepeatRun) return null;
  const label = t(status === 'APPROVED' ? 'dues.chargeNew' : 'dues.chargeAgain');
  const invoicesLink = withQuery(linkTo('invoices', 'for', id), { book: book.consortium });
  return (
    <>
      {dues.isInvoiced && status !== 'REJECTED' && <LinkButton href={invoicesLink}>{t('invoices.title')}</LinkButton>}
      <LinkButton href={withQuery(book.linkTo('charge-dues'), { like: id })}>{label}</LinkButton>
    </>
  );
}

function Totals({ batch: { dues, total, open, lines } }: Props) {
  const { t, format } = useVisit();
  const hasDueDate = dues && lines.every(({ kind, isReversed }) => isReversed || kind !== 'PAYABLE');
  return (
    <Stats>
      <Stat label={t(dues ? 'dues.charged' : 'opening.toReserve')} value={total} />
      {dues && <Stat label={t('batch.settled')} value={subtract(total, open)} />}
      <Stat
        label={t('batch.stillOwed')}
        value={open}
        note={hasDueDate && `${t('dues.dueOn')} ${format.lastDay(dues.dueAt)}`}
      />
    </Stats>
  );
}

const isOpen = ({ item }: Line): boolean => isAboveZero(item?.open);

function Lines({ book, batch: { lines, status, dues, proposal } }: Props) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const offerCorrection = ({ item, party, isReversed }: Line) =>
    item && !isReversed && mayChangeAccount(visit, book, party) && <CorrectionLinks itemId={item.id} isBatchLine />;
  const showStatus = (line: Line) => {
    if (line.isReversed) return <Badge>{t('batch.status.REVERSED')}</Badge>;
    if (line.item && isOpen(line)) return <DueBadge of={line.item} />;
    return line.item?.dueAt && <Badge tone="good">{t('batch.settled')}</Badge>;
  };
  // A phone has no column for the type, so the note names it. In a run, only a joining fee needs that.
  const describeLine = ({ party, kind, document, bankAccount }: Line) => {
    if (bankAccount) return nameBankAccount(visit, book, bankAccount);
    const needsType = !dues || kind === 'JOINING_FEE';
    return joinWithCommas(party && needsType && t(`code.kind.${kind}`), document);
  };
  const isApproved = status === 'APPROVED';
  const mayCorrectLines = isApproved && book.mayRecord && !proposal;
  return (
    <Table
      name={dues?.title ?? t('opening.title')}
      rows={lines}
      hasSearch
      download="batch"
      {...(isApproved && {
        filters: { all: t('batch.all'), open: { label: t('money.columns.open'), keeps: isOpen } },
      })}
      columns={{
        name: {
          label: t('common.details'),
          value: ({ party, kind }) => (party ? format.name(party) : t(`code.kind.${kind}`)),
          note: describeLine,
          href: ({ item }) => item && linkTo('money', 'items', item.id),
        },
        kind: { label: t('common.type'), value: ({ kind }) => t(`code.kind.${kind}`), place: 'wide-only' },
        amount: { label: t('common.amount'), value: 'amount', place: 'key' },
        open: isApproved && {
          label: t('money.columns.open'),
          value: (line) => (line.item && isOpen(line) ? line.item.open : null),
          place: 'brief',
        },
        status: isApproved && { label: t('common.status'), cell: showStatus, place: 'brief' },
      }}
      menu={mayCorrectLines && offerCorrection}
    />
  );
}

/** The form that withdraws a waiting proposal, or that reverses an approved batch for all parties or for one. */
function TakeBack({
  batch: { id, status, proposal, lines },
  leaverId,
}: Props & { readonly leaverId: string | undefined }) {
  const { t, format } = useVisit();
  if (proposal)
    return (
      <WithdrawOrReject
        proposal={proposal}
        title={t(status === 'PROPOSED' ? 'decision.withdrawRequest' : 'decision.withdrawCorrection')}
      />
    );
  if (status !== 'APPROVED') return null;
  const parties = lines
    .flatMap(({ party, isReversed }) => (party && !isReversed ? party : []))
    .toSorted((a, b) => format.name(a).localeCompare(format.name(b)));
  const form = {
    mutation: 'reverseBatch',
    values: { batchId: id },
    submit: t('mend.withdraw'),
    done: t('batch.takenBack'),
  } as const;
  const title = t('batch.withdrawEntries');
  const fields = (
    <>
      {' '}
      <p>{t('batch.takeBackHelp')}</p>
      <Input name="partyId" label={t('batch.whose')} options={parties} blank={t('batch.everything')} value={leaverId} />
      <Input name="reason" value={leaverId && t('batch.leftBefore')} />
    </>
  );
  return leaverId ? (
    <Card title={title}>
      <Form {...form} look="danger">
        {fields}
      </Form>
    </Card>
  ) : (
    <MenuForm {...form} title={title} isDangerous>
      {fields}
    </MenuForm>
  );
}
