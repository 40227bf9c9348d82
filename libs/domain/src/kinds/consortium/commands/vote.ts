// Commands for voting at a meeting. Either each member casts its ballot in Jointly, or tellers count the votes in the
// room, and a second person confirms their report. A member can give a proxy to another member, the holder, which then
// votes for it. A meeting has the field `opened` once it has begun.
import { sum } from 'es-toolkit';
import { accept, described, newId, optional, orThrow, recordAs, type EnterpriseId } from '@jointly/kernel';
import { isNotClusterAgent } from '../../../authority';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { ByEnterprise } from '../../../framework/lookups';
import { noSuch } from '../../../framework/refusals';
import { enterpriseIdSchema, idSchema } from '../../../framework/schemas';
import { evidenceSchema } from '../../../parts/evidence';
import { BallotCast, countFields } from '../events';
import { refusal } from '../refusals';
import { countConfirmedEvents, findElectorate, isCounted } from '../rules/votes';
import type { Consortium } from '../state/consortium';
import { requireStatutesRule, ruleValue } from '../state/statutes';
import {
  memberConsortiumCommand,
  consortiumCommand,
  isOfficerOrCoordinator,
  consortiumApproval,
  type ConsortiumRule,
} from './consortium-command';
import type { Count } from '../events/meeting';

interface ProxyData extends ByEnterprise {
  readonly meetingId: string;
  readonly holderId?: EnterpriseId;
}

const canBeRepresented: ConsortiumRule<ProxyData> = ({ meetings, shares }, { data, now }) => {
  const meeting = meetings.get(data.meetingId);
  if (!meeting) return noSuch('meeting', 'meetingId');
  // Proxies can still be given during the meeting. Clients rely on the code MEETING_BEGAN for one that is over.
  const isOver = meeting.endsAt <= now;
  if (isOver) return refusal('MEETING_BEGAN');
  if (!shares.has(data.enterpriseId)) return refusal('NOT_A_SHAREHOLDER');
  // Without a holder, the member withdraws its proxy.
  if (data.holderId === undefined) return undefined;
  const isOtherMember = data.holderId !== data.enterpriseId && shares.has(data.holderId);
  return isOtherMember ? undefined : refusal('NOT_A_SHAREHOLDER', { field: 'holderId' });
};

/** A proxy that would not be counted is refused at once, so that the member can still choose somebody else. */
const proxyWillCount: ConsortiumRule<ProxyData> = (consortium, { data: { meetingId, enterpriseId, holderId } }) => {
  // `proxies` maps each represented member to its holder. A holder can't be represented itself.
  const { proxies, opened } = getOrThrow(consortium.meetings, meetingId);
  if (holderId === undefined) return undefined;
  const isHolderRepresented = proxies.has(holderId);
  if (isHolderRepresented) return refusal('PROXY_HANDED_ON');
  const representsOthers = proxies.some((holder) => holder === enterpriseId);
  if (representsOthers) return refusal('HOLDS_PROXIES');
  // Once the meeting has begun, the statutes apply as they were at its beginning.
  const limit = requireStatutesRule(opened?.statutes ?? consortium, 'PROXIES');
  const otherProxies = proxies.count((holder, id) => holder === holderId && id !== enterpriseId);
  return otherProxies < ruleValue(limit)
    ? undefined
    : refusal('TOO_MANY_PROXIES', { most: limit.value, clause: limit.clause });
};

export const GiveProxy = memberConsortiumCommand({
  type: 'GiveProxy',
  description:
    'A member lets another one vote for it at one meeting. This is possible until the meeting ends. Its own ballot takes precedence. The statutes limit for how many others a member can vote. It takes two people unless the member’s own delegate does it.',
  fields: {
    meetingId: described(idSchema, 'The meeting, by the id that it got when it was called.'),
    holderId: optional(enterpriseIdSchema, 'The member that votes for it. Absent to withdraw the proxy.'),
  },
  mandate: 'VOTE',
  // If this is recorded from a signed paper, another person has to confirm it.
  binds: true,
  replacesUnconfirmed: 'SAME_MATTER',
  rules: [canBeRepresented, proxyWillCount],
  decide: recordAs('ProxyGiven'),
});

interface OnItem {
  readonly itemId: string;
}

/** An item on an agenda, with its meeting. */
function findItem({ meetings }: Consortium, { itemId }: OnItem) {
  for (const [meetingId, meeting] of meetings) {
    const item = meeting.items.get(itemId);
    if (item) return { meetingId, meeting, item };
  }
  return undefined;
}

/** Returns the item with its meeting. Use it after the rule `isOpenForVotes`, which refuses an unknown item. */
const requireItem = (consortium: Consortium, data: OnItem) =>
  orThrow(findItem(consortium, data), 'the item on the agenda');

/** Makes the rule that the meeting has begun, that it votes in the given way, and that the item is not counted yet. */
const isOpenForVotes =
  ({ byTellers }: { readonly byTellers: boolean }): ConsortiumRule<OnItem> =>
  (consortium, { data }) => {
    const { meeting, item } = findItem(consortium, data) ?? {};
    if (!meeting || !item) return noSuch('item on an agenda', 'itemId');
    if (!meeting.opened || isCounted(item)) return refusal('NOT_VOTED_ON');
    const votingMethod = meeting.byTellers ? 'counted by tellers' : 'cast here, one by one';
    return meeting.byTellers === byTellers ? undefined : refusal('VOTED_ON_ELSEWHERE', { how: votingMethod });
  };

const hasAVote: ConsortiumRule<OnItem & ByEnterprise> = (consortium, { data }) => {
  const { meeting, item } = requireItem(consortium, data);
  return findElectorate(consortium, meeting, item).has(data.enterpriseId) ? undefined : refusal('NO_VOTE');
};

const itemId = described(idSchema, 'The item on the agenda.');

export const CastBallot = memberConsortiumCommand({
  type: 'CastBallot',
  description:
    'A member votes on an item of the agenda. It can change its vote until the votes are counted. It takes two people unless the member’s own delegate does it.',
  fields: { itemId, choice: BallotCast.schema.properties.choice },
  mandate: 'VOTE',
  binds: true,
  replacesUnconfirmed: 'SAME_MATTER',
  rules: [isOpenForVotes({ byTellers: false }), hasAVote],
  decide: ({ data }, consortium) => {
    const { meetingId } = requireItem(consortium, data);
    return accept({ type: 'BallotCast', data: { ...data, meetingId } });
  },
});

const isNotReported: ConsortiumRule<OnItem> = (consortium, { data }) =>
  requireItem(consortium, data).item.report ? refusal('REPORTED_ALREADY') : undefined;

const isPossibleCount: ConsortiumRule<OnItem & Count> = (consortium, { data }) => {
  const { meeting, item } = requireItem(consortium, data);
  const electorate = sum([...findElectorate(consortium, meeting, item).values()]);
  const reportedVotes = data.votesFor + data.votesAgainst + data.abstained;
  return reportedVotes <= electorate ? undefined : refusal('COUNT_TOO_HIGH', { electorate });
};

export const ReportVotes = consortiumCommand({
  type: 'ReportVotes',
  description:
    'An officer or a coordinator reports the votes that tellers counted in the room. The result counts once another person has compared it with the signed list.',
  fields: {
    itemId,
    ...countFields,
    evidence: described(evidenceSchema, 'The list with the count and the signatures of everybody present.'),
  },
  allowed: [isNotClusterAgent],
  rules: [isOfficerOrCoordinator, isOpenForVotes({ byTellers: true }), isNotReported, isPossibleCount],
  decide: ({ id, data }, consortium) => {
    const { meetingId } = requireItem(consortium, data);
    return accept({ type: 'VotesReported', data: { ...data, meetingId, reportId: newId('report', id) } });
  },
});

/** The item on an agenda for which tellers reported this count, if it is not confirmed yet. */
const findReportedItem = ({ meetings }: Consortium, { reportId }: { readonly reportId: string }) => {
  for (const [meetingId, meeting] of meetings) {
    for (const [id, item] of meeting.items) {
      if (item.report?.reportId === reportId && !isCounted(item)) return { meetingId, itemId: id, ...item };
    }
  }
  return undefined;
};

const requireReportedItem = (consortium: Consortium, data: { readonly reportId: string }) =>
  orThrow(findReportedItem(consortium, data), 'the item of the tellers’ count');

/** The two commands by which a second person decides on the tellers' report. Its reporter can't confirm it. */
export const [ConfirmVotes, RejectVotes] = consortiumApproval({
  fields: { reportId: described(idSchema, 'The count.') },
  allowed: [isNotClusterAgent],
  rules: [isOfficerOrCoordinator],
  findProposal: (consortium, data) => findReportedItem(consortium, data)?.report ?? noSuch('count', 'reportId'),
  approve: {
    type: 'ConfirmVotes',
    description:
      'Another person confirms that the tellers’ count matches the signed list. This decides the vote. Several candidates for an office are decided with the last of their counts.',
    decide: ({ now, data }, consortium) => {
      const { meetingId, itemId } = requireReportedItem(consortium, data);
      return accept(...countConfirmedEvents(consortium, { ...data, meetingId, itemId }, now));
    },
  },
  reject: {
    type: 'RejectVotes',
    description:
      'Another person rejects a count that does not match the signed list. The tellers have to report again.',
    decide: ({ data }, consortium) => {
      const { meetingId, itemId } = requireReportedItem(consortium, data);
      return accept({ type: 'ReportRejected', data: { ...data, meetingId, itemId } });
    },
  },
});
