// A record is a joint action that happened outside Jointly and was entered afterwards. This file loads records as rows:
// for their own list, and for the lists of purchases, sales, campaigns and equipment.
import { graphql, type ResultRow } from '../../api/graphql';
import { withQuery } from '../../address/with-query';
import { MenuLink } from '../../components';
import { uses } from '../../components/shell/sections';
import { loadBeginning } from '../../components/table/state';
import { isClosed, isStaff, keepsBooks, useMemberVisit, type MemberVisit, type Visit } from '../../visit';
import { moneyFields } from '../joint-actions/summary';
import { add } from '../money/amounts';

const document = graphql(
  `
    query ListRecords(
      $first: Int!
      $after: String
      $kind: RecordedActionKind
      $phase: RecordedActionPhase
      $firm: ID
      $isForFirm: Boolean!
      $hasSavings: Boolean!
    ) {
      recordedActions(first: $first, after: $after, kind: $kind, phase: $phase, enterpriseId: $firm, byDay: true) {
        totalCount
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          id
          kind
          isDebtOnly
          title
          phase
          splitBy
          happenedAt
          reference
          partyName
          supplier {
            name
          }
          partyMember {
            name
          }
          total {
            ...MoneyFields
          }
          results(enterpriseId: $firm) @include(if: $hasSavings) {
            saved {
              ...MoneyFields
            }
            softSaved {
              ...MoneyFields
            }
          }
          answers: parts @skip(if: $isForFirm) {
            answer
          }
          parts @include(if: $isForFirm) {
            answer
            enterprise {
              id
            }
            tax {
              ...MoneyFields
            }
            amount {
              ...MoneyFields
            }
          }
        }
      }
    }
  `,
  [moneyFields],
);

export type ListedRecord = ResultRow<typeof document, 'recordedActions'>;
type Kind = ListedRecord['kind'];

/** Replaces the record's total with the member's own part. A member that only paid for the others has none. */
function withOwnPart(record: ListedRecord, firmId: string): ListedRecord {
  const part = record.parts?.find(({ enterprise }) => enterprise?.id === firmId);
  return { ...record, total: part ? add(part.amount, part.tax) : null, answers: part ? [part] : [] };
}

/**
 * Loads the records for a table by the day on which they happened, the latest first. A member gets those in which it
 * took part. The list of a kind has only the records that count.
 */
export async function loadRecords(visit: MemberVisit, kind: Kind | null = null) {
  if (!uses(visit, 'recorded')) return { rows: [], laterCount: 0 };
  const firm = isStaff(visit) ? undefined : visit.firm;
  // The lists of purchases, sales and campaigns show no savings. Auditors get none either, since the log would record
  // their access for every row.
  const hasSavings = (kind === null || kind === 'MACHINE') && !visit.who.me?.roles.includes('AUDITOR');
  const phase = kind && ('RECORDED' as const);
  const filter = { kind, phase, firm: firm?.id ?? null, isForFirm: Boolean(firm), hasSavings };
  const list = await loadBeginning(
    visit,
    (first) => async (after) => (await visit.query(document, { first, after, ...filter })).recordedActions,
  );
  return firm ? { ...list, rows: list.rows.map((record) => withOwnPart(record, firm.id)) } : list;
}

export const nameRecordKind = ({ t }: Visit, record: { kind: Kind; isDebtOnly?: boolean | null }): string =>
  t(record.isDebtOnly ? 'recorded.kinds.DEBT' : `recorded.kinds.${record.kind}`);

export function nameParty({ format }: Visit, record: Pick<ListedRecord, 'supplier' | 'partyName' | 'partyMember'>) {
  const party = record.supplier ?? record.partyName ?? record.partyMember;
  return party ? format.name(party) : undefined;
}

export const mayRecord = (visit: MemberVisit): boolean => isStaff(visit) && keepsBooks(visit);

/** The entry of a list's menu that records a past action of its kind. */
export function RecordLink({ kind }: { readonly kind: Kind }) {
  const visit = useMemberVisit();
  if (!mayRecord(visit) || isClosed(visit)) return null;
  return <MenuLink href={withQuery(visit.linkTo('recorded', 'new'), { kind })} label={visit.t('recorded.record')} />;
}
