// The dues of a duplicate, which have to be withdrawn before it is joined.
import { graphql } from '../../api/graphql';
import { loadAll } from '../../api/all';
import { Card, Form, Input, Notice, Stack } from '../../components';
import { joinWithCommas } from '../../texts/join';
import { useMemberVisit, type MemberVisit } from '../../visit';

const document = graphql(`
  query DuplicateDues($partyId: ID!, $after: String) {
    accountItems(book: "association", partyId: $partyId, first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        purpose
        amount {
          amount
          currency
        }
        batchLine {
          isReversed
        }
        batch {
          id
          proposal {
            id
          }
        }
      }
    }
  }
`);

/** They are shown once joining was refused because of them, and while they are being withdrawn. */
export async function loadDuplicateDues({ query, refused, address }: MemberVisit, partyId: string) {
  const isInTheWay = refused?.reasons.some(({ code }) => code === 'DUPLICATE_HAS_ITEMS');
  if (!isInTheWay && !address.searchParams.has('dues')) return [];
  const items = await loadAll(async (after) => (await query(document, { partyId, after })).accountItems);
  return items.flatMap(({ batch, batchLine, ...item }) =>
    batch && batchLine?.isReversed === false ? { ...item, batch } : [],
  );
}

interface DuesProps {
  readonly partyId: string;
  readonly items: Awaited<ReturnType<typeof loadDuplicateDues>>;
}

export function DuplicateDues({ partyId, items }: DuesProps) {
  const { t, format, address, linkTo } = useMemberVisit();
  if (items.length === 0) return null;
  const search = address.searchParams.get('q');
  const query = new URLSearchParams({ member: partyId, ...(search && { q: search }), dues: 'shown' });
  return (
    <Card title={t('people.join.dues')} note={t('people.join.duesHelp')}>
      <Stack>
        {items.map(({ id: itemId, purpose, amount, batch }) => {
          const dues = joinWithCommas(purpose, format.money(amount));
          if (batch.proposal) return <Notice tone="wait">{t('people.join.duesWait', { dues })}</Notice>;
          return (
            <Form
              mutation="reverseBatch"
              values={{ batchId: batch.id, itemId, partyId }}
              submit={`${t('mend.withdraw')}: ${dues}`}
              then={`${linkTo('members', 'duplicate')}?${query.toString()}`}
              done={t('batch.takenBack')}
              look="danger"
            >
              <Input name="reason" value={t('people.join.duesReason')} />
            </Form>
          );
        })}
      </Stack>
    </Card>
  );
}
