// One bill, payment or correction, with what can be done about it.
import { graphql } from '../../../api/graphql';
import { Badge, Card, Facts, LinkButton, Notice } from '../../../components';
import type { PageContent } from '../../../frame';
import type { Money } from '../../../texts/formatter';
import { joinWithCommas } from '../../../texts/join';
import { isViewer, useMemberVisit, type MemberVisit } from '../../../visit';
import { loadBook, namingOwner, withQuery } from '../book';
import { CorrectButton, mayChangeAccount, mayCorrect } from '../correct/offer';
import { CheckNotice } from './check-notice';
import { differenceFields, factsOfDifference } from './difference';
import { describeDays } from '../../../parts/money/entry-name';
import { CurrencyOfPayment, ForeignPayForm } from './foreign-payment';
import { PayForm, ReverseForm, WithdrawLineForm, WriteOffForm, type ItemProps } from './item-forms';
import { DueBadge, findFlaw, hasReceipt, isCredit, getItemWords } from './item-words';
import { EvidenceForm } from './evidence-form';
import { itemFields } from './items.query';
import { noticeFields } from '../account/notice.query';
import { less, isAboveZero } from '../../../parts/money/amounts';
import { noteOtherParts } from './other-parts';
import { withCostNotes } from './unnamed-costs';
import { waitingFor, loadWaiting, type Waiting } from './waiting';
import { withHeader } from '../../../parts/page-content';

const document = graphql(
  `
    query Item($id: ID!) {
      node(id: $id) {
        __typename
        ... on AccountItem {
          ...ItemFields
          batchLine {
            party {
              id
            }
          }
          paymentReference
          waitsForMember
          aboveLimit {
            amount
            currency
          }
          countedAt
          fromAccount
          toAccount
          notice: paymentNotice {
            ...NoticeFields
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
  [itemFields, differenceFields, noticeFields],
);

export async function itemPage(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, format } = visit;
  const { node } = await visit.query(document, { id });
  if (node?.__typename !== 'AccountItem') return undefined;
  const book = await loadBook(visit, node.book?.id);
  const [item = node] = book.consortium ? [] : await withCostNotes(visit, [node]);
  const waiting = waitingFor(item, await loadWaiting(visit, book.id, item.party?.id ?? book.id));
  const { name, kind, details } = getItemWords(visit, book, item);
  const flaw = findFlaw(item);
  const isOpen = isAboveZero(item.open);
  const back = isOpen ? book.backTo(item.inFavourOf === 'PARTY' ? 'payables' : 'receivables') : book.back;
  const personOf = (person: typeof node.decidedBy) => person && format.name(person);
  const nameOf = (account: string | null) =>
    account &&
    (t.optional(`money.till.${account.toUpperCase()}`) ?? t.optional(`money.transfer.${account.toUpperCase()}`));
  const isCorrected = item.correction?.status === 'ENTERED';
  const props = { book, item, then: back[0] };
  const page = withHeader(
    {
      back,
      title: name,
      note: joinWithCommas(name !== kind && kind, details),
      badge: flaw ? <Badge tone={flaw.tone}>{t(flaw.key)}</Badge> : isOpen && <DueBadge of={item} />,
      actions: <Papers {...props} />,
      isNarrow: true,
    },
    <>
      {waiting.map((entry) => (
        <Notice tone="wait">
          {t('money.item.waiting', { kind: t(`money.entryKinds.${entry.kind}`), amount: format.money(entry.amount) })}
        </Notice>
      ))}
      {node.waitsForMember && <Notice tone="wait">{t('money.item.memberApproves')}</Notice>}
      {item.status === 'ENTERED' && isViewer(visit.who, node.enteredBy) && (
        <Notice tone="wait">
          <a href={visit.linkTo('tasks', 'others')}>{t('money.item.whoApproves')}</a>{' '}
          <a href={visit.linkTo('tasks')}>{t('money.item.withdrawInTasks')}</a>
        </Notice>
      )}
      {isCorrected && <Notice tone="wait">{t('money.correct.waits')}</Notice>}
      <Card>
        <Facts
          of={[
            [t('common.date'), describeDays(visit, { ...item, at: item.recordedAt })],
            [t('money.evidence.countedAt'), node.countedAt && format.day(node.countedAt)],
            [t('money.transfer.from'), nameOf(node.fromAccount)],
            [t('money.transfer.to'), nameOf(node.toAccount)],
            [t('money.reference'), item.reference ?? (isOpen && node.paymentReference)],
            [t('money.reason'), item.reason !== item.reference && item.reason],
            [t('money.item.enteredBy'), personOf(node.enteredBy)],
            [
              t(item.status === 'REJECTED' ? 'common.rejectedBy' : 'common.approvedBy'),
              !item.isWithdrawn && personOf(node.decidedBy),
            ],
            [t('common.amount'), item.amount],
            [t('change.field.aboveLimit'), node.aboveLimit],
            ...factsOfDifference(visit, node),
          ]}
          total={[t('money.columns.open'), isOpen && item.open]}
        />
      </Card>
      {item.kind === 'CHARGE' && (await noteOtherParts(visit, id, (partId) => visit.linkTo('money', 'items', partId)))}
      {isOpen && node.notice?.status === 'OPEN' && <CheckNotice {...props} notice={node.notice} />}
      {book.mayRecord && !flaw && node.countedAt && item.status === 'POSTED' && (
        <EvidenceForm {...props} isWaiting={node.addedEvidence !== null} />
      )}
      {book.mayRecord && !flaw && !isCorrected && (
        <Forms {...props} waiting={waiting} foreignOpen={node.foreignOpen} line={node.batchLine} />
      )}
    </>,
  );
  return namingOwner(book, page);
}

const invoiced: readonly string[] = ['BulkPurchase', 'OrderRound'];

function Papers({ book, item }: ItemProps) {
  const { t, linkTo } = useMemberVisit();
  const { id, party, action, kind, dispute } = item;
  const hasInvoice = kind === 'CHARGE' && !item.isPrepayment && action && invoiced.includes(action.__typename);
  return (
    <>
      {hasReceipt(item) && <LinkButton href={linkTo('print', 'receipt', id)}>{t('print.receiptTitle')}</LinkButton>}
      {party && <LinkButton href={book.linkToStatement(party.id)}>{t('print.statementTitle')}</LinkButton>}
      {hasInvoice && (
        <LinkButton
          href={withQuery(linkTo('invoices', 'for', action.id), { member: party?.id, book: book.consortium })}
        >
          {t('invoices.title')}
        </LinkButton>
      )}
      {item.batch && (
        <LinkButton href={linkTo('money', 'batches', item.batch.id)}>{item.purpose ?? t('opening.title')}</LinkButton>
      )}
      {dispute && <LinkButton href={linkTo('disputes', id)}>{t('money.viewDispute')}</LinkButton>}
    </>
  );
}

interface FormsProps extends ItemProps {
  /** The line of dues or of an opening list that it is. */
  readonly line: { readonly party: { readonly id: string } | null } | null;
  readonly waiting: readonly Waiting[];
  /** What is open of a bill in another currency, in that currency. */
  readonly foreignOpen: Money | null;
}

/** Nothing is offered twice: a payment only for what no waiting entry covers, and a correction only if none waits. */
function Forms({ waiting, foreignOpen, line, ...props }: FormsProps) {
  const visit = useMemberVisit();
  const { book, item } = props;
  // A waiting payment in another currency is taken to cover all that is open.
  const uncovered = waiting.reduce(
    (open, { amount, foreignAmount }) => less(open, foreignAmount ? open : amount.amount),
    item.open.amount,
  );
  const isReserved = item.isReserved && isCredit(item);
  // Payments, write-offs, reversals and transfers can be reversed here, with three exceptions. A payment's difference
  // (`_diff`) is reversed with the payment. A batch's entry without a party is changed only with its batch. A joint
  // action's transfer is corrected in that action.
  const canBeReversed =
    Boolean(item.paidAt ?? (!item.batch && !item.id.endsWith('_diff') && item.categoryAccount)) ||
    (['WRITE_OFF', 'REVERSAL'].includes(item.kind) && !item.id.endsWith('_diff') && !(item.batch && !item.party)) ||
    (item.kind === 'TRANSFER' && !item.action);
  const mayBeForeign = item.kind === 'INVOICE' && Number(uncovered) > 0;
  const isForeign =
    mayBeForeign && (visit.address.searchParams.get('paid') ?? (foreignOpen && 'foreign')) === 'foreign';
  const canBeWrittenOff = Number(uncovered) > 0 && !isReserved && !item.undoes;
  return (
    <>
      {Number(uncovered) > 0 &&
        (isReserved ? (
          <Notice>{visit.t('money.reservedFor', { action: item.action?.title ?? '' })}</Notice>
        ) : (
          !isForeign && <PayForm {...props} amount={uncovered} />
        ))}
      {isForeign && <ForeignPayForm {...props} open={foreignOpen} />}
      {mayBeForeign && <CurrencyOfPayment {...props} isForeign={isForeign} />}
      {waiting.length === 0 &&
        mayChangeAccount(visit, book, item.party) &&
        (canBeWrittenOff || canBeReversed || line) && (
          <Card>
            {(canBeReversed || line) && mayCorrect(visit, book, item) && <CorrectButton itemId={item.id} />}
            {canBeWrittenOff && <WriteOffForm {...props} />}
            {line && <WithdrawLineForm {...props} partyId={line.party?.id} />}
            {canBeReversed && <ReverseForm {...props} />}
          </Card>
        )}
    </>
  );
}
