// A member that was entered twice can be joined to the original only when the duplicate's account is empty.
// This file shows a step for each item that is still on that account.
import { withQuery } from '../../address/with-query';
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
 * Returns the id of the original member, to which the duplicate is to be joined. Right after the join was refused
 * because of the account, the id is in the refused form. Later it is in the address, as the parameter `stays`.
 */
function readOriginalId({ refused, address }: MemberVisit) {
  const isRefusedForItems = refused?.reasons.some(({ code }) => code === 'DUPLICATE_HAS_ITEMS');
  if (refused && isRefusedForItems) return readText(refused.form, 'originalId');
  return address.searchParams.get('stays');
}

/**
 * Lists the items that still have to be moved or withdrawn. An item has `isChanging` if its correction or withdrawal
 * already awaits approval. The status ENTERED means that an item awaits approval. An item with `undoes` is the
 * reversal of another item.
 */
function listRemainingItems(items: readonly Item[]) {
  const waitingItems = items.filter(({ status }) => status === 'ENTERED');
  const idsBeingUndone = new Set(waitingItems.flatMap(({ undoes }) => undoes?.id ?? []));
  return items
    .filter(({ undoes, status, amount }) => !undoes && status !== 'REJECTED' && !isZero(amount))
    .map((item) => ({ ...item, isChanging: idsBeingUndone.has(item.id) || hasWaitingChange(item) }));
}

/**
 * Loads what is left on the duplicate's account. `here` is the address that leads back to these steps.
 * Returns undefined until joining was refused because of the account.
 */
export async function loadDuplicateAccount(visit: MemberVisit, partyId: string) {
  const { query, address, linkTo } = visit;
  const originalId = readOriginalId(visit);
  if (!originalId) return undefined;
  const allItems = await loadAll(async (after) => (await query(document, { partyId, after })).accountItems);
  const search = address.searchParams.get('q');
  const here = withQuery(linkTo('members', 'duplicate'), { member: partyId, q: search ?? '', stays: originalId });
  return { partyId, originalId, items: listRemainingItems(allItems), here };
}

const hasWaitingChange = ({ correction, batch }: Item): boolean =>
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

/**
 * Shows how to clear one item from the account. An item of a batch, such as members' dues, is withdrawn with a form
 * here. A payment gets a link to the page that moves it, and any other item a link to its own page.
 */
function Step({ account, item }: { readonly account: Account; readonly item: Account['items'][number] }) {
  const { t, format, linkTo } = useMemberVisit();
  const { id: itemId, kind, status, purpose, datedAt, amount, batch } = item;
  const itemText = joinWithCommas(purpose ?? format.day(datedAt), format.money(amount));
  if (item.isChanging) return <Notice tone="wait">{t('people.join.changeWaits', { entry: itemText })}</Notice>;
  if (batch)
    return (
      <Form
        mutation="reverseBatch"
        values={{ batchId: batch.id, itemId, partyId: account.partyId }}
        submit={`${t('mend.withdraw')}: ${itemText}`}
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
        {t(isPayment ? 'people.join.movePayment' : 'people.join.withdrawEntry', { entry: itemText })}
      </LinkButton>
      {isPayment && <small>{t('people.join.movePaymentHelp')}</small>}
    </Row>
  );
}
