import { compact, uniq } from 'es-toolkit';
import { withQuery } from '../../../address/with-query';
import { graphql } from '../../../api/graphql';
import { Facts, Figure, LinkButton, MenuLink, PrintSheet } from '../../../components';
import type { PageContent } from '../../../frame';
import { keepsBooks, type MemberVisit } from '../../../visit';
import { differenceFields, factsOfDifference } from './difference';
import { entryName } from '../../../parts/money/entry-name';
import { billFor } from '../../../parts/money/bill';
import { printPage } from '../../../parts/page-content';
import { isZero } from '../../../parts/money/amounts';
import { getReference } from '../../../parts/money/reference';
import { isCredit } from './item-words';

const document = graphql(
  `
    query Receipt($id: ID!) {
      node(id: $id) {
        __typename
        ... on AccountItem {
          kind
          status
          paidAt
          reference
          amount {
            amount
            currency
          }
          foreignAmount {
            amount
            currency
          }
          difference {
            ...DifferenceFields
          }
          party {
            id
            name
          }
          book {
            title
          }
          action {
            title
          }
          settles {
            purpose
            invoiceNumber
            action {
              title
            }
          }
          furtherBills {
            purpose
            invoiceNumber
            action {
              title
            }
          }
          enteredBy {
            name
          }
          decidedBy {
            name
          }
        }
      }
    }
  `,
  [differenceFields],
);

/** The receipt of an approved payment, with the two people who recorded and approved it. */
export async function receipt(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, format, linkTo, who } = visit;
  const { node: item } = await visit.query(document, { id });
  if (item?.__typename !== 'AccountItem' || item.status !== 'POSTED' || !item.paidAt) return undefined;
  // The amount of a payment that was reversed is zero.
  if (isZero(item.amount)) return undefined;
  const { party, amount, paidAt, kind, action, settles, furtherBills, book, enteredBy, decidedBy } = item;
  const isIn = isCredit({ kind });
  const purposes = uniq(compact([settles, ...furtherBills].map((bill) => bill && billFor(visit, bill))));
  const message = t('money.cash.receiptMessage', {
    who: format.name(party),
    amount: format.money(amount),
    day: format.day(paidAt),
  });
  const actions = keepsBooks(visit) && (
    <>
      {isIn && party && (
        <LinkButton href={`https://wa.me/?text=${encodeURIComponent(message)}`} icon="share">
          {t('print.sendByWhatsApp')}
        </LinkButton>
      )}
      {!who.me?.enterprises.some((firm) => firm.id === party?.id) && (
        <MenuLink
          href={withQuery(linkTo('money', 'items', id), { form: 'reverseItem' })}
          label={t('money.reversal.title')}
          isDangerous
        />
      )}
    </>
  );
  const title = t('print.receiptTitle');
  return printPage(
    { back: [linkTo('money'), t('money.title')], title, actions, isNarrow: true },
    <PrintSheet
      from={book?.title ?? who.association?.name}
      title={entryName(t, { kind, item: null }, { isOwn: Boolean(party) && visit.firm?.id === party?.id })}
      details={`${title}, ${format.dayAndYear(paidAt)}`}
    >
      <Figure value={amount} />
      <Facts
        of={[
          [t(isIn ? 'print.receivedFrom' : 'print.paidTo'), party && format.name(party)],
          [t('money.columns.purpose'), format.list(purposes) || action?.title],
          ...factsOfDifference(visit, item),
          [t('money.reference'), getReference(item)],
          [t('money.item.enteredBy'), format.name(enteredBy)],
          [t('common.approvedBy'), format.name(decidedBy)],
        ]}
      />
    </PrintSheet>,
  );
}
