// Finds entries whose paper or reference an earlier entry has too. References are sealed, so the fold can't do it.
import { groupBy } from '@jointly/kernel';
import { compact } from 'es-toolkit';
import { hoursBetween, inOrder } from '../rules/rule';
import type { Entry, Marked, ReviewMark, Unseal } from './documents';

/** A standing order has the same text each month, and a bank statement shows the payments of several months. */
const monthlyAfterDays = 25;

/** One paper proves one bill, but can prove many payments. These have to agree in their party and amount too. */
function listUses({ comparedAs, partyId, amount, paper, reference, datedAt, sequence }: Entry, unseal: Unseal) {
  const isBill = comparedAs === 'BILL';
  const isFromList = unseal(paper?.uri)?.startsWith('evidence-list:');
  const text =
    unseal(reference)
      ?.normalize('NFKC')
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]/gu, '') ?? '';
  // "Cash" and "Rent" with the year name no single payment, and neither does the text of a row in a bank's list.
  const isCode = !isFromList && /\d/.test(text.replace(datedAt.slice(0, 4), ''));
  const dayCount = isBill || amount!.minor > 0 ? Infinity : monthlyAfterDays;
  // Two suppliers can give the same number to their invoices.
  const owners = isBill ? compact([amount!.minor, isCode && partyId]) : [`${partyId} ${amount!.minor}`];
  /** Two uses with one key are the same if their dates are less than `hours` apart. */
  const use = (mark: ReviewMark, key: unknown[], days: number) => ({
    mark,
    key: key.join(),
    hours: 24 * days,
    datedAt,
    sequence,
  });
  return compact([
    paper && !isFromList && use('PAPER_REUSED', [isBill || owners, paper.sha256], dayCount),
    ...owners.map((owner) => text && use('REFERENCE_REUSED', [owner, text], isCode ? dayCount : 1)),
  ]);
}

export function markRepeats(entries: readonly Entry[], unseal: Unseal): Marked[] {
  const compared = inOrder(entries.filter(({ comparedAs, isUndone }) => comparedAs && !isUndone));
  const uses = compared.flatMap((entry) => listUses(entry, unseal));
  return [...groupBy(uses, ({ key }) => key).values()].flatMap((alike) =>
    alike.flatMap((use, place) => {
      const earlier = alike
        .slice(0, place)
        .findLast(({ datedAt, hours }) => Math.abs(hoursBetween(datedAt, use.datedAt)) < Math.min(hours, use.hours));
      return earlier ? { ...use, repeats: earlier.sequence } : [];
    }),
  );
}
