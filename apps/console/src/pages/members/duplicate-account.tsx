// The steps that empty the account of a duplicate, so that it can be joined.
import { graphql, type ResultRow } from '../../api/graphql';
import { loadAll } from '../../api/all';
import { Card, Form, Input, LinkButton, Notice, Row, Stack } from '../../components';
import { readText } from '../../forms/form-text';
import { isZero } from '../../parts/money/amounts';
import { joinWithCommas } from '../../texts/join';
import { useMemberVisit, type MemberVisit } from '../../visit';

const document = graphql(`
  query DuplicateAccount($partyId: ID!, $after: String) {
    accountItems(book: "association", partyId: $partyId, first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        kind
        status
        purpose
        datedAt
        amount {
          amount
          currency
        }
        undoes {
          id
        }
        correction {
          status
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

type Item = ResultRow<typeof document, 'accountItems'>;

/**
 * What is left on the account, and the way back to these steps. They are shown once joining was refused because of the
 * account, and from then on.
 */
export async function loadDuplicateAccount(visit: MemberVisit, partyId: string) {
  const { query, refused, address, linkTo } = visit;
  const isInTheWay = refused?.reasons.some(({ code }) => code === 'DUPLICATE_HAS_ITEMS');
  const originalId = refused && isInTheWay ? readText(refused.form, 'originalId') : address.searchParams.get('stays');
  if (!originalId) return undefined;
  const all = await loadAll(async (after) => (await query(document, { partyId, after })).accountItems);
  const undoneIds = new Set(all.flatMap(({ undoes, status }) => (undoes && status === 'ENTERED' ? undoes.id : [])));
  const items = all
    .filter(({ undoes, status, amount }) => !undoes && status !== 'REJECTED' && !isZero(amount))
    .map((item) => ({ ...item, isChanging: undoneIds.has(item.id) || isChanging(item) }));
  const search = address.searchParams.get('q');
  const asked = new URLSearchParams({ member: partyId, ...(search && { q: search }), stays: originalId });
  return { partyId, originalId, items, here: `${linkTo('members', 'duplicate')}?${asked.toString()}` };
}

const isChanging = ({ correction, batch }: Item): boolean =>
  correction?.status === 'ENTERED' || Boolean(batch?.proposal);

type Account = NonNullable<Awaited<ReturnType<typeof loadDuplicateAccount>>>;

export function DuplicateAccount({ account }: { readonly account: Account }) {
  const { t } = useMemberVisit();
  if (account.items.length === 0) return <Notice tone="good">{t('people.join.accountEmpty')}</Notice>;
  return (
    <Card title={t('people.join.account')} note={t('people.join.accountHelp')}>
      <Stack>
        {account.items.map((item) => (
          <Step account={account} item={item} />
        ))}
        <a href={account.here}>{t('people.join.checkAgain')}</a>
      </Stack>
    </Card>
  );
}

function Step({ account, item }: { readonly account: Account; readonly item: Account['items'][number] }) {
  const { t, format, linkTo } = useMemberVisit();
  const { id: itemId, kind, status, purpose, datedAt, amount, batch } = item;
  const entry = joinWithCommas(purpose ?? format.day(datedAt), format.money(amount));
  if (item.isChanging) return <Notice tone="wait">{t('people.join.changeWaits', { entry })}</Notice>;
  if (batch)
    return (
      <Form
        mutation="reverseBatch"
        values={{ batchId: batch.id, itemId, partyId: account.partyId }}
        submit={`${t('mend.withdraw')}: ${entry}`}
        then={account.here}
        done={t('batch.takenBack')}
        look="danger"
      >
        <Input name="reason" value={t('people.join.duesReason')} />
      </Form>
    );
  const isPayment = kind.startsWith('PAYMENT') && status === 'POSTED';
  return (
    <Row>
      <LinkButton href={isPayment ? linkTo('money', 'items', itemId, 'correct') : linkTo('money', 'items', itemId)}>
        {t(isPayment ? 'people.join.movePayment' : 'people.join.withdrawEntry', { entry })}
      </LinkButton>
      {isPayment && <small>{t('people.join.movePaymentHelp')}</small>}
    </Row>
  );
}
