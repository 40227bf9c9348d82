import { newNoticeId, SendNotice, WithdrawNotice } from '@jointly/domain';
import { ifSet, oneLine } from '@jointly/kernel';
import { directory } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import { defineQuery } from '../../core/queries/query';
import { loadNotices } from '../messages/notices';
import { loadAudience } from './audience';

const recipientsOfNotice = defineQuery({
  waitsFor: [directory],
  latest: true,
  answer: async (_viewer, { actionId }: { readonly actionId?: string }, models) =>
    (await loadAudience(actionId, models)).recipients.map(({ personId }) => personId),
});

const actionOfNotice = defineQuery({
  waitsFor: [],
  isAboutViewer: () => true,
  answer: async (_viewer, id: string, models) =>
    (await loadNotices(models)).find(({ noticeId }) => noticeId === id)?.actionId,
});

export const noticeMutations = [
  mutation(SendNotice, {
    creates: ['noticeId', newNoticeId],
    normalize: async (data) => ({ ...data, text: oneLine(data['text'] as string) }),
    async handle(work, data) {
      // The dry run refuses a sender without the right before all members' contacts are read.
      await work.rehearsed().send(SendNotice, { ...data, recipientIds: [] });
      return work.send(SendNotice, { ...data, recipientIds: await work.ask(recipientsOfNotice, data) });
    },
  }),
  mutation(WithdrawNotice, {
    async handle({ ask, send }, data) {
      const actionId = await ask(actionOfNotice, data['noticeId'] as string);
      return send(WithdrawNotice, { ...data, ...ifSet({ actionId }) });
    },
  }),
];
