import type { ResultOf } from 'gql.tada';
import { groupBy } from '@jointly/kernel';
import { allOf } from '../../api/all';
import { graphql } from '../../api/graphql';
import { PageHeader, type PageContent } from '../../frame';
import { joinWithCommas } from '../../texts/join-with-commas';
import type { MemberVisit } from '../../visit';
import { membersByName } from '../parties/members-by-name';
import { billFor } from './entry-name';
import { Differences, recordedMoneyFields } from './difference';
import { PaidAhead, paidAhead, refundFields } from './paid-ahead';
import { Lend, Pay } from './pay';
import { PaymentAccount, proposedAccountFields } from './payment-account';
import { refusedChanges } from './refused-changes';
import { withCostNotes } from './unnamed-costs';
import { waitingFields, waitingPayments } from './waiting-payments';

const openDocument = graphql(`
  query OpenInBooks($after: String, $book: ID!) {
    accountItems(first: 100, open: true, book: $book, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        kind
        party {
          __typename
          id
          name
        }
        action {
          __typename
          id
          title
          ... on SharedAsset {
            timeZone
          }
        }
        inFavourOf
        standing
        isReserved
        invoiceNumber
        booking {
          start
          end
        }
        dueAt
        open {
          amount
          currency
        }
      }
    }
  }
`);

const document = graphql(
  `
    query Books($book: ID!, $ownBook: ID, $isAssociation: Boolean!) {
      me @include(if: $isAssociation) {
        ...RefundFields
      }
      association {
        ...ProposedAccountFields
      }
      waiting: accountItems(first: 100, status: ENTERED, book: $book) {
        ...WaitingPayments
      }
      proposals {
        kind
      }
      trialBalance(book: $ownBook) {
        ...RecordedMoney
      }
    }
  `,
  [proposedAccountFields, recordedMoneyFields, refundFields, waitingFields],
);

type Item = NonNullable<ResultOf<typeof openDocument>['accountItems']>['nodes'][number] & {
  /** Only for a cost that was recorded without a supplier. */
  readonly note?: string;
};

/**
 * The money of the association, or of a consortium, for people who keep its accounts: what will come in, and what has
 * to be paid. Overdue amounts come first, and the oldest of them at the top. Those of one day are in the order of names.
 */
export async function books(visit: MemberVisit, consortium?: string): Promise<PageContent | undefined> {
  const { t } = visit;
  const book = consortium ?? 'association';
  const [openItems, data, members, refused] = await Promise.all([
    allOf(async (after) => (await visit.query(openDocument, { after, book })).accountItems),
    visit.query(document, { book, ownBook: consortium ?? null, isAssociation: consortium === undefined }),
    consortium === undefined ? [] : membersByName(visit),
    refusedChanges(visit, book),
  ]);
  // In a consortium's book, an item without a party can also be owed to the association.
  const items = sorted(visit, consortium === undefined ? await withCostNotes(visit, openItems) : openItems);
  const toReceive = items.filter(({ inFavourOf }) => inFavourOf === 'ASSOCIATION');
  // Most of them name the item that they settle or take back. The others are known by their party and amount.
  const waiting = await waitingPayments(visit, book, data.waiting);
  const isPaymentWaiting = ({ id, party, open }: Item): boolean =>
    waiting.some(
      ({ undoes, settles, ...payment }) =>
        (undoes ?? settles)?.id === id ||
        (!settles && payment.party?.id === party?.id && payment.amount.amount === open.amount),
    );
  const inPartiesFavour = items.filter(({ inFavourOf }) => inFavourOf === 'PARTY');
  const reserved = inPartiesFavour.filter(({ isReserved }) => isReserved);
  const payable = inPartiesFavour.filter(({ isReserved }) => !isReserved);
  const notPaid = payable.filter((item) => !isPaymentWaiting(item));
  const ahead = data.me ? paidAhead(notPaid, data.me) : [];
  const toPay = payable.filter((item) => !ahead.includes(item));
  const toConfirmCount = data.proposals?.filter(({ kind }) => kind === 'PAYMENT').length ?? 0;
  return {
    title: t('frame.tabs.money'),
    body: (
      <>
        <PageHeader title={t('frame.tabs.money')} />
        <Links visit={visit} isAssociation={consortium === undefined} toConfirmCount={toConfirmCount} />
        <div class="two">
          <section>
            <h2>{toReceive.length > 0 ? t('money.receivables') : t('money.noReceivables')}</h2>
            {consortium === undefined ? (
              <ItemRows visit={visit} items={toReceive} isPaymentWaiting={isPaymentWaiting} />
            ) : (
              <LoansToReceive visit={visit} items={toReceive} consortium={consortium} />
            )}
          </section>
          <div>
            <ToPay visit={visit} items={toPay} isPaymentWaiting={isPaymentWaiting} consortium={consortium} />
            <PaidAhead items={ahead} reserved={reserved} />
          </div>
        </div>
        {consortium === undefined ? (
          <PaymentAccount visit={visit} proposed={data.association?.proposedPaymentAccount} />
        ) : (
          <Lend book={consortium} members={members} />
        )}
        <Differences book={consortium} recorded={data.trialBalance ?? []} waiting={waiting} refused={refused} />
      </>
    ),
    table: tableOf(visit, items),
  };
}

/** Overdue items first, then by the day on which they are due, and by name. Items without such a day come last. */
function sorted({ format }: MemberVisit, items: readonly Item[]): Item[] {
  const urgency = ({ standing, dueAt }: Item) =>
    `${standing === 'OVERDUE' ? 0 : 1} ${dueAt ? format.field(dueAt) : '~'}`;
  const compare = (one: string, other: string) => (one === other ? 0 : one < other ? -1 : 1);
  return items.toSorted(
    (one, other) =>
      compare(urgency(one), urgency(other)) ||
      (one.party?.name ?? '').localeCompare(other.party?.name ?? '', format.language, { numeric: true }),
  );
}

interface LinksProps {
  readonly visit: MemberVisit;
  readonly isAssociation: boolean;
  /** How many payments wait for the viewer's confirmation. */
  readonly toConfirmCount: number;
}

/** The links to the other pages about money. */
const Links = ({ visit: { t, linkTo }, isAssociation, toConfirmCount }: LinksProps) => (
  <section class="line">
    {isAssociation && (
      <>
        <a class="button do" href={linkTo('money', 'bank')}>
          {t('money.bank.title')}
        </a>
        <a class="button" href={linkTo('money', 'cash')}>
          {t('money.cash.title')}
        </a>
      </>
    )}
    {toConfirmCount > 0 && (
      <a class="button" href={linkTo('money', 'confirm')}>
        {t('home.tasks.confirmPayments', { count: toConfirmCount })}
      </a>
    )}
    <a class="button" href={linkTo('disputes')}>
      {t('dispute.list.title')}
    </a>
    {isAssociation && (
      <a class="button" href={linkTo('people', 'suppliers')}>
        {t('people.suppliers.title')}
      </a>
    )}
  </section>
);

interface ItemsProps {
  readonly visit: MemberVisit;
  readonly items: readonly Item[];
}

/** What it is for, and when it is due or that its payment waits. Without a party, its joint action is its name. */
const detailsOf = (visit: MemberVisit, item: Item, isWaiting = false): string =>
  joinWithCommas(
    billFor(visit, item.party ? item : { ...item, action: null }),
    item.note,
    isWaiting ? visit.t('common.awaitingApproval') : dueText(visit, item),
  );

const dueText = ({ t, format }: MemberVisit, { dueAt, standing }: Item) =>
  dueAt && t(standing === 'OVERDUE' ? 'money.overdueSince' : 'money.dueBy', { day: format.lastDay(dueAt) });

interface ItemRowsProps extends ItemsProps {
  readonly isPaymentWaiting: (item: Item) => boolean;
}

/** A list of amounts, each with its party and its due date. */
const ItemRows = ({ visit, items, isPaymentWaiting }: ItemRowsProps) => (
  <ul class="rows">
    {items.map((item) => (
      <li>
        {item.note ? (
          <span>{item.action?.title}</span>
        ) : (
          <a href={visit.linkTo('print', 'statement', item.party?.id ?? '')}>
            {item.party?.name ?? visit.t('common.erasedName')}
          </a>
        )}
        <b>{visit.format.exact(item.open)}</b>
        <small>{detailsOf(visit, item, isPaymentWaiting(item))}</small>
      </li>
    ))}
  </ul>
);

/**
 * What members owe a consortium, mostly monthly parts of loans. Of each loan, only the part that is due next is shown,
 * with the number of parts that are left, since a consortium may have lent to hundreds of members.
 */
const LoansToReceive = ({ visit, items, consortium }: ItemsProps & { readonly consortium: string }) => (
  <>
    {nextParts(items).map(({ item, partCount }) => (
      <Pay item={item} book={consortium}>
        {joinWithCommas(dueText(visit, item), partCount > 1 && `${visit.t('money.instalments')}: ${partCount}`)}
      </Pay>
    ))}
  </>
);

/** Of each loan, the first of its items. The ids of a loan's parts differ only in the number at their end. */
function nextParts(items: readonly Item[]) {
  const loans = groupBy(items, ({ id }) => id.replace(/_\d+$/, ''));
  return [...loans.values()].map((parts) => ({ item: parts[0]!, partCount: parts.length }));
}

/** What has to be paid, each with a form for the payment. Payments that wait for a second person come first. */
const ToPay = ({
  visit,
  items,
  isPaymentWaiting,
  consortium,
}: ItemRowsProps & { readonly consortium: string | undefined }) => (
  <section>
    <h2>{items.length > 0 ? visit.t('money.payables') : visit.t('money.noPayables')}</h2>
    <ItemRows visit={visit} items={items.filter(isPaymentWaiting)} isPaymentWaiting={isPaymentWaiting} />
    {items
      .filter((item) => !isPaymentWaiting(item))
      .map((item) => (
        <Pay item={item} book={consortium}>
          {item.kind === 'PAYMENT_IN' ? visit.t('money.refund') : detailsOf(visit, item)}
        </Pay>
      ))}
  </section>
);

/** The same list for a spreadsheet. */
const tableOf = ({ t, format }: MemberVisit, items: readonly Item[]): PageContent['table'] => ({
  name: t('frame.tabs.money'),
  head: [t('purchase.fields.member'), t('money.receivables'), t('money.payables'), t('money.dueOn')],
  rows: items.map(({ party, action, note, open, inFavourOf, dueAt }) => {
    const amount = Number(open.amount);
    const [toReceive, toPay] = inFavourOf === 'ASSOCIATION' ? [amount, null] : [null, amount];
    // The due date is the first moment after the last day to pay.
    const lastDay = dueAt && format.field(new Date(Date.parse(dueAt) - 1).toISOString());
    return [note ? joinWithCommas(action?.title, note) : party?.name, toReceive, toPay, lastDay];
  }),
});
