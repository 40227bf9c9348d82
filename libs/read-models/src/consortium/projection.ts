// Computes the read model of consortia from their events.
import {
  ballotsOn,
  consortium as aggregate,
  consortiumPhase,
  isCounted,
  rulePack,
  turnoutOf,
  withdrawableClaim,
  withdrawableDecisions,
  type Consortium,
  type ConsortiumEvent,
  type ConsortiumState,
  type Guarantee,
  type RulePackEvent,
} from '@jointly/domain';
import { defineProjection, documents, rows, type Recorded, type StreamStates } from '@jointly/projections';
import { pick, sum, uniq } from 'es-toolkit';
import { ifSet, money, type Instant } from '@jointly/kernel';
import { listed, withSealPlaces } from '../documents';
import type { ConsortiumDocument, MeetingDocument, RulePackDocument } from './documents';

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
  rulePacks: documents<RulePackDocument>({ indexes: [['association']] }),
};

/** The read model of consortia: their present state, their meetings, and the history of their shares. */
export const consortia = defineProjection({
  name: 'consortia',
  foldVersion: 12,
  categories: [aggregate.category, rulePack.category],
  aggregates: [aggregate],
  tables,
  fold(event: Recorded<ConsortiumEvent | RulePackEvent>, tables, { before, after }: StreamStates<ConsortiumState>) {
    const { sequence, data } = event;
    if (event.type === 'RulePackWritten') {
      const { rulePackId: id, ...written } = event.data;
      return tables.rulePacks.put(id, { id, ...written });
    }
    const consortium = after as Consortium;
    const { consortiumId } = consortium;
    const stored = tables.consortia.get(consortiumId);
    tables.consortia.put(consortiumId, {
      ...toDocument(consortium, stored?.since ?? sequence),
      ...timesOfNews(event, stored),
    });
    for (const [enterprise, shares] of changedHoldings(before, consortium))
      tables.holdings.append({ consortium: consortiumId, at: event.occurredAt, enterprise, shares });
    if (event.type === 'TextEdited') {
      const { partId = '' } = event.data;
      return tables.meetings.update(partId, editedWords(event.data, event.occurredAt, tables.meetings.get(partId)));
    }
    if (!('meetingId' in data)) return;
    const known = tables.meetings.get(data.meetingId);
    // A cancelled meeting is no longer in the consortium's state.
    const meeting = toMeeting(consortium, data.meetingId, signedLists(event, known)) ?? known!;
    const minutes =
      event.type === 'MinutesRecorded' ? withSealPlaces(event.data.evidence, event) : (known?.minutes ?? null);
    const isCancelled = event.type === 'MeetingCancelled';
    tables.meetings.put(data.meetingId, {
      ...meeting,
      consortiumId,
      minutes,
      isCancelled,
      ...ifSet({ movedAt: event.type === 'MeetingMoved' ? event.occurredAt : known?.movedAt }),
      ...ifSet({ editedQuestion: known?.editedQuestion }),
      ...ifSet({ changedAgenda: changedAgenda(event, known) }),
      since: known?.since ?? sequence,
    });
    const { secondCallOf } = meeting;
    if (secondCallOf !== undefined && (event.type === 'MeetingCalled' || isCancelled))
      tables.meetings.update(secondCallOf, { isCalledAgain: isCalledAgain(consortium, secondCallOf) });
  },
});

function changedAgenda(event: Recorded<ConsortiumEvent>, known: MeetingDocument | undefined) {
  if (event.type !== 'AgendaChanged') return known?.changedAgenda;
  const ended = event.data.endsProxies ? (known?.proxies ?? []).map(({ enterpriseId }) => enterpriseId) : [];
  return { at: event.occurredAt, endedProxies: uniq([...(known?.changedAgenda?.endedProxies ?? []), ...ended]) };
}

/** The title of a meeting names its place too, so its edit is told like a move. */
function editedWords(
  { itemId, text }: { readonly itemId?: string; readonly text: string },
  at: Instant,
  meeting: MeetingDocument | undefined,
): Partial<MeetingDocument> {
  if (itemId === undefined) return { title: text, movedAt: at };
  const items = meeting?.items.map((item) =>
    item.id === itemId ? { ...item, motion: { ...item.motion, text } } : item,
  );
  return { ...ifSet({ items }), editedQuestion: { at, text } };
}

const timesOfNews = (event: Recorded<ConsortiumEvent>, stored: ConsortiumDocument | undefined) =>
  ifSet({
    calledOffAt: event.type === 'ConsortiumAbandoned' && event.data.reason ? event.occurredAt : stored?.calledOffAt,
    movedAt: event.type === 'RegistrationDateMoved' ? event.occurredAt : stored?.movedAt,
    draftedAt: event.type === 'StatutesChanged' && stored?.phase === 'SIGNING' ? event.occurredAt : stored?.draftedAt,
    sharesCorrectedAt:
      event.type === 'SharesCorrected'
        ? { ...stored?.sharesCorrectedAt, [event.data.enterpriseId]: event.occurredAt }
        : stored?.sharesCorrectedAt,
  });

function toCorrectableShares({ status, charges, shares }: Consortium) {
  const correctable = charges.valueSeq().filter(({ isCorrectable }) => isCorrectable && status === 'FOUNDED');
  const memberIds = uniq([...correctable].map(({ enterpriseId }) => enterpriseId));
  return memberIds.map((enterpriseId) => ({ enterpriseId, shares: shares.get(enterpriseId, 0) }));
}

const toDecisions = (consortium: Consortium) =>
  [...withdrawableDecisions(consortium)]
    .flatMap(([id, { subject, amount, supplierId, purpose, payee }]) =>
      amount ? { id, subject, amount, ...ifSet({ supplierId, purpose, payee }) } : [],
    )
    .toReversed();

function toGuarantees(consortium: Consortium) {
  const { guarantees, earlierGuarantees, currency } = consortium;
  const toRow = ([id, { claimed, loss: _, ...guarantee }]: [string, Guarantee]) => ({
    id,
    ...guarantee,
    claimed: claimed ?? null,
    isClaimWithdrawable: withdrawableClaim(consortium)?.guaranteeId === id,
    earlierDebt: earlierGuarantees?.get(id)?.debt ?? null,
  });
  const repaid = [...(earlierGuarantees ?? [])].filter(([id]) => !guarantees.has(id));
  return {
    guarantees: [...guarantees].map(toRow),
    repaidGuarantees: repaid.map((entry) => ({ ...toRow(entry), debt: money(0, currency) })),
  };
}

/** Whether there is a second call of a meeting. A second call that was cancelled is no longer in the state. */
const isCalledAgain = ({ meetings }: Consortium, meetingId: string): boolean =>
  meetings.some(({ secondCallOf }) => secondCallOf === meetingId);

function toDocument(consortium: Consortium, since: number): ConsortiumDocument {
  const { consortiumId: id, enterpriseId, registrationNumber, exchange, officers, signatures, shares } = consortium;
  const { rules, law, version, accounts, relations } = consortium;
  return {
    id,
    ...pick(consortium, ['clusterId', 'title', 'registrationDueAt', 'currency']),
    rules: [...rules],
    law: [...law],
    statutesVersion: version,
    since,
    phase: consortiumPhase({ ...consortium, signed: signatures.size, officers: officers.size }),
    enterpriseId: enterpriseId ?? null,
    ...ifSet({ registrationNumber, exchange }),
    officers: [...officers].map(([personId, { office }]) => ({ personId, office })),
    members: shares.size,
    shares: sum([...shares.values()]),
    accounts: accounts ?? null,
    ...toGuarantees(consortium),
    withdrawableDecisions: toDecisions(consortium),
    relations: [...relations].flatMap(([memberId, relation]) =>
      Object.keys(relation).length > 0 ? [{ enterpriseId: memberId, ...relation }] : [],
    ),
    signatures: [...signatures].map(([memberId, { shares: signedShares, sellerId, agreed, version: signed }]) => ({
      enterpriseId: memberId,
      shares: signedShares,
      ...ifSet({ sellerId }),
      isAgreed: agreed === true,
      isOutdated: consortium.status === 'PROPOSED' && signed < (consortium.signedFrom ?? 1),
    })),
    correctableShares: toCorrectableShares(consortium),
  };
}

/**
 * The signed lists of the votes that tellers counted, by item of the agenda. The consortium's state does not contain
 * them.
 */
function signedLists(event: Recorded<ConsortiumEvent>, known: MeetingDocument | undefined) {
  const lists = new Map(known?.items.map(({ id, signedList }) => [id, signedList]));
  return event.type === 'VotesReported'
    ? lists.set(event.data.itemId, withSealPlaces(event.data.evidence, event))
    : lists;
}

function toMeeting(consortium: Consortium, id: string, lists: ReturnType<typeof signedLists>) {
  const meeting = consortium.meetings.get(id);
  if (!meeting) return undefined;
  const { title, startsAt, endsAt, byTellers, secondCallOf, items, proxies, opened } = meeting;
  return {
    id,
    title,
    startsAt,
    endsAt,
    ...(byTellers && { byTellers }),
    isSecondCall: secondCallOf !== undefined,
    ...ifSet({ secondCallOf }),
    isCalledAgain: isCalledAgain(consortium, id),
    items: [...items].map(([itemId, item]) => ({
      id: itemId,
      motion: item.motion,
      result: item.result ?? null,
      reportId: isCounted(item) ? null : (item.report?.reportId ?? null),
      signedList: item.report ? (lists.get(itemId) ?? null) : null,
      ballots: opened ? ballotsOn(consortium, meeting, item).map(toBallot) : [],
      // The presence, while voting is open.
      standing: opened && !isCounted(item) ? turnoutOf(consortium, meeting, item) : null,
    })),
    proxies: [...proxies].map(([enterpriseId, proxyId]) => ({ enterpriseId, proxyId })),
  };
}

const toBallot = ({ choice, proxyId, ...ballot }: ReturnType<typeof ballotsOn>[number]) => ({
  ...ballot,
  choice: choice ?? null,
  hasVoted: choice !== undefined,
  ...ifSet({ proxyId }),
});

/** The holders whose number of shares changed, with their new number. */
function changedHoldings(before: ConsortiumState, { shares }: Consortium): [string, number][] {
  // States are never changed in place, so the same object means that no shares changed.
  if (before.status === 'ABSENT' || before.shares === shares) return [];
  const all = uniq([...before.shares.keys(), ...shares.keys()]);
  const changed = all.filter((id) => before.shares.get(id) !== shares.get(id));
  return changed.map((id) => [id, shares.get(id, 0)]);
}
