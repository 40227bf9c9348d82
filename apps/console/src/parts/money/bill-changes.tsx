// Shows how disputes and write-offs have changed a member's bills for a joint action. These changes are recorded on the
// member's account, so the joint action's own figures don't include them.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Card, Facts } from '../../components';
import { useMemberVisit, type MemberVisit, type Visit } from '../../visit';
import { isZero, negate } from './amounts';

const changeFields = graphql(`
  fragment BillChangeFields on BillChanges {
    byDisputes {
      amount
      currency
    }
    writtenOff {
      amount
      currency
    }
  }
`);

const document = graphql(
  `
    query ChangedBills($actionId: ID!, $enterpriseId: ID!) {
      node(id: $actionId) {
        ... on JointAction {
          billChanges(enterpriseId: $enterpriseId) {
            ...BillChangeFields
          }
        }
      }
    }
  `,
  [changeFields],
);

export type BillChanges = ResultOf<typeof changeFields> & Readonly<Record<'actionId' | 'enterpriseId', string>>;

/** Loads the changes to a member's bills. Returns undefined if there are none, or if no member is given. */
export async function loadBillChanges(
  { query }: MemberVisit,
  actionId: string,
  enterpriseId: string | undefined,
): Promise<BillChanges | undefined> {
  if (!enterpriseId) return undefined;
  const { node } = await query(document, { actionId, enterpriseId });
  const changes = node && 'billChanges' in node && node.billChanges;
  if (!changes || (isZero(changes.byDisputes) && isZero(changes.writtenOff))) return undefined;
  return { ...changes, actionId, enterpriseId };
}

/** For `Facts`: the amounts that are added to what was billed, with their labels. */
export function listBillChanges({ t }: Visit, changes: BillChanges | undefined) {
  if (!changes) return [];
  const facts = [
    [t('money.afterDispute'), changes.byDisputes],
    [t('benefits.writtenOff'), negate(changes.writtenOff)],
  ] as const;
  return facts.filter(([, amount]) => !isZero(amount));
}

export function ChangedBills({ of: changes }: { readonly of: BillChanges | undefined }) {
  const visit = useMemberVisit();
  const { t, linkAs } = visit;
  if (!changes) return null;
  const { actionId, enterpriseId } = changes;
  const link = <a href={linkAs(enterpriseId, 'benefits', enterpriseId, actionId)}>{t('benefits.seeBills')}</a>;
  return (
    <Card title={t('benefits.laterChanges')} footer={link}>
      <Facts of={listBillChanges(visit, changes)} />
    </Card>
  );
}
