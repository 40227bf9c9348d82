// All records as a file, with one row for each member that has a share or paid.
import { uniqBy } from 'es-toolkit';
import { beginList, mapBatches } from '../../api/all';
import { graphql, type ResultRow } from '../../api/graphql';
import { Download, DownloadMenu } from '../../components';
import { listHeadings } from '../../downloads/columns';
import { findFormat } from '../../downloads/download';
import type { Sheet, SheetRow } from '../../downloads/sheet';
import { moneyFields } from '../../parts/joint-actions/summary';
import { add } from '../../parts/money/amounts';
import { nameParty } from '../../parts/records/listed';
import type { MemberVisit } from '../../visit';
import { nameSettlement } from './figures';

const document = graphql(
  `
    query RecordShares($after: String) {
      recordedActions(first: 20, after: $after) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          id
          kind
          title
          phase
          happenedAt
          reference
          partyName
          unit
          settlement
          currency
          supplier {
            name
          }
          partyMember {
            name
          }
          paidBy {
            enterprise {
              id
              name
            }
            amount {
              ...MoneyFields
            }
          }
          parts {
            enterprise {
              id
              name
            }
            quantity
            answer
            amount {
              ...MoneyFields
            }
            tax {
              ...MoneyFields
            }
            alone {
              ...MoneyFields
            }
          }
        }
      }
    }
  `,
  [moneyFields],
);
type RecordWithShares = ResultRow<typeof document, 'recordedActions'>;

function listRows(visit: MemberVisit, record: RecordWithShares): SheetRow[] {
  const { t, format } = visit;
  const { parts, paidBy } = record;
  const about = [
    { day: format.field(record.happenedAt) },
    t(`recorded.kinds.${record.kind}`),
    record.title,
    nameParty(visit, record),
    record.reference,
    t(`recorded.status.${record.phase}`),
    nameSettlement(visit, { ...record, payingMembers: paidBy }),
  ];
  return uniqBy([...parts, ...(paidBy ?? [])], ({ enterprise }) => enterprise?.id).map(({ enterprise: member }) => {
    const part = parts.find(({ enterprise }) => enterprise?.id === member?.id);
    const outlay = paidBy?.find(({ enterprise }) => enterprise?.id === member?.id);
    const quantity = part?.quantity ? [{ amount: part.quantity }, record.unit] : [null, null];
    const amounts = [part?.amount, part?.tax, part && add(part.amount, part.tax), outlay?.amount, part?.alone];
    const answer = part && t(`recorded.answers.${part.answer}`);
    return [...about, format.name(member), ...quantity, ...amounts, record.currency, answer, record.id];
  });
}

/** Returns the download menu. The shares are loaded only if the address asks for the file. */
export async function offerDownload(visit: MemberVisit) {
  const { t, address } = visit;
  if (!findFormat(address)) return <DownloadMenu />;
  const { nodes, later } = await beginList(async (after) => (await visit.query(document, { after })).recordedActions);
  const toRows = (records: readonly RecordWithShares[]) => records.flatMap((record) => listRows(visit, record));
  const sheet = (): Sheet => ({
    name: t('navigation.to.recorded'),
    head: listHeadings(t, 'recordShares'),
    rows: toRows(nodes),
    later: later && mapBatches(later, toRows),
  });
  return <Download sheet={sheet} isBare />;
}
