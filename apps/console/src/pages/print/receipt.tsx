import { graphql } from '../../api/graphql';
import { PageHeader, type PageContent } from '../../frame';
import { keepsBooks, type MemberVisit } from '../../visit';
import { Seal, sealFields } from './seal';
import { TakeBack } from './take-back';
import { BigAmount } from '../amount';
import { joinWithCommas } from '../../texts/join-with-commas';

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
          party {
            id
            name
          }
          action {
            title
          }
          enteredBy {
            name
          }
          decidedBy {
            name
          }
        }
      }
      history(first: 100, id: $id) {
        nodes {
          sequence
        }
      }
      checkpoint {
        ...SealFields
      }
    }
  `,
  [sealFields],
);

/** The receipt of a confirmed payment, with the two people who recorded and confirmed it. */
export async function receipt(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, format, linkTo, who } = visit;
  const { node: item, history, checkpoint } = await visit.query(document, { id });
  if (item?.__typename !== 'AccountItem' || item.status !== 'POSTED' || !item.paidAt) return undefined;
  // The amount of a payment that was taken back is zero.
  if (Number(item.amount.amount) === 0) return undefined;
  const { party, amount, paidAt, kind, reference, action, enteredBy, decidedBy } = item;
  return {
    title: t('print.receiptTitle'),
    body: (
      <>
        <PageHeader
          back={[linkTo('print', 'statement', party?.id ?? ''), t('print.statementTitle')]}
          title={t('print.receiptTitle')}
        >
          <p>{who.association?.name}</p>
        </PageHeader>
        <section>
          <p>{party?.name ?? t('common.erasedName')}</p>
          <BigAmount of={amount} />
          <p>{joinWithCommas(t(`money.entryKinds.${kind}`), format.day(paidAt), action?.title)}</p>
          <p class="small">
            {reference}, {t('money.confirm.enteredBy', { name: enteredBy?.name ?? t('common.erasedName') })}.{' '}
            {t('saving.verifiedBy', { name: decidedBy?.name ?? t('common.erasedName') })}
          </p>
        </section>
        <Seal checkpoint={checkpoint} covers={history?.nodes.at(-1)?.sequence} />
        {keepsBooks(visit) && <TakeBack visit={visit} id={id} />}
      </>
    ),
  };
}
