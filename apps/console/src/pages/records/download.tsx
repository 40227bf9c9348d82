// Offers all recorded joint actions as a file, the latest day first. Each has a row for every member that has a share
// (`parts`), paid the supplier (`paidBy`), or has a debt to another member (`memberDebts`).
import { uniqBy } from 'es-toolkit';
import { beginList, mapBatches, readBatches } from '../../api/all';
import { graphql, type ResultRow } from '../../api/graphql';
import { Download, DownloadMenu } from '../../components';
import { listHeadings } from '../../downloads/columns';
import { findFormat } from '../../downloads/download';
import type { Sheet, SheetRow } from '../../downloads/sheet';
import { moneyFields } from '../../parts/joint-actions/summary';
import { add, sum } from '../../parts/money/amounts';
import { nameParty, nameRecordKind } from '../../parts/records/listed';
import type { MemberVisit } from '../../visit';
import { nameSettlement } from './figures';

const recordFields = `
  id kind splitBy title phase happenedAt reference partyName unit settlement isRepaid isDebtOnly currency
  supplier { name } partyMember { name } resultsByMember { enterprise { id } participants { k } }
  paidBy { enterprise { id name } amount { ...MoneyFields } }
  memberDebts { debtor { id name } repaid { ...MoneyFields } offset { ...MoneyFields } open { ...MoneyFields } }
  parts {
    enterprise { id name } quantity answer amount { ...MoneyFields } tax { ...MoneyFields }
    fee { ...MoneyFields } subsidy { ...MoneyFields } alone { ...MoneyFields }
  }
`;

const document = graphql(
  `
    query RecordShares($after: String) {
      recordedActions(first: 20, after: $after, byDay: true) {
        pageInfo { hasNextPage endCursor }
        nodes { ${recordFields} }
      }
    }
  ` as const,
  [moneyFields],
);
type RecordWithShares = ResultRow<typeof document, 'recordedActions'>;

function listMemberCells({ t }: MemberVisit, record: RecordWithShares, memberId: string | undefined) {
  const part = record.parts.find(({ enterprise }) => enterprise?.id === memberId);
  const supplierPayment = record.paidBy?.find(({ enterprise }) => enterprise?.id === memberId);
  const debts = record.memberDebts.filter(({ debtor }) => debtor?.id === memberId);
  const quantity = part?.quantity ? [{ amount: part.quantity }, record.unit] : [null, null];
  const amounts = [part?.amount, part?.tax, part && add(part.amount, part.tax), supplierPayment?.amount, part?.alone];
  const answer = part && t(`recorded.answers.${part.answer}`);
  const results = record.resultsByMember?.find(({ enterprise }) => enterprise?.id === memberId);
  // A share counts if the results have its member as a participant.
  const counts = part && t(results?.participants?.k ? 'code.true' : 'code.false');
  const repayment = (['repaid', 'offset', 'open'] as const).map(
    (field) => sum(debts.map((debt) => debt[field])) ?? null,
  );
  return [...quantity, ...amounts, record.currency, answer, counts, part?.fee, part?.subsidy, ...repayment, record.id];
}

function listRows(visit: MemberVisit, record: RecordWithShares): SheetRow[] {
  const { t, format } = visit;
  const { parts, paidBy } = record;
  const about = [
    { day: format.field(record.happenedAt) },
    record.splitBy ? t('split.badge') : nameRecordKind(visit, record),
    record.title,
    nameParty(visit, record),
    record.reference,
    t(`recorded.status.${record.phase}`),
    nameSettlement(visit, { ...record, payingMembers: paidBy }),
  ];
  const debtors = record.memberDebts.flatMap(({ debtor }) => debtor ?? []);
  const members = [...parts, ...(paidBy ?? [])].map(({ enterprise }) => enterprise);
  return uniqBy([...members, ...debtors], (member) => member?.id).map((member) => [
    ...about,
    format.name(member),
    ...listMemberCells(visit, record, member?.id),
  ]);
}

/** Returns the download menu. The shares are loaded only if the address asks for the file. */
export async function offerDownload(visit: MemberVisit) {
  const { t, address } = visit;
  if (!findFormat(address)) return <DownloadMenu />;
  const list = await beginList(async (after) => (await visit.query(document, { after })).recordedActions);
  const sheet = (): Sheet => ({
    name: t('navigation.to.recorded'),
    head: listHeadings(t, 'recordShares'),
    rows: [],
    later: mapBatches(readBatches(list), (records) => records.flatMap((record) => listRows(visit, record))),
  });
  return <Download sheet={sheet} isBare />;
}
