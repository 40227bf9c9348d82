import { AnswerFinding, refusal } from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import { mutation } from '../../core/commands/mutation';
import { isUnknownFinding } from './finding.fields';

export const findingMutations = [
  mutation(AnswerFinding, {
    handle: async ({ send, ask }, data) => {
      if (await ask(isUnknownFinding, data['findingId'] as string))
        throw new MalformedCommand([refusal('NOT_FOUND', { thing: 'finding', field: 'findingId' })]);
      return send(AnswerFinding, data);
    },
  }),
];
