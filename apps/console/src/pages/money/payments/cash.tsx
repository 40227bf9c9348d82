// The page that records a member's payment. The payment settles the member's bill that is due first.
import type { JSX } from 'preact';
import { withQuery } from '../../../address/with-query';
import { graphql } from '../../../api/graphql';
import { Card, Field, Form, Input, LinkButton } from '../../../components';
import { joinWithCommas } from '../../../texts/join';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { withHeader } from '../../../parts/page-content';
import { owedAfterWaiting } from './owed';
import { PaymentFields } from './pay';
import { loadWaiting } from '../items/waiting';
import { isAboveZero } from '../../../parts/money/amounts';

const document = graphql(`
  query Payers($search: String, $membership: Membership!) {
    enterprises(first: 100, membership: $membership, orderBy: NAME, search: $search, searchesNumbers: true) {
      pageInfo {
        hasNextPage
      }
      nodes {
        id
        name
        owed {
          overdue {
            amount
          }
          open {
            amount
          }
        }
      }
    }
  }
`);

/**
 * Loads the enterprises that can be chosen as the payer, each with what it owes once the waiting entries are approved.
 * Former members can still have debts, and so can enterprises that used a machine without being members.
 */
async function loadPayers(visit: MemberVisit, search: string | null) {
  const load = async (membership: 'MEMBER' | 'FORMER' | 'NONE') =>
    (await visit.query(document, { search, membership })).enterprises;
  const [waitingEntries, members, formerMembers, nonMembers] = await Promise.all([
    loadWaiting(visit, 'association'),
    load('MEMBER'),
    load('FORMER'),
    load('NONE'),
  ]);
  // All present members are offered. The others are offered only if they owe something.
  const others = [formerMembers, nonMembers].flatMap((list) => list?.nodes ?? []);
  const payers = [...(members?.nodes ?? []), ...others.filter(({ owed }) => isAboveZero(owed?.open))];
  return {
    hasMore: [members, formerMembers, nonMembers].some((list) => list?.pageInfo.hasNextPage),
    hasOverdueBills: payers.some(({ owed }) => isAboveZero(owed?.overdue)),
    payers: payers.map(({ id, name, owed }) => ({
      id,
      name: visit.format.name(name),
      owes: owedAfterWaiting(id, owed?.open.amount ?? '0', waitingEntries),
    })),
  };
}

export async function cash(visit: MemberVisit, book: Book) {
  const { t, format, address } = visit;
  const { currency } = book;
  const search = address.searchParams.get('q')?.trim() || null;
  const { payers, hasMore, hasOverdueBills } = await loadPayers(visit, search);
  const options = payers.map(({ id, name, owes: amount }) => ({
    id,
    name: joinWithCommas(
      name,
      Number(amount) > 0 && t('money.cash.owes', { amount: format.exact({ amount, currency }) }),
    ),
  }));
  const linksForOtherPayments = t.rich<JSX.Element>('money.cash.elsewhere', {
    bank: (words) => <a href={book.linkTo('bank')}>{words}</a>,
    pay: (words) => <a href={book.linkTo('pay')}>{words}</a>,
  });
  const cashSheet = withQuery(book.linkTo('received'), { cash: 'true' });
  const actions = <LinkButton href={cashSheet}>{t('money.tick.several')}</LinkButton>;
  return withHeader(
    { back: book.back, title: t('money.cash.title'), note: t('money.cash.help'), actions, isNarrow: true },
    <Card footer={<small>{linksForOtherPayments}</small>}>
      {(hasMore || search) && (
        <form class="inline" role="search">
          <Field
            name="q"
            label={t('money.cash.find')}
            hint={hasMore && t('money.cash.findHelp')}
            value={search ?? ''}
          />
          <button>{t('table.search')}</button>
        </form>
      )}
      <Form
        mutation="enterPayments"
        submit={t('money.submitPayment')}
        values={{ 'payments.0.party.kind': 'MEMBER', 'payments.0.direction': 'IN' }}
        then={book.linkTo()}
        cancel={book.linkTo()}
        done={t('money.paymentRecorded')}
      >
        <Input
          name="payments.0.party.id"
          label={t('common.member')}
          options={options}
          blank={options.length === 1 ? undefined : ''}
          required
        />
        <PaymentFields
          book={book}
          currency={currency}
          through="CASH"
          asksForDay={hasOverdueBills}
          owed={Object.fromEntries(payers.map(({ id, name, owes }) => [id, [name, owes]]))}
        />
      </Form>
    </Card>,
  );
}
