// What officers and members have to do in consortia and their meetings.
import { CastBallot, consortium, GiveProxy, RecordMinutes, ReportVotes, SignStatutes } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { wholeList, type MeetingDocument } from '@jointly/read-models';
import { days, later } from '@jointly/kernel';
import { flatMapAsync } from 'es-toolkit';
import type { CommandTarget, Listed, Steps } from '../joint-actions/kind';
import { findNextSteps } from '../joint-actions/next-step';
import { askToAnswer, type FindTasks, type FoundTask, type PossibleTask } from '../joint-actions/tasks';
import { partsOfConsortium } from './consortium.fields';

export const consortiumCommands: CommandTarget = {
  aggregate: consortium,
  id: 'consortiumId',
  parts: partsOfConsortium,
};

/** The invitation to a meeting stays until it begins, or until the member has named a proxy. */
export const findInvitations: FindTasks = async ({ own, models }) => {
  const now = models.clock.now();
  return (await models.consortia.meetingsUntil(now))
    .filter(({ startsAt }) => startsAt > now)
    .flatMap(({ id: subjectId, consortiumId, startsAt: dueAt, proxies }) =>
      askToAnswer(own, proxies, {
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
export const findVotesToCast: FindTasks = async ({ own, models }) => {
  const meetings = await models.consortia.meetingsUntil(models.clock.now());
  return meetings
    .filter(({ byTellers }) => !byTellers)
    .flatMap(({ id: subjectId, consortiumId, endsAt: dueAt, items }) =>
      own.flatMap((enterpriseId) => {
        const item = items.find((candidate) => awaitsVote(candidate, enterpriseId));
        if (!item) return [];
        const input = { consortiumId, itemId: item.id, enterpriseId };
        return { definition: CastBallot, input, subjectId, dueAt, enterpriseId };
      }),
    );
};

/** How long after a meeting its papers are requested. */
const timeForPapers = days(30);

/** Meetings that need the tellers' counts or, after all decisions, the signed minutes. */
export const findMeetingsToRecord: FindTasks = async ({ models }) => {
  const since = later(models.clock.now(), -timeForPapers);
  const meetings = await models.consortia.meetingsUntil(since);
  return meetings.flatMap(({ id: subjectId, consortiumId, byTellers, items, minutes }): PossibleTask | [] => {
    // An item has a `standing` while its vote is open, and a `reportId` once the tellers' count is recorded.
    const uncounted = byTellers && items.find(({ standing, reportId }) => standing && !reportId);
    if (uncounted) return { definition: ReportVotes, input: { consortiumId, itemId: uncounted.id }, subjectId };
    if (minutes || items.some(({ result }) => !result)) return [];
    return { definition: RecordMinutes, input: { consortiumId, meetingId: subjectId }, subjectId };
  });
};

/** The founders sign and pay. After the registration, a meeting elects the officers, who then pay what is decided. */
export async function listConsortiumSteps(id: string, models: ReadModels, { phase }: Listed): Promise<Steps> {
  const openItems = await models.accounts.items({ first: 1 }, { actionId: id, open: true });
  const [meeting] = (await models.consortia.meetings(id, { first: 1 })).entries;
  const hasPendingMeeting = meeting && !meeting.isCancelled && meeting.items.some(({ result }) => !result);
  return [
    isSigning(phase) && 'foundConsortium',
    openItems.entries.length > 0 && 'enterPayments',
    // The last meeting of a consortium that is wound up approves its accounts.
    (phase === 'REGISTERED' || phase === 'DISSOLVING') && (hasPendingMeeting ? 'castBallot' : 'callMeeting'),
  ];
}

const isSigning = (phase: string): boolean => phase === 'PROPOSED' || phase === 'SIGNING';

/** Members sign the statutes. Officers take the next step. */
export const findConsortiumTasks: FindTasks = async (search) => {
  const { viewer, own, models } = search;
  const { entries } = await models.consortia.newest(wholeList);
  const founding = await flatMapAsync(
    entries,
    async ({ id, phase, signatures, registrationDueAt: dueAt }): Promise<FoundTask[]> => {
      const task = { subjectId: id, dueAt };
      const validSignatures = signatures.filter(({ isOutdated }) => !isOutdated);
      if (isSigning(phase))
        return askToAnswer(own, validSignatures, { ...task, definition: SignStatutes, input: { consortiumId: id } });
      if (phase !== 'FOUNDED') return [];
      // The command can't be checked in advance, since it names an enterprise that does not exist yet.
      const isCoordinator = (await viewer.within(id)).holds('COORDINATOR');
      return isCoordinator ? [{ ...task, command: 'registerConsortium' }] : [];
    },
  );
  return [...founding, ...(await findNextSteps(entries, search))];
};
