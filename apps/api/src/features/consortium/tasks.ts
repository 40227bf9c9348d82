// What officers and members have to do in consortia and their meetings. Most tasks name a command and its input, and
// are shown only if the viewer may send that command.
import {
  CastBallot,
  consortium,
  CountVotes,
  GiveProxy,
  RecordMinutes,
  ReportVotes,
  SignStatutes,
  type Consortium,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { wholeList, type MeetingDocument } from '@jointly/read-models';
import { days, later } from '@jointly/kernel';
import { flatMapAsync } from 'es-toolkit';
import type { CommandTarget, Listed, Steps, FurtherParts } from '../joint-actions/kind';
import { findNextSteps } from '../joint-actions/next-step';
import { askToAnswer, type FindTasks, type FoundTask, type PossibleTask } from '../joint-actions/tasks';
import { partsOfConsortium } from './consortium.fields';

export const consortiumCommands: CommandTarget = {
  aggregate: consortium,
  id: 'consortiumId',
  parts: partsOfConsortium,
  memberTraits({ charges, shares, signatures }: Consortium) {
    const correctableCharges = charges.valueSeq().filter(({ isCorrectable }) => isCorrectable);
    const correctable = new Set(correctableCharges.map(({ enterpriseId }) => enterpriseId));
    return (member) => [signatures.has(member), shares.has(member), correctable.has(member)];
  },
  furtherParts: {
    buyerId: ({ signatures }, member) => signatures.filter(({ sellerId }) => sellerId === member).keys(),
    decisionId: ({ officerDecisions }) => officerDecisions?.keys(),
    guaranteeId: ({ guarantees, earlierGuarantees = [] }) =>
      [...guarantees, ...earlierGuarantees].map(([guaranteeId, { enterpriseId }]) => ({ guaranteeId, enterpriseId })),
  } satisfies FurtherParts<Consortium>,
};

/** Finds the invitations to meetings. An invitation is a task until the meeting begins or the member names a proxy. */
export const findInvitations: FindTasks = async ({ own: ownEnterprises, models }) => {
  const now = models.clock.now();
  return (await models.consortia.meetingsEndingAfter(now))
    .filter(({ startsAt }) => startsAt > now)
    .flatMap(({ id: subjectId, consortiumId, startsAt: dueAt, proxies }) =>
      askToAnswer(ownEnterprises, proxies, {
        definition: GiveProxy,
        input: { consortiumId, meetingId: subjectId },
        subjectId,
        dueAt,
      }),
    );
};

/** Whether the enterprise may vote on the item, and has neither voted nor named a proxy. */
const awaitsVote = ({ ballots }: MeetingDocument['items'][number], enterpriseId: string): boolean =>
  ballots.some((ballot) => ballot.enterpriseId === enterpriseId && ballot.choice === null && !ballot.proxyId);

/** Meetings with an item on which an enterprise has not voted. Votes that tellers count are not cast here. */
export const findVotesToCast: FindTasks = async ({ own: ownEnterprises, models }) => {
  const meetings = await models.consortia.meetingsEndingAfter(models.clock.now());
  return meetings
    .filter(({ byTellers }) => !byTellers)
    .flatMap(({ id: subjectId, consortiumId, endsAt: dueAt, items }) =>
      ownEnterprises.flatMap((enterpriseId) => {
        const item = items.find((candidate) => awaitsVote(candidate, enterpriseId));
        if (!item) return [];
        const input = { consortiumId, itemId: item.id, enterpriseId };
        return { definition: CastBallot, input, subjectId, dueAt, enterpriseId };
      }),
    );
};

/** For this long after a meeting, officers are asked for the tellers' counts and the minutes. */
const timeToRecordMeeting = days(30);

/** Meetings that need their counts or, after all decisions, the signed minutes. */
export const findMeetingsToRecord: FindTasks = async ({ models }) => {
  const earliestEnd = later(models.clock.now(), -timeToRecordMeeting);
  const meetings = await models.consortia.meetingsEndingAfter(earliestEnd);
  return meetings.flatMap((meeting): PossibleTask | [] => {
    const { id: subjectId, consortiumId, byTellers, isReadyToCount, items, minutes } = meeting;
    if (isReadyToCount) return { definition: CountVotes, input: { consortiumId, meetingId: subjectId }, subjectId };
    // An item has a `standing` while its vote is open, and a `reportId` once the tellers' count is recorded.
    const uncountedItem = byTellers && items.find(({ standing, reportId }) => standing && !reportId);
    if (uncountedItem) return { definition: ReportVotes, input: { consortiumId, itemId: uncountedItem.id }, subjectId };
    const hasUndecidedItem = items.some(({ result }) => !result);
    if (minutes || hasUndecidedItem) return [];
    return { definition: RecordMinutes, input: { consortiumId, meetingId: subjectId }, subjectId };
  });
};

/**
 * Lists the names of the mutations that are due in a consortium. A step that is not due is `false`. The founders first
 * sign and pay. After the registration, a meeting elects the officers, who then make the payments that are decided.
 */
export async function listConsortiumSteps(id: string, models: ReadModels, { phase }: Listed): Promise<Steps> {
  const openItems = await models.accounts.items({ first: 1 }, { actionId: id, open: true });
  const [meeting] = (await models.consortia.meetings(id, { first: 1 })).entries;
  const hasPendingMeeting = meeting && !meeting.isCancelled && meeting.items.some(({ result }) => !result);
  // The last meeting of a consortium that is wound up approves its accounts.
  const needsMeeting = phase === 'REGISTERED' || phase === 'DISSOLVING';
  const meetingStep = hasPendingMeeting ? 'castBallot' : 'callMeeting';
  const hasUnpaidItems = openItems.entries.length > 0;
  return [isSigning(phase) && 'foundConsortium', hasUnpaidItems && 'enterPayments', needsMeeting && meetingStep];
}

const isSigning = (phase: string): boolean => phase === 'PROPOSED' || phase === 'SIGNING';

/** Finds the statutes that members have to sign, the registrations that are due, and the officers' next steps. */
export const findConsortiumTasks: FindTasks = async (search) => {
  const { viewer, own: ownEnterprises, models } = search;
  const { entries } = await models.consortia.newest(wholeList);
  const foundingTasks = await flatMapAsync(
    entries,
    async ({ id, phase, signatures, registrationDueAt: dueAt }): Promise<FoundTask[]> => {
      const task = { subjectId: id, dueAt };
      const validSignatures = signatures.filter(({ isOutdated }) => !isOutdated);
      if (isSigning(phase))
        return askToAnswer(ownEnterprises, validSignatures, {
          ...task,
          definition: SignStatutes,
          dismissalId: id,
          input: { consortiumId: id },
        });
      if (phase !== 'FOUNDED') return [];
      // The command can't be checked in advance, since it names an enterprise that does not exist yet.
      const isCoordinator = (await viewer.within(id)).holds('COORDINATOR');
      return isCoordinator ? [{ ...task, command: 'registerConsortium' }] : [];
    },
  );
  return [...foundingTasks, ...(await findNextSteps(entries, search))];
};
