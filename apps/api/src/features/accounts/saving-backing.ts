// The field `savingBacking`, which several types share. It splits a saving by the evidence that its trades took place:
// payments in the books, members' confirmations, or only the officers' entries.
import type { ResultLine } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { described, moneySchema, type Instant } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { requireAssociation } from '../../core/queries/states';

const backingShape = defineDocument(
  'SavingBacking',
  'What shows that trades took place. The parts add up to `saved`, and each lies between zero and it.',
  {
    inBooks: described(
      moneySchema,
      'Members or buyers paid their bills into these books, and no cost was settled without evidence. A payment counts only with evidence, and a set-off is none.',
    ),
    confirmedByMembers: described(
      moneySchema,
      'Not proven by payments, but a member that is no officer’s firm confirmed its part or reported its payment.',
    ),
    officersWord: described(moneySchema, 'The rest, which has only the officers’ entries and papers.'),
  },
);

export const backingField = {
  description: 'The realised saving by what backs it. Null if that needs over 200,000 entries.',
  type: backingShape,
  nullable: true,
  cost: 1_000,
};

export async function readBacking(lines: readonly ResultLine[], models: ReadModels, asOf?: Instant) {
  const { currency } = await requireAssociation(models);
  return models.results.backing({ lines, currency, mandates: await models.directory.mandates() }, asOf);
}
