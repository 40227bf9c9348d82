// The next step of a round, and whose task it is.
import { Type } from '@sinclair/typebox';
import { agreedInvoice, instantSchema, isBusy, isCalledOff, orderDueAt, orderRound } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, nullable, type Instant } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import type { IdArgs } from '../../core/queries/arguments.graphql';
import { defineQuery } from '../../core/queries/queries';
import type { Viewer } from '../../core/queries/viewer';
import { actionsOn } from '../joint-actions/actions-on';
import type { CommandTarget } from '../joint-actions/kind';
import { searchLimit, type ToDo } from '../joint-actions/waiting';
import { loadRound, type Loaded } from './reading';

export const roundCommands: CommandTarget = {
  aggregate: orderRound,
  id: 'roundId',
  parts: async (viewer, id, models) => {
    const { invoices } = (await loadRound(viewer, id, models)).round;
    return { invoiceId: invoices.slice(-1).map(({ owed }) => owed.invoiceId) };
  },
};

export const nextStepShape = defineDocument('RoundStep', 'What has to happen next in a round, whoever does it.', {
  command: nullable(
    Type.String(),
    'The mutation: setBasket, decide, placeRoundOrder, recordRoundReceipt, recordRoundInvoice or billRound. Null for the few seconds in which members’ parts are still being recorded.',
  ),
  dueAt: nullable(instantSchema, 'Its deadline, or when the goods are expected.'),
  isCorrection: described(Type.Boolean(), 'Whether members were billed before.'),
});

function commandFor({
  round,
  articles,
}: Loaded): readonly [command: string | null, dueAt?: Instant | undefined] | undefined {
  if (isCalledOff(round)) return undefined;
  if (isBusy(round)) return [null];
  if (round.status === 'OPEN') return ['setBasket', round.closesAt];
  if (round.status === 'CLOSED') return [round.words.isEmpty() ? 'placeRoundOrder' : 'decide', orderDueAt(round)];
  if (round.status === 'ORDERED') return ['recordRoundReceipt', round.deliveryAt];
  if (!round.isUnbilled) return undefined;
  if (round.invoices.at(-1)?.approval === 'AWAITED') return ['decide'];
  const needsInvoice = round.invoices.length === 0 && agreedInvoice(round, articles).lines.length > 0;
  return [needsInvoice ? 'recordRoundInvoice' : 'billRound'];
}

export const nextStep = defineQuery({
  waitsFor: [],
  answer: async (viewer, { id }: IdArgs, models) => {
    const loaded = await loadRound(viewer, id, models);
    const [command, dueAt = null] = commandFor(loaded) ?? [];
    return command === undefined ? null : { command, dueAt, isCorrection: loaded.round.billing !== undefined };
  },
});

/** The next steps that are the viewer's. A step is theirs also if they have to correct something before it. */
export async function stepsToRun(viewer: Viewer, models: ReadModels): Promise<ToDo[]> {
  if (!viewer.hasOfficeAnywhere) return [];
  const { entries } = await models.orderRounds.rounds(viewer.association, { first: searchLimit }, { work: 'WAITS' });
  const found = entries.map(async ({ id }): Promise<ToDo[]> => {
    const { command, dueAt = null } = (await nextStep.answer(viewer, { id }, models)) ?? {};
    const [action] = command ? await actionsOn(roundCommands, { roundId: id }, viewer, models, [command]) : [];
    return action && action.refusal?.remedy !== 'ASK_SOMEBODY'
      ? [{ command: action.command, dueAt, subjectId: id }]
      : [];
  });
  return (await Promise.all(found)).flat();
}
