// Computes the read model of consortia from their events. After each event, the consortium's document is built again
// from its state (consortium.ts). If the event is about a meeting, its document is built too (meetings.ts).
import {
  consortium as aggregate,
  rulePack,
  sharePrice,
  type Consortium,
  type ConsortiumEvent,
  type ConsortiumState,
  type RulePackEvent,
} from '@jointly/domain';
import {
  defineProjection,
  documents,
  rows,
  type Recorded,
  type StreamStates,
  type Writers,
} from '@jointly/projections';
import { uniq } from 'es-toolkit';
import { ifSet } from '@jointly/kernel';
import { listed } from '../documents';
import { toConsortiumDocument } from './consortium';
import type { ConsortiumDocument, MeetingDocument, RulePackDocument } from './documents';
import { editMeetingText, storeMeeting } from './meetings';

/** The number of shares that an enterprise holds from a point in time on. */
interface HoldingRow {
  readonly consortium: string;
  readonly at: string;
  readonly enterprise: string;
  readonly shares: number;
}

const tables = {
  consortia: listed<ConsortiumDocument>(),
  meetings: documents<MeetingDocument, 'consortium' | 'since' | 'endsAt'>({
    columns: {
      consortium: 'consortiumId',
      since: 'since',
      endsAt: 'endsAt',
    },
    indexes: [
      ['association', 'consortium', 'since'],
      ['association', 'endsAt'],
    ],
  }),
  holdings: rows<HoldingRow>({
    columns: ['consortium', 'at', 'enterprise', 'shares'],
    indexes: [['association', 'consortium', 'at']],
  }),
  /** The shares that an enterprise bought from other members less those that it sold, at their issue price. */
  transfers: documents<{ readonly minor: number }>(),
  rulePacks: documents<RulePackDocument>({ indexes: [['association']] }),
};
type Tables = Writers<typeof tables>;

/** The read model of consortia: their present state, their meetings, and the history of their shares. */
export const consortia = defineProjection({
  name: 'consortia',
  foldVersion: 14,
  categories: [aggregate.category, rulePack.category],
  aggregates: [aggregate],
  tables,
  fold(event: Recorded<ConsortiumEvent | RulePackEvent>, tables, { before, after }: StreamStates<ConsortiumState>) {
    // A rule pack has the rules of a law for statutes. It belongs to no consortium.
    if (event.type === 'RulePackWritten') {
      const { rulePackId: id, ...content } = event.data;
      return tables.rulePacks.put(id, { id, ...content });
    }

    const consortium = after as Consortium;
    storeConsortium(event, tables, consortium);
    appendChangedHoldings(event, tables, before, consortium);
    addTransfer(event, tables, consortium);
    if (event.type === 'TextEdited') editMeetingText(event, tables.meetings);
    else if ('meetingId' in event.data) storeMeeting(event.data.meetingId, event, tables.meetings, consortium);
  },
});

function storeConsortium(event: Recorded<ConsortiumEvent>, { consortia }: Tables, consortium: Consortium): void {
  const stored = consortia.get(consortium.consortiumId);
  const since = stored?.since ?? event.sequence;
  consortia.put(consortium.consortiumId, {
    ...toConsortiumDocument(consortium, since),
    ...findTimesOfChanges(event, stored),
  });
}

/** Returns when each kind of change last happened, to notify members. The state lacks these times. */
function findTimesOfChanges(
  { type, data, occurredAt }: Recorded<ConsortiumEvent>,
  stored: ConsortiumDocument | undefined,
) {
  let calledOffAt = stored?.calledOffAt;
  let movedAt = stored?.movedAt;
  let draftedAt = stored?.draftedAt;
  let sharesCorrectedAt = stored?.sharesCorrectedAt;
  if (type === 'ConsortiumAbandoned' && data.reason) calledOffAt = occurredAt;
  if (type === 'RegistrationDateMoved') movedAt = occurredAt;
  if (type === 'StatutesChanged' && stored?.phase === 'SIGNING') draftedAt = occurredAt;
  if (type === 'SharesCorrected') sharesCorrectedAt = { ...sharesCorrectedAt, [data.enterpriseId]: occurredAt };
  return ifSet({ calledOffAt, movedAt, draftedAt, sharesCorrectedAt });
}

/** Adds a row to the history of shares for each holder whose number of shares the event changed. */
function appendChangedHoldings(
  event: Recorded<ConsortiumEvent>,
  { holdings }: Tables,
  before: ConsortiumState,
  after: Consortium,
): void {
  // States are never changed in place, so the same object means that no shares changed.
  if (before.status === 'ABSENT' || before.shares === after.shares) return;
  const holderIds = uniq([...before.shares.keys(), ...after.shares.keys()]);
  for (const holderId of holderIds) {
    if (before.shares.get(holderId) === after.shares.get(holderId)) continue;
    const shares = after.shares.get(holderId, 0);
    holdings.append({ consortium: after.consortiumId, at: event.occurredAt, enterprise: holderId, shares });
  }
}

function addTransfer({ type, data }: Recorded<ConsortiumEvent>, { transfers }: Tables, consortium: Consortium): void {
  if (type !== 'SharesTransferred') return;
  const add = (enterpriseId: string, shares: number) => {
    const key = `${data.consortiumId} ${enterpriseId}`;
    transfers.put(key, { minor: (transfers.get(key)?.minor ?? 0) + shares * sharePrice(consortium).minor });
  };
  add(data.enterpriseId, data.shares);
  add(data.sellerId, -data.shares);
}
