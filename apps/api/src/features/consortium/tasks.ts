// What officers and members have to do in consortia and their meetings.
import { CastBallot, consortium, GiveProxy, RecordMinutes, ReportVotes, SignStatutes } from '@jointly/domain';
import { days, later } from '@jointly/kernel';
import { flatMapAsync } from 'es-toolkit';
import type { CommandTarget } from '../joint-actions/kind';
import { findNextStep } from '../joint-actions/next-step';
import { askToAnswer, searchLimit, type FindTasks, type PossibleTask } from '../joint-actions/tasks';
import { partsOfConsortium } from './consortium.fields';

export const consortiumCommands: CommandTarget = {
  aggregate: consortium,
  id: 'consortiumId',
  parts: partsOfConsortium,
};

/** The invitation to a meeting stays until it begins, or until the member has named a proxy. */
export const findInvitations: FindTasks = async ({ own, models }) => {
  const now = models.clock.now();
  return (await models.consortia.meetingsUntil(now, searchLimit))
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

/** Meetings with an item on which an enterprise has not voted. Votes that tellers count are not cast here. */
export const findVotesToCast: FindTasks = async ({ own, models }) => {
  const meetings = await models.consortia.meetingsUntil(models.clock.now(), searchLimit);
  return meetings.flatMap(({ id: subjectId, consortiumId, endsAt: dueAt, byTellers, items }) =>
    (byTellers ? [] : own).flatMap((enterpriseId) => {
      const item = items.find(({ ballots }) =>
        ballots.some((one) => one.enterpriseId === enterpriseId && one.choice === null && !one.proxyId),
      );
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
  const meetings = await models.consortia.meetingsUntil(since, searchLimit);
  return meetings.flatMap(({ id: subjectId, consortiumId, byTellers, items, minutes }): PossibleTask | [] => {
    // An item has a `standing` while its vote is open, and a `reportId` once the tellers' count is recorded.
    const uncounted = byTellers && items.find(({ standing, reportId }) => standing && !reportId);
    if (uncounted) return { definition: ReportVotes, input: { consortiumId, itemId: uncounted.id }, subjectId };
    if (minutes || items.some(({ result }) => !result)) return [];
    return { definition: RecordMinutes, input: { consortiumId, meetingId: subjectId }, subjectId };
  });
};

/** Consortia that can be founded because enough members signed, and those whose statutes an enterprise can sign. */
export const findFoundingTasks: FindTasks = async (search) => {
  const { own, models } = search;
  const { entries } = await models.consortia.newest({ first: searchLimit });
  const unfounded = entries.filter(({ phase }) => phase === 'PROPOSED' || phase === 'SIGNING');
  return [
    ...(await flatMapAsync(unfounded, ({ id }) => findNextStep(consortiumCommands, id, ['foundConsortium'], search))),
    ...unfounded.flatMap(({ id, signatures, registrationDueAt: dueAt }) =>
      askToAnswer(own, signatures, { definition: SignStatutes, input: { consortiumId: id }, subjectId: id, dueAt }),
    ),
  ];
};
