// The next step of a round, whoever has to take it.
import { Type } from '@sinclair/typebox';
import { awaitsInvoice, instantSchema, isBusy, isCalledOff, orderDueAt } from '@jointly/domain';
import { described, nullable, type Instant } from '@jointly/kernel';
import { defineDocument, orderRoundShape } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { defineField } from '../../core/fields/define-field';
import { loadRound, type LoadedRound } from './reading';

const nextStepShape = defineDocument('RoundStep', 'What has to happen next in a round, whoever does it.', {
  command: nullable(
    Type.String(),
    'The mutation: setBasket, decide, placeRoundOrder, recordRoundReceipt, recordRoundInvoice or billRound. Null for the few seconds in which members’ parts are still being recorded.',
  ),
  dueAt: nullable(instantSchema, 'Its deadline, or when the goods are expected.'),
  isCorrection: described(Type.Boolean(), 'Whether members were billed before.'),
});

interface Step {
  /** The next mutation. Null while the server is at work. */
  readonly command: string | null;
  readonly dueAt?: Instant | undefined;
}

/** Finds the next mutation that the round needs, with its deadline. Returns undefined if the round is over. */
function findNextStep({ round, articles }: LoadedRound): Step | undefined {
  if (isCalledOff(round)) return undefined;
  // A round is busy while the server still records repriced baskets, members' parts or members' invoices.
  if (isBusy(round)) return { command: null };
  if (round.status === 'OPEN') return { command: 'setBasket', dueAt: round.closesAt };
  // `words` are the entries from signed papers that wait for a second person.
  if (round.status === 'CLOSED')
    return { command: round.words.isEmpty() ? 'placeRoundOrder' : 'decide', dueAt: orderDueAt(round) };
  if (round.status === 'ORDERED') return { command: 'recordRoundReceipt', dueAt: round.deliveryAt };
  if (round.invoices.at(-1)?.approval === 'AWAITED') return { command: 'decide' };
  if (awaitsInvoice(round, articles)) return { command: 'recordRoundInvoice' };
  return round.isUnbilled ? { command: 'billRound' } : undefined;
}

export const nextStep = defineField(orderRoundShape, 'nextStep', {
  description: 'What has to happen next. Null if the round is over.',
  type: nextStepShape,
  nullable: true,
  waitsFor: [],
  async answer(_viewer, { id }, models) {
    const loadedRound = await loadRound(id, models);
    const step = findNextStep(loadedRound);
    if (!step) return null;
    return { command: step.command, dueAt: step.dueAt ?? null, isCorrection: loadedRound.round.billing !== undefined };
  },
});

/** The next step, if an officer has to take it. Waiting approvals are found from their proposals. */
export async function listOfficersSteps(id: string, models: ReadModels): Promise<string[]> {
  const command = findNextStep(await loadRound(id, models))?.command;
  return command && !['setBasket', 'decide'].includes(command) ? [command] : [];
}
