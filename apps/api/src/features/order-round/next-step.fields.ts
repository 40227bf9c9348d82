// The next step of a round, whoever has to take it.
import { Type } from '@sinclair/typebox';
import { awaitsInvoice, instantSchema, isBusy, isCalledOff, orderDueAt } from '@jointly/domain';
import { described, nullable, type Instant } from '@jointly/kernel';
import { defineDocument, orderRoundShape } from '@jointly/read-models';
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

/**
 * The next mutation and its deadline. The command is null while the server is at work. Undefined if the round is over.
 */
function commandFor({
  round,
  articles,
}: LoadedRound): readonly [command: string | null, dueAt?: Instant | undefined] | undefined {
  if (isCalledOff(round)) return undefined;
  if (isBusy(round)) return [null];
  if (round.status === 'OPEN') return ['setBasket', round.closesAt];
  if (round.status === 'CLOSED') return [round.words.isEmpty() ? 'placeRoundOrder' : 'decide', orderDueAt(round)];
  if (round.status === 'ORDERED') return ['recordRoundReceipt', round.deliveryAt];
  if (round.invoices.at(-1)?.approval === 'AWAITED') return ['decide'];
  if (awaitsInvoice(round, articles)) return ['recordRoundInvoice'];
  return round.isUnbilled ? ['billRound'] : undefined;
}

export const nextStep = defineField(orderRoundShape, 'nextStep', {
  description: 'What has to happen next. Null if the round is over.',
  type: nextStepShape,
  nullable: true,
  waitsFor: [],
  async answer(_viewer, { id }, models) {
    const loaded = await loadRound(id, models);
    const [command, dueAt = null] = commandFor(loaded) ?? [];
    return command === undefined ? null : { command, dueAt, isCorrection: loaded.round.billing !== undefined };
  },
});
