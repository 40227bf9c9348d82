import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { PageHeader, type PageContent } from '../../frame';
import type { Money } from '../../texts/formatter';
import type { Firm, MemberVisit } from '../../visit';
import { billFor, daysOf, entryName, withJoinedSteps } from './entry-name';
import { cashierFields, PayTo } from './pay-to';
import { BigAmount } from '../amount';
import { joinWithCommas } from '../../texts/join-with-commas';

const document = graphql(
  `
    query MyMoney($firm: ID!) {
      association {
        ...CashierFields
      }
      myObligations {
        id
        party {
          id
        }
        dueAt
        standing
        dispute {
          id
        }
        open {
          amount
          currency
        }
        paymentReference
        invoiceNumber
        booking {
          start
          end
        }
        action {
          title
          ... on SharedAsset {
            timeZone
          }
        }
        book {
          id
        }
      }
      memberStatement(partyId: $firm, first: 100, byDate: true, latestFirst: true) {
        nodes {
          at
          datedAt
          kind
          item {
            id
            paidAt
            isPrepayment
            invoiceNumber
            booking {
              start
              end
            }
          }
          action {
            title
            ... on SharedAsset {
              timeZone
            }
          }
          amount {
            amount
            currency
          }
          balance {
            amount
            currency
          }
        }
      }
    }
  `,
  [cashierFields],
);

type Bill = NonNullable<ResultOf<typeof document>['myObligations']>[number];
type Entry = NonNullable<ResultOf<typeof document>['memberStatement']>['nodes'][number];

const yearMs = 365 * 86_400_000;

/**
 * A member's account: the open amount with its due date, and below it the entries of the last year, the latest first,
 * 100 at most.
 */
export async function account(visit: MemberVisit, firm: Firm): Promise<PageContent> {
  const { t, format } = visit;
  const { association, myObligations, memberStatement } = await visit.query(document, { firm: firm.id });
  // The API answers with the bills of all firms for which the person acts.
  const bills = myObligations?.filter(({ party }) => party?.id === firm.id) ?? [];
  // A bill with a book is from a consortium, which has a bank account of its own.
  const billsOfAssociation = bills.filter(({ book }) => !book);
  const entries = withJoinedSteps((memberStatement?.nodes ?? []).toReversed()).toReversed();
  const yearAgo = Date.parse(format.now) - yearMs;
  return {
    title: t('frame.tabs.money'),
    body: (
      <>
        <PageHeader title={t('frame.tabs.money')}>
          <p class="small">{firm.name}</p>
        </PageHeader>
        <div class="two">
          <section>
            {bills.length > 0 ? (
              <Bills visit={visit} firm={firm} bills={bills} />
            ) : (
              <NothingToPay visit={visit} balance={entries[0]?.balance} />
            )}
          </section>
          {billsOfAssociation.length > 0 && (
            <PayTo visit={visit} bills={billsOfAssociation} association={association} />
          )}
          <History
            visit={visit}
            firm={firm}
            entries={entries.filter(({ datedAt }) => Date.parse(datedAt) >= yearAgo)}
          />
        </div>
      </>
    ),
  };
}

interface PartProps {
  readonly visit: MemberVisit;
  readonly firm: Firm;
}

/** The bill that is due first, in large letters, and the later ones in a list. */
function Bills({ visit, firm, bills }: PartProps & { readonly bills: readonly Bill[] }) {
  const { t, format, linkAs } = visit;
  const [first, ...laterBills] = bills;
  const { id, dueAt, open, dispute, standing } = first!;
  const what = billFor(visit, first!);
  return (
    <>
      <h2>{dueAt ? t('money.bill.payBy', { day: format.lastDay(dueAt) }) : t('money.bill.title')}</h2>
      <BigAmount of={open} />
      {what && <p class="small">{what}</p>}
      <p>
        <a href={linkAs(firm.id, 'disputes', id)}>{dispute ? t('dispute.isOpen') : t('dispute.title')}</a>
      </p>
      {standing === 'OVERDUE' && <p class="alert">{t('money.bill.overdue')}</p>}
      <ul class="rows">
        {laterBills.map((bill) => (
          <li>
            <span>
              {bill.dueAt && t('money.dueBy', { day: format.lastDay(bill.dueAt) })}{' '}
              <small>{billFor(visit, bill)}</small>
            </span>
            <b>{format.exact(bill.open)}</b>
          </li>
        ))}
      </ul>
    </>
  );
}

interface NothingToPayProps {
  readonly visit: MemberVisit;
  /** The balance of the account now. Below zero, it is what the member still gets. */
  readonly balance: Money | undefined;
}

const NothingToPay = ({ visit: { t, format }, balance }: NothingToPayProps) => (
  <>
    <h2>{t('home.nothingToPay')}</h2>
    {balance?.amount.startsWith('-') && (
      <p>
        {t('money.myCredit')} <b>{format.exact({ ...balance, amount: balance.amount.slice(1) })}</b> {balance.currency}
      </p>
    )}
  </>
);

/** Entries, each with the balance after it. */
function History({ visit, firm, entries }: PartProps & { readonly entries: readonly Entry[] }) {
  const { t, format, linkTo, linkAs } = visit;
  return (
    <section>
      <h2>{t('money.history')}</h2>
      <p>
        <a href={linkTo('print', 'statement', firm.id)}>{t('print.statementTitle')}</a>
      </p>
      <ul class="rows">
        {entries.map(({ at, datedAt, kind, item, action, amount, balance }) => {
          const name = entryName(t, { kind, item });
          // The member can dispute every entry but a payment.
          const canBeDisputed = item && !item.paidAt;
          return (
            <li>
              <span>
                {canBeDisputed ? <a href={linkAs(firm.id, 'disputes', item.id)}>{name}</a> : name}
                <small>{joinWithCommas(daysOf(visit, { at, datedAt }), billFor(visit, { ...item, action }))}</small>
              </span>
              <b>{format.exact(amount)}</b>
              <small>{t('money.balanceAfter', { balance: format.exact(balance) })}</small>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
