// Matches the rows of a bank statement with parties and bills, and loads the accounts that this needs.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { compact, union, uniq, zipWith } from 'es-toolkit';
import { matchBankRows } from '@jointly/bank-statements';
import type { PaymentTrial } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { formatMoney, indexBy, money, orThrow, parseMoney, sumMinor } from '@jointly/kernel';
import type { ComparedList } from './compare-list';
import { findSurePayer, matchOnOwnDays } from './members-rows';
import { loadTrial } from './payment-effects';
import { partSuggester } from './row-parts';

/** Matches each row, or its rest if a part is recorded. Programs enter the whole of a sure row, so a rest is never sure. */
function matchRests({ list, payments, rows, known, recorded, parts }: ComparedList) {
  const rests = zipWith(rows, payments, (row, payment) => {
    const { minor, currency } = parseMoney(row.amount, row.currency ?? list.currency);
    const rest = money(recorded.has(row) ? 0 : minor - Math.abs(sumMinor(parts.get(row) ?? [])), currency);
    return { row, rest, payment: { ...payment, amount: formatMoney(rest) } };
  });
  const isRecorded = (index: number) => recorded.has(orThrow(rows[index], 'the row of a payment'));
  const matches = matchBankRows(
    rests.map(({ payment }) => payment),
    known,
    isRecorded,
  );
  return zipWith(rests, matches, ({ row, rest }, match) => {
    const certainty = match.itemIds.length > 0 ? 'CHOOSE' : 'UNKNOWN';
    const isPartlyEntered = parts.has(row) && !recorded.has(row);
    return { row, rest, match: isPartlyEntered ? ({ ...match, certainty } as const) : match };
  });
}

/** A new trial posts the account's waiting payments, so other requests are answered between two accounts. */
async function loadTrials(partyIds: readonly string[], bookId: string | null, models: ReadModels) {
  const trials = new Map<string, PaymentTrial | undefined>();
  for (const partyId of partyIds) {
    await nextTurn();
    trials.set(partyId, await loadTrial({ bookId, partyId }, models));
  }
  return trials;
}

/** Returns a match for each row, with its rest and its suggested parts, and the items that these name, by their ids. */
export async function matchRowsOnOwnDays(comparison: ComparedList, bookId: string | null, models: ReadModels) {
  const { list, known } = comparison;
  const matchedRows = matchRests(comparison);
  const sharedRows = matchedRows.filter(({ row, rest }) => rest.minor > 0 && row.partyIds.length > 1);
  const sharingIds = sharedRows.flatMap(({ row }) => row.partyIds).filter((id) => id.startsWith('enterprise_'));
  const payerIds = union(compact(matchedRows.map(findSurePayer)), sharingIds);
  const book = {
    bookId,
    currency: list.currency,
    timeZone: list.timeZone,
    bills: known.bills,
    trials: await loadTrials(payerIds, bookId, models),
  };
  const suggestParts = partSuggester(comparison, book);
  const matches = zipWith(matchedRows, await matchOnOwnDays(matchedRows, book), ({ row, rest }, match) => ({
    ...match,
    row,
    rest,
    openParts: match.certainty === 'SURE' ? [] : suggestParts(row, rest.minor),
  }));
  const matchesAndParts = [...matches, ...matches.flatMap(({ openParts }) => openParts)];
  const items = await models.accounts.itemsById(uniq(matchesAndParts.flatMap(({ itemIds }) => itemIds)));
  return { matches, items: indexBy(items, 'id') };
}
