// One invoice for several rounds is recorded as a part in each of them. Each other round gets the amount that was
// agreed for it, and the round that the mutation names gets the rest. If an invoice of 1,000 also covers a round that
// awaits 400, the named round is invoiced 600.
import { mapAsync, minBy, omit, sumBy, uniq } from 'es-toolkit';
import {
  applyStatedFigures,
  calculateInvoiceGross,
  idSchema,
  listSchema,
  RecordRoundInvoice,
  roundRefusal,
  uninvoiced,
  uninvoicedWithFreeDeposits,
  type StatedInvoiceFigures,
} from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import type { ReadModels } from '@jointly/installation';
import { money, optional, orThrow, type Money } from '@jointly/kernel';
import { orderRounds } from '@jointly/read-models';
import { allOrNothing, CommandRefused, unknownId, type MutationHandler } from '../../core/commands/handler';
import { defineQuery } from '../../core/queries/query';
import { loadRound } from './reading';
import { sendUnlessCounted } from '../recorded-action/repeats/refusing';

export const otherRoundsField = {
  otherRoundIds: optional(
    listSchema(idSchema, 30),
    'The supplier’s other rounds that the invoice covers as agreed. `total` is then the whole invoice, and all differences belong to this round.',
  ),
};

type Input = Pick<StatedInvoiceFigures, 'lines' | 'freight' | 'freeLines'> & {
  roundId: string;
  number: string;
  total: Money;
  otherRoundIds: string[];
  isPart?: boolean;
};

/** The invoice with this number is ignored, so that the amounts are the same if the mutation is sent again. */
async function loadWithoutInvoice(id: string, number: string, models: ReadModels) {
  const { round, articles } = await loadRound(id, models);
  return { round: { ...round, invoices: round.invoices.filter(({ owed }) => owed.number !== number) }, articles };
}

/**
 * Finds the amount that each other round still expects to be invoiced. That includes the deposits on free goods, if the
 * invoice then comes nearer to its total.
 */
const findParts = defineQuery({
  waitsFor: [orderRounds],
  async answer(_viewer, input: Input, models) {
    const { roundId, number, otherRoundIds, total } = input;
    const [mainRound] = await models.orderRounds.roundsById([roundId]);
    const namedRounds = await models.orderRounds.roundsById(otherRoundIds);
    const otherRounds = namedRounds.filter(
      ({ id, agreementId, receivedAt }) => id !== roundId && agreementId === mainRound?.agreementId && receivedAt,
    );
    const others = await mapAsync(otherRounds, ({ id }) => loadWithoutInvoice(id, number, models));
    const listParts = (read: typeof uninvoiced) =>
      others.map(({ round, articles }) => ({
        roundId: round.roundId,
        total: money(calculateInvoiceGross(round, read(round, articles)), round.currency),
      }));
    if (!mainRound?.receivedAt || others.every(({ round }) => !round.receipt?.free?.size)) return listParts(uninvoiced);
    const { round, articles } = await loadWithoutInvoice(roundId, number, models);
    const stated = { ...input, lines: input.lines.filter(({ article }) => articles.has(article)) };
    const distance = (read: typeof uninvoiced) => {
      const ownPart = calculateInvoiceGross(round, applyStatedFigures(round, articles, read(round, articles), stated));
      return Math.abs(ownPart + sumBy(listParts(read), (part) => part.total.minor) - total.minor);
    };
    return listParts(minBy([uninvoiced, uninvoicedWithFreeDeposits], distance) ?? uninvoiced);
  },
});

/** Records the invoice's part in each other round, and then the rest in the round that the mutation names. */
const recordParts = allOrNothing(async (work, data) => {
  const { ask, send } = work;
  const { total, otherRoundIds, isPart = false } = data as Input;
  const parts = await ask(findParts, data as Input);
  const isRoundMissing = parts.length < uniq(otherRoundIds).length;
  const isCreditNote = 'credits' in data;
  const namesSupplier = 'supplierId' in data;
  const canBeSplit = !isCreditNote && !namesSupplier;
  if (isRoundMissing || !canBeSplit) throw unknownId('order round', 'otherRoundIds');
  const invoiceInput = omit(data, ['otherRoundIds']);
  const totalOfOtherRounds = sumBy(parts, (part) => part.total.minor);
  // `isPart` allows an invoice number that another round has used. The first part gets it only if the input has it, so
  // that a number which was used before is refused.
  for (const [index, part] of parts.entries()) {
    const partInput = {
      ...omit(invoiceInput, ['freight', 'freeLines']),
      ...part,
      lines: [],
      isPart: isPart || index > 0,
    };
    await sendUnlessCounted(work, RecordRoundInvoice, partInput, part.roundId);
  }
  const restAmount = money(Math.max(0, total.minor - totalOfOtherRounds), total.currency);
  return send(RecordRoundInvoice, { ...invoiceInput, total: restAmount, isPart: true }).catch((error: unknown) => {
    const refusal = error instanceof CommandRefused ? error.outcome.refusal : undefined;
    if (refusal?.code !== 'WRONG_TOTAL') throw error;
    // The refusal names the expected total of this round's part. The person typed the total of the whole invoice, so
    // the parts of the other rounds are added.
    const expectedRest = orThrow(refusal.values, 'the values of a refusal')['sum'] as Money;
    const sum = money(expectedRest.minor + totalOfOtherRounds, total.currency);
    throw new MalformedCommand([roundRefusal('WRONG_TOTAL', { sum })]);
  });
});

export const recordInvoice: MutationHandler = (work, data) =>
  (data as Partial<Input>).otherRoundIds?.length
    ? recordParts(work, data)
    : sendUnlessCounted(work, RecordRoundInvoice, omit(data, ['otherRoundIds']));
