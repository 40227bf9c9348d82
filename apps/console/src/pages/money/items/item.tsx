// The page of one item of a book: a bill, a payment or a correction. It shows the item's details and the forms for it.
// An item with the status `ENTERED` waits for a second person's approval, and a `POSTED` item is approved.
import { idsOf } from '@jointly/kernel';
import { withQuery } from '../../../address/with-query';
import { graphql, type ResultField } from '../../../api/graphql';
import { Badge, Card, Facts, LinkButton, Notice } from '../../../components';
import type { PageContent } from '../../../frame';
import { joinWithCommas } from '../../../texts/join';
import { isViewer, useMemberVisit, type MemberVisit } from '../../../visit';
import { loadBook, withBookOwnerShown, type Book } from '../book';
import { loadNoticeCheck } from './check-notice';
import { differenceFields, factsOfDifference } from './difference';
import { openFormByParameter } from '../../../parts/corrections/former-address';
import { describeDays } from '../../../parts/money/entry-name';
import { OfferedForms } from './offered-forms';
import type { ItemProps } from './item-forms';
import { DueBadge, findFlaw, hasReceipt, getItemWords, nameBanksOfItem } from './item-words';
import { EvidenceForm } from './evidence-form';
import { itemFields } from './items.query';
import { noticeFields } from '../account/notice.query';
import { isAboveZero } from '../../../parts/money/amounts';
import { debtFields, OtherParts } from './debt';
import { loadReversalReasons } from './reversal-reasons';
import { withCostNotes } from './unnamed-costs';
import { waitingFor, loadWaiting, withPaidBills } from './waiting';
import { withHeader } from '../../../parts/page-content';
import { nameTill, toTill } from '../till';
import { getReference } from '../../../parts/money/reference';
import { WaitingEntries } from '../../../parts/money/waiting-entries';
import { ReferenceToPayWith } from '../../../parts/money/pay-to';

const document = graphql(
  `
    query Item($id: ID!) {
      node(id: $id) {
        __typename
        ... on AccountItem {
          ...ItemFields
          ownBatch: batch {
            kind
          }
          batchLine {
            party {
              id
            }
          }
          namedDebt {
            ...DebtFields
          }
          debt {
            ...DebtFields
          }
          originalAmount {
            amount
            currency
          }
          paymentReference
          memberInvoice {
            id
            kind
          }
          waitsForMember
          aboveLimit {
            amount
            currency
          }
          countedAt
          isReturned
          fromAccount
          toAccount
          notice: paymentNotice {
            ...NoticeFields
          }
          evidence {
            sha256
          }
          addedEvidence {
            sha256
          }
          foreignAmount {
            amount
            currency
          }
          foreignOpen {
            amount
            currency
          }
          difference {
            ...DifferenceFields
          }
          book {
            id
          }
          enteredBy {
            id
            name
          }
          decidedBy {
            name
          }
        }
      }
    }
  `,
  [itemFields, debtFields, differenceFields, noticeFields],
);

/**
 * - `debt` is the whole debt that the item belongs to, with later increases. `namedDebt` is the part of it that a
 *   write-off of this item covers.
 * - `notice` is the member's report that it has paid this bill.
 * - `countedAt` is set for a payment that was entered late and without a receipt. For the member's reliability, the
 *   payment counts from that later day.
 */
type ItemDetails = Extract<ResultField<typeof document, 'node'>, { __typename: 'AccountItem' }>;

const isReduced = ({ amount, originalAmount }: ItemDetails): boolean => amount.amount !== originalAmount.amount;

/** A correction shows the paper of the entry that it replaces, and may still count from a later day. */
const lacksReceipt = (item: ItemDetails): boolean => hasReceipt(item) && (!item.evidence || Boolean(item.countedAt));

export async function itemPage(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t } = visit;
  const { node } = await visit.query(document, { id });
  if (node?.__typename !== 'AccountItem') return undefined;
  const book = await loadBook(visit, node.book?.id);
  // In the association's book, a cost or a grant without a party gets a note that says what it is. `item` is the node
  // with that note.
  const itemsWithNotes = book.consortium ? [] : await withCostNotes(visit, [node]);
  const item = itemsWithNotes[0] ?? node;
  const waitingEntries = waitingFor(
    item,
    await withPaidBills(visit, await loadWaiting(visit, book.id, item.party?.id ?? book.id)),
    idsOf(node.debt.bills),
  );
  const reversalReasons = isReduced(node) ? await loadReversalReasons(visit, book.id, item) : [];
  const { name, kind, details } = getItemWords(visit, book, item);
  // A flaw is the reason why the item does not count, for example because it was rejected or reversed.
  const flaw = findFlaw(item);
  const isOpen = isAboveZero(item.open);
  const back = isOpen ? book.backTo(item.inFavourOf === 'PARTY' ? 'payables' : 'receivables') : book.back;
  const hasWaitingCorrection = item.correction?.status === 'ENTERED';
  const isChangeable = book.mayRecord && !flaw;
  if (isChangeable) openFormByParameter(visit, 'reverse', 'reverseItem');
  const [addressOfList] = back;
  const props = { book, item, then: addressOfList };
  const page = withHeader(
    {
      back,
      title: name,
      note: joinWithCommas(name !== kind && kind, details),
      badge: flaw ? <Badge tone={flaw.tone}>{t(flaw.key)}</Badge> : isOpen && <DueBadge of={item} />,
      actions: (
        <RelatedLinks
          {...props}
          hasInvoice={Boolean(node.memberInvoice)}
          isOfOpeningList={node.ownBatch?.kind === 'OPENING_LIST'}
        />
      ),
      isNarrow: true,
    },
    <>
      <WaitingEntries of={waitingEntries} />
      {node.waitsForMember && <Notice tone="wait">{t('money.item.memberApproves')}</Notice>}
      {item.status === 'ENTERED' && isViewer(visit.who, node.enteredBy) && (
        <Notice tone="wait">
          <a href={visit.linkTo('tasks', 'others')}>{t('money.item.whoApproves')}</a>{' '}
          <a href={visit.linkTo('tasks')}>{t('money.item.withdrawInTasks')}</a>
        </Notice>
      )}
      {hasWaitingCorrection && <Notice tone="wait">{t('money.correct.waits')}</Notice>}
      {showFacts(visit, book, node, reversalReasons)}
      <OtherParts debt={node.debt} namedDebt={node.namedDebt} itemId={id} />
      {isOpen && node.notice?.status === 'OPEN' && (await loadNoticeCheck(visit, { ...props, notice: node.notice }))}
      {isChangeable && lacksReceipt(node) && (
        <EvidenceForm {...props} isWaiting={node.addedEvidence !== null} isLate={Boolean(node.countedAt)} />
      )}
      {isChangeable && !hasWaitingCorrection && (
        <OfferedForms
          {...props}
          debt={node.debt}
          namedDebt={node.namedDebt}
          waiting={waitingEntries}
          foreignOpen={node.foreignOpen}
          line={node.batchLine}
        />
      )}
    </>,
  );
  return withBookOwnerShown(book, page);
}

/** Shows the details of the item. `Facts` leaves out the lines that have no value. */
function showFacts(visit: MemberVisit, book: Book, item: ItemDetails, reversalReasons: readonly string[]) {
  const { t, format } = visit;
  const isOpen = isAboveZero(item.open);
  const namePerson = (person: ItemDetails['decidedBy']) => person && format.name(person);
  const nameAccount = (account: string | null) => {
    const code = account && toTill(account);
    return code && (nameTill(visit, book, code) ?? t.optional(`money.transfer.${code}`));
  };
  const decisionLabel = t(item.status === 'REJECTED' ? 'common.rejectedBy' : 'common.approvedBy');
  return (
    <Card>
      <Facts
        of={[
          [t('common.date'), describeDays(visit, { ...item, at: item.recordedAt })],
          [t('money.evidence.countedAt'), item.countedAt && format.day(item.countedAt)],
          [t('money.transfer.account'), !item.fromAccount && nameBanksOfItem(visit, book, item)],
          [t('money.transfer.from'), nameAccount(item.fromAccount)],
          [t('money.transfer.to'), nameAccount(item.toAccount)],
          [
            t('money.reference'),
            getReference(item) ??
              (isOpen && item.paymentReference && <ReferenceToPayWith reference={item.paymentReference} />),
          ],
          [t('money.reason'), item.reason !== item.reference && item.reason],
          [t('change.field.isReturned'), item.isReturned && t('code.isReturned.true')],
          [t('money.item.enteredBy'), namePerson(item.enteredBy)],
          [decisionLabel, !item.isWithdrawn && namePerson(item.decidedBy)],
          [t('money.item.originalAmount'), isReduced(item) && item.originalAmount],
          [t('money.item.reversalReason'), reversalReasons.length > 0 && joinWithCommas(...reversalReasons)],
          [t('common.amount'), item.amount],
          [t('benefits.writtenOff'), isAboveZero(item.debt.writtenOff) && item.debt.writtenOff],
          [t('change.field.aboveLimit'), item.aboveLimit],
          ...factsOfDifference(visit, item),
        ]}
        total={[t('money.columns.open'), isOpen && item.open]}
      />
    </Card>
  );
}

const actionsWithInvoices: readonly string[] = ['BulkPurchase', 'OrderRound'];

type RelatedLinksProps = ItemProps & Readonly<Record<'hasInvoice' | 'isOfOpeningList', boolean>>;

/** Links to the papers and pages that belong to the item. */
function RelatedLinks({ book, item, hasInvoice, isOfOpeningList }: RelatedLinksProps) {
  const { t, linkTo } = useMemberVisit();
  const { id, party, action, kind, dispute } = item;
  const isOfPurchase =
    kind === 'CHARGE' && !item.isPrepayment && action && actionsWithInvoices.includes(action.__typename);
  const invoiced = isOfPurchase || hasInvoice ? (action ?? item.batch) : null;
  // A write-off has the batch of its bill, but not its title.
  const batchName = item.purpose ?? (isOfOpeningList && t('opening.title'));
  return (
    <>
      {hasReceipt(item) && <LinkButton href={linkTo('print', 'receipt', id)}>{t('print.receiptTitle')}</LinkButton>}
      {party && <LinkButton href={book.linkToStatement(party.id)}>{t('print.statementTitle')}</LinkButton>}
      {invoiced && (
        <LinkButton
          href={withQuery(linkTo('invoices', 'for', invoiced.id), { member: party?.id, book: book.consortium })}
        >
          {t('invoices.title')}
        </LinkButton>
      )}
      {item.batch && batchName && <LinkButton href={linkTo('money', 'batches', item.batch.id)}>{batchName}</LinkButton>}
      {dispute && <LinkButton href={linkTo('disputes', id)}>{t('money.viewDispute')}</LinkButton>}
    </>
  );
}
