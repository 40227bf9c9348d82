// Recorded actions as rows: of their own list, and of the lists of purchases, sales, campaigns and equipment.
import { orderBy } from 'es-toolkit';
import { loadAll } from '../../api/all';
import { graphql, type ResultRow } from '../../api/graphql';
import { withQuery } from '../../address/with-query';
import { MenuLink } from '../../components';
import { uses } from '../../components/shell/sections';
import { isStaff, keepsBooks, useMemberVisit, type MemberVisit, type Visit } from '../../visit';
import { moneyFields } from '../joint-actions/summary';
import { add } from '../money/amounts';

const document = graphql(
  `
    query ListRecords(
      $after: String
      $kind: RecordedActionKind
      $firm: ID
      $isForFirm: Boolean!
      $hasSavings: Boolean!
    ) {
      recordedActions(first: 100, after: $after, kind: $kind) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          id
          kind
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
          paidBy @include(if: $isForFirm) {
            enterprise {
              id
            }
            amount {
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

/** Gives the record a member's own figures in place of the totals. Returns nothing if it neither took part nor paid. */
function keepOwnPart(record: ListedRecord, firmId: string): ListedRecord[] {
  const part = record.parts?.find(({ enterprise }) => enterprise?.id === firmId);
  const isUnapproved = record.phase === 'WAITING' || record.phase === 'REJECTED';
  if (isUnapproved && record.splitBy !== firmId) return [];
  if (part) return [{ ...record, total: add(part.amount, part.tax), answers: [part] }];
  const outlay = record.paidBy?.find(({ enterprise }) => enterprise?.id === firmId);
  return outlay ? [{ ...record, total: outlay.amount, answers: [] }] : [];
}

/** Loads the records by the day on which they happened, the latest first. A member gets those in which it took part. */
export async function loadRecords(visit: MemberVisit, kind: Kind | null = null): Promise<ListedRecord[]> {
  if (!uses(visit, 'recorded')) return [];
  const firm = isStaff(visit) ? undefined : visit.firm;
  // The lists of purchases, sales and campaigns show no savings. An auditor would leave one look in the log for each row.
  const hasSavings = (kind === null || kind === 'MACHINE') && !visit.who.me?.roles.includes('AUDITOR');
  const filter = { kind, firm: firm?.id ?? null, isForFirm: Boolean(firm), hasSavings };
  const records = await loadAll(async (after) => (await visit.query(document, { after, ...filter })).recordedActions);
  return orderBy(firm ? records.flatMap((record) => keepOwnPart(record, firm.id)) : records, ['happenedAt'], ['desc']);
}

/** Loads the records that count, for the list of their kind. */
export const loadRecordsOfKind = async (visit: MemberVisit, kind: Kind): Promise<ListedRecord[]> =>
  (await loadRecords(visit, kind)).filter(({ phase }) => phase === 'RECORDED');

export function nameParty({ format }: Visit, record: Pick<ListedRecord, 'supplier' | 'partyName' | 'partyMember'>) {
  const party = record.supplier ?? record.partyName ?? record.partyMember;
  return party ? format.name(party) : undefined;
}

export const mayRecord = (visit: MemberVisit): boolean => isStaff(visit) && keepsBooks(visit);

/** The entry of a list's menu that records a past action of its kind. */
export function RecordLink({ kind }: { readonly kind: Kind }) {
  const visit = useMemberVisit();
  if (!mayRecord(visit)) return null;
  return <MenuLink href={withQuery(visit.linkTo('recorded', 'new'), { kind })} label={visit.t('recorded.record')} />;
}
