// Compares the actions of one list with each other, since the read models know none of them yet.
import { calculateRecordTotal, recordRefusal, type RecordInput } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { getOrAdd, type Refusal } from '@jointly/kernel';
import { isSameInvoiceNumber, toNumberKey } from '@jointly/read-models';
import { loadPartyNames } from '../repeats/parties';
import { similarWithinDays } from '../repeats/similar';

const dayMs = 86_400_000;

/** Returns the function that refuses a record whose id or invoice it was given before. */
export async function loadTwinCheck(models: ReadModels) {
  const { keyOf } = await loadPartyNames(models);
  const ids = new Set<string>();
  const numbersByKey = new Map<string, string[]>();
  return (id: string, input: RecordInput): Refusal | undefined => {
    if (ids.has(id)) return recordRefusal('ALREADY_RECORDED');
    ids.add(id);
    const { kind, reference } = input;
    if (!reference || !keyOf(input)) return undefined;
    const numbers = getOrAdd(numbersByKey, [kind === 'SALE', keyOf(input), toNumberKey(reference)].join(' '), () => []);
    if (numbers.some((number) => isSameInvoiceNumber(number, reference)))
      return recordRefusal('INVOICE_RECORDED', { field: 'reference' });
    numbers.push(reference);
    return undefined;
  };
}

/** Returns the function that finds an earlier row with the same party and total within seven days. */
export async function loadSimilarRowFinder(models: ReadModels, currency: string) {
  const { keyOf } = await loadPartyNames(models);
  const seen = new Map<string, { row: string; ms: number }[]>();
  return (input: RecordInput, row: string): string | undefined => {
    if (input.isDebtOnly) return undefined;
    const key = [input.kind === 'SALE', keyOf(input), calculateRecordTotal(input, currency).minor].join(' ');
    const alike = getOrAdd(seen, key, () => []);
    const ms = Date.parse(input.happenedAt);
    const similar = alike.findLast((earlier) => Math.round(Math.abs(earlier.ms - ms) / dayMs) <= similarWithinDays);
    alike.push({ row, ms });
    return similar?.row;
  };
}
