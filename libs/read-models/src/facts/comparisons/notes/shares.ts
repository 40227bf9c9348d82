// Notes members' parts in sales, in recorded actions and in runs of dues, for the auditor's comparisons.
// A note changes only the fields that it has. The others keep their values from earlier notes with the same id. So
// `{ id, billed: 500 }` and then `{ id, isWithdrawn: true }` are read as a withdrawn part that was billed 500.
import { associationBook, creditedTo, findCountedVersion } from '@jointly/domain';
import type { Batches, BatchEvent, RecordedAction, Sale } from '@jointly/domain';
import { latest, type EnterpriseId } from '@jointly/kernel';
import type { DuesRun, Note, Supply } from './note';

/** Only final shares are compared. Before that, some members' lots may be paid and others' not. */
export function noteProceeds(sale: Sale, enterprise: EnterpriseId): Note<Supply>[] {
  const { share, inAll } = creditedTo(sale, enterprise);
  if (!share?.isFinal) return [];
  const times = [...sale.deliveries.values()]
    .filter(({ enterpriseId }) => enterpriseId === enterprise)
    .map(({ weighedAt }) => weighedAt);
  // Without a delivery, the member has no price to compare. This clears the lines of an earlier share.
  if (times.length === 0) return [{ id: enterprise, lines: [] }];
  const lines = [{ quantity: Number(share.quantity.value), unit: share.quantity.unit, minor: inAll.minor }];
  const amounts = { worth: inAll.minor, billed: inAll.minor };
  return [{ id: enterprise, kind: 'SALE', enterprise, at: times.reduce(latest), ...amounts, lines }];
}

const recordKinds = { PURCHASE: 'GOODS', SALE: 'SALE', CAMPAIGN: 'STAND', MACHINE: 'USE' } as const;

export function noteRecordPart(record: RecordedAction, enterprise: EnterpriseId): Note<Supply>[] {
  const { current } = record;
  const part = current?.parts.find(({ enterpriseId }) => enterpriseId === enterprise);
  // The record was withdrawn, or a correction left the member out.
  if (!current || !part) return [{ id: enterprise, isWithdrawn: true }];
  const kind = recordKinds[current.kind];
  const { minor } = part.amount;
  // Mixed goods and the shares of a split have no quantity, and so no price for a unit.
  const quantity = record.split && !current.unit ? 0 : Number(part.quantity ?? (kind === 'STAND' ? 1 : 0));
  const lines = [{ quantity, unit: current.unit, minor }];
  // `isOpen` marks a part that is on no bill. A part that a grant paid in full is not marked.
  const amounts = { worth: minor, billed: minor, isOpen: minor === 0 && part.subsidy.minor === 0 };
  const note = { id: enterprise, enterprise, at: current.happenedAt, ...amounts, lines, isWithdrawn: false };
  // Only a part with a `kind` is compared. A split's part gets it once it counts, and keeps it if a confirmation lapses.
  return [findCountedVersion(record)?.parts.includes(part) ? { ...note, kind } : note];
}

export function noteDues(event: BatchEvent, { batches }: Batches): Note<DuesRun>[] {
  if (event.type !== 'BatchApproved' && event.type !== 'BatchReversed') return [];
  const { batchId: id, book = associationBook, title = '', datedAt: at, account } = event.data;
  const batch = batches.get(id);
  if (!batch?.period) return [];
  const isLevy = account !== undefined;
  const chargedKind = isLevy ? 'RECEIVABLE' : 'DUES';
  const { lines } = batch.postings;
  const dues = lines.flatMap(({ kind, party, amount }) =>
    kind === chargedKind && party ? [{ ...party, ...amount }] : [],
  );
  const stillCharged = {
    chargedIds: dues.map((member) => member.id),
    joiningFeeIds: lines.filter(({ kind }) => kind === 'JOINING_FEE').map(({ itemId }) => itemId),
  };
  // A correction of the whole run changes its rates. One for a single member keeps what was `asked` before.
  if (event.type === 'BatchReversed' && !event.data.replacements) return [{ id, ...stillCharged }];
  const asked = Object.fromEntries(dues.map((member) => [member.id, member.minor]));
  return [{ id, book, title, isLevy, at, ...batch.period, ...stillCharged, asked }];
}
