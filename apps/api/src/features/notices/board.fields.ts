// The notices that stand on a joint action's page or on the home page.
import { ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { idSchema, instantSchema, isNoticeKept, personIdSchema, SendNotice, type SentNotice } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { daysBefore, described, nullable, sealedAt, type Instant } from '@jointly/kernel';
import { defineDocument, directory, sealedText } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { filterAsync } from '../../core/queries/filter-async';
import { refusalNow } from '../../core/queries/refusal';
import type { Viewer } from '../../core/rights/viewer';
import { loadNotices } from '../messages/notices';
import { listParticipants } from './participants';

const noticeShape = defineDocument('Notice', 'What an officer told members, in their own words.', {
  id: described(idSchema, 'What `withdrawNotice` takes as `noticeId`.'),
  text: described(sealedText, 'Plain text, which a client must not read as markup. Null if its author was erased.'),
  writtenById: described(personIdSchema, 'The officer.'),
  sentAt: described(instantSchema, 'When the officer wrote it.'),
  subjectId: nullable(idSchema, 'The joint action or quality mark. Null for a notice to all members.'),
  isRecent: described(Type.Boolean(), 'True for 5 days, or for 14 if it is to all members. Pages fold older ones.'),
});

const boardShape = defineDocument('NoticeBoard', 'The notices of a joint action, or those to all members.', {
  notices: described(
    Type.Array(noticeShape),
    'The newest 20, the newest first. A notice to all stays for 14 days, any other for a year.',
  ),
  mayWrite: described(Type.Boolean(), 'Whether the viewer may send and withdraw notices here.'),
});

const mostShown = 20;

const isRecent = ({ actionId, sentAt }: SentNotice, now: Instant): boolean =>
  sentAt > daysBefore(now, actionId ? 5 : 14);

export class NoticeArgs {
  @OptionalArg(ID, 'The joint action or quality mark. Absent for notices to all members.')
  actionId?: string | null;
}

class BoardArgs extends NoticeArgs {
  @OptionalArg(Boolean, 'Adds the recent notices of all joint actions in which the viewer’s enterprises take part.')
  withOwnActions?: boolean | null;
}

/** The limit on the rate does not count here, since an officer can still withdraw a notice. */
export async function mayWriteNotices(actionId: string | undefined, viewer: Viewer, models: ReadModels) {
  const refusal = await refusalNow(SendNotice, { actionId }, viewer, models);
  return !refusal || refusal.code === 'TOO_MANY_NOTICES';
}

const takesPart = (actionId: string | undefined, viewer: Viewer, models: ReadModels): Promise<boolean> =>
  viewer.once(takesPart, actionId ?? '', async () => {
    const participants = await listParticipants(actionId, models);
    return (await viewer.ownEnterprises()).some((member) => participants.includes(member));
  });

/** Besides the members that a notice is for, the officers who run the action or hand out its goods read it. */
async function isReader(actionId: string | undefined, viewer: Viewer, models: ReadModels): Promise<boolean> {
  if (viewer.hasOfficeAnywhere) {
    if (!actionId || (await viewer.within(actionId)).holds('COORDINATOR', 'TREASURER', 'INSPECTOR')) return true;
  }
  return takesPart(actionId, viewer, models);
}

export const noticeBoard = defineField('Query', 'noticeBoard', {
  description: 'Officers’ notices. Only officers and the members that they are for see them.',
  type: boardShape,
  args: BoardArgs,
  cost: 100,
  waitsFor: [directory],
  async answer(viewer, args, models) {
    const actionId = args.actionId ?? undefined;
    const now = models.clock.now();
    const mayWrite = await mayWriteNotices(actionId, viewer, models);
    const standing = (await loadNotices(models)).filter(
      (notice) => !notice.isWithdrawn && (notice.actionId ? isNoticeKept(notice, now) : isRecent(notice, now)),
    );
    const shown = await filterAsync(standing, async (notice) => {
      if (notice.actionId === actionId) return mayWrite || isReader(actionId, viewer, models);
      return (
        Boolean(args.withOwnActions && notice.actionId) &&
        isRecent(notice, now) &&
        takesPart(notice.actionId, viewer, models)
      );
    });
    const notices = shown.slice(0, mostShown).map((notice) => ({
      id: notice.noticeId,
      text: sealedAt(notice.text, notice),
      writtenById: notice.personId,
      sentAt: notice.sentAt,
      subjectId: notice.actionId ?? null,
      isRecent: isRecent(notice, now),
    }));
    return { notices, mayWrite };
  },
});
