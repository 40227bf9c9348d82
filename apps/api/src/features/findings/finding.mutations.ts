import { AnswerFinding } from '@jointly/domain';
import { isRepeat, unknownId } from '../../core/commands/handler';
import { mutation } from '../../core/commands/mutation';
import { isUnknownFinding } from './finding.fields';

export const findingMutations = [
  mutation(AnswerFinding, {
    handle: async (work, data) => {
      const isUnknown = await work.ask(isUnknownFinding, data['findingId'] as string);
      // A request that is sent again must get its first answer, even if the finding has disappeared since.
      if (isUnknown && !(await isRepeat(work, AnswerFinding, data))) throw unknownId('finding', 'findingId');
      return work.send(AnswerFinding, data);
    },
  }),
];
