// Finds the deposits that a member has paid in all rounds of a book, with which its empties are compared.
import { Mutex, sortBy } from 'es-toolkit';
import {
  bookOf,
  calculateEmptiesRefund,
  listChanges,
  listTakenQuantities,
  readEmptiesEntry,
  RecordRoundEmpties,
  sumHeldDeposits,
  withCodes,
  type EmptiesInput,
  type FieldChange,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { ifSet, money, type RecordedEvent } from '@jointly/kernel';
import { orderRounds, type DepositsDocument } from '@jointly/read-models';
import type { MutationHandler } from '../../core/commands/handler';
import { defineQuery } from '../../core/queries/query';
import { asMoney } from './basket-view';
import { loadRound } from './reading';

async function listDeposits({ roundId, enterpriseId }: EmptiesInput, models: ReadModels) {
  const deposits = await models.orderRounds.memberDeposits(enterpriseId);
  return deposits.filter((entry) => bookOf(entry.roundId) === bookOf(roundId));
}

/** Empties count as soon as they are recorded, so that a refund can't be split over several rounds. */
async function sumHeldElsewhere(input: EmptiesInput, deposits: readonly DepositsDocument[], models: ReadModels) {
  let held = 0;
  for (const { roundId, billed, beyond, hasUnbilledEmpties } of deposits) {
    if (roundId === input.roundId) continue;
    const unbilled = hasUnbilledEmpties && (await loadRound(roundId, models));
    held += unbilled ? sumHeldDeposits(unbilled.round, unbilled.articles, input.enterpriseId) : billed + beyond;
  }
  return held;
}

/** Finds the tax on the same deposit in the member's last bill with it, or else in its goods of this round. */
async function findTaxRate(
  { roundId, enterpriseId, byDeposit }: EmptiesInput,
  deposits: readonly DepositsDocument[],
  models: ReadModels,
) {
  if (!byDeposit) return undefined;
  const { amount } = byDeposit.deposit;
  const lastBill = sortBy(deposits, ['since']).findLast(({ unitDeposits }) => unitDeposits.includes(amount));
  const { round, articles } = await loadRound(lastBill?.roundId ?? roundId, models);
  const basket = round.baskets.get(enterpriseId);
  const codes = basket ? [...listTakenQuantities(round, basket).keys()] : [];
  return codes.map((code) => articles.get(code)).find((article) => article?.deposit?.amount === amount)?.depositTaxRate;
}

const paidDeposits = defineQuery({
  waitsFor: [orderRounds],
  latest: true,
  async answer(_viewer, input: EmptiesInput, models) {
    const [round] = await models.orderRounds.roundsById([input.roundId]);
    const deposits = await listDeposits(input, models);
    const isCompared = input.byDeposit ?? deposits.some(({ hasReturnsByDeposit }) => hasReturnsByDeposit);
    if (!round || !isCompared) return {};
    const heldElsewhere = money(await sumHeldElsewhere(input, deposits, models), round.currency);
    return ifSet({ heldElsewhere, depositTaxRate: await findTaxRate(input, deposits, models) });
  },
});

/** A lock for each member whose empties are being recorded. */
const locks = new Map<string, Mutex>();

/** A member's entries are recorded in turn. Otherwise two rounds could refund the same deposits at once. */
export const recordEmpties: MutationHandler = async ({ ask, send, association }, data) => {
  const input = data as unknown as EmptiesInput;
  const key = `${association} ${input.enterpriseId}`;
  const lock = locks.get(key) ?? new Mutex();
  locks.set(key, lock);
  await lock.acquire();
  try {
    return await send(RecordRoundEmpties, { ...data, ...(await ask(paidDeposits, input)) });
  } finally {
    lock.release();
    if (!lock.isLocked) locks.delete(key);
  }
};

/** Compares waiting empties with the deposits that the member holds now, for the person who decides. */
export async function refundOfEmpties({ data, metadata }: RecordedEvent, models: ReadModels): Promise<FieldChange[]> {
  if (data['command'] !== RecordRoundEmpties.type) return [];
  const input = data['said'] as unknown as EmptiesInput;
  const { round, articles } = await loadRound(input.roundId, models);
  const heldElsewhere = money(await sumHeldElsewhere(input, await listDeposits(input, models), models), round.currency);
  const { lines = [] } = withCodes(articles, input);
  // An article that only earlier rounds had is added to this round with the approval, so it has no price here yet.
  const pricedLines = lines.filter(({ article }) => articles.has(article));
  const entry = readEmptiesEntry(round, { ...input, lines: pricedLines, heldElsewhere }, metadata.actor);
  const { refund, held, excess } = calculateEmptiesRefund(entry, articles);
  const comparison = pricedLines.length === lines.length && { emptiesRefund: refund, beyondDeposits: excess };
  return listChanges({}, asMoney({ heldDeposits: held, ...comparison }, round.currency), {});
}
