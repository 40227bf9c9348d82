// Finds for each row of a bank statement who paid or was paid, and which bills the row settles.
//
// A row can be recorded in parts. If a row has 100.00, and 60.00 of it are in the books already, the other 40.00 are
// called its `rest`. Only that amount is matched.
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

/**
 * Matches the unrecorded amount of each row with the bills that are open today. A partly recorded row is never called
 * SURE, because client programs enter the whole amount of such a row without asking anybody.
 */
function matchUnrecordedAmounts({ list, payments, rows, known, recorded, parts }: ComparedList) {
  const rests = zipWith(rows, payments, (row, payment) => {
    const { minor, currency } = parseMoney(row.amount, row.currency ?? list.currency);
    const recordedMinor = recorded.has(row) ? minor : Math.abs(sumMinor(parts.get(row) ?? []));
    const rest = money(minor - recordedMinor, currency);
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

/**
 * Loads a copy of each party's account, on which payments can be tried without recording them. Making such a copy takes
 * time, so the server answers other requests between two accounts.
 */
async function loadTrials(partyIds: readonly string[], bookId: string | null, models: ReadModels) {
  const trials = new Map<string, PaymentTrial | undefined>();
  for (const partyId of partyIds) {
    await nextTurn();
    trials.set(partyId, await loadTrial({ bookId, partyId }, models));
  }
  return trials;
}

/**
 * Returns the `matches`, one for each row, and the bills that they name (`items`). A member's payment is matched with
 * the bills that were open on the day of its row. For a row that names several parties, `openParts` suggests how to
 * split it.
 */
export async function matchRowsOnOwnDays(comparison: ComparedList, bookId: string | null, models: ReadModels) {
  const { list, known } = comparison;
  const matchedRows = matchUnrecordedAmounts(comparison);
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
