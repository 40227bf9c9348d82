import { AnswerFinding, refusal } from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import { isRepeat } from '../../core/commands/handler';
import { mutation } from '../../core/commands/mutation';
import { isUnknownFinding } from './finding.fields';

export const findingMutations = [
  mutation(AnswerFinding, {
    handle: async (work, data) => {
      const isUnknown = await work.ask(isUnknownFinding, data['findingId'] as string);
      if (isUnknown && !(await isRepeat(work, AnswerFinding, data)))
        throw new MalformedCommand([refusal('NOT_FOUND', { thing: 'finding', field: 'findingId' })]);
      return work.send(AnswerFinding, data);
    },
  }),
];
