// Builds the events of one member's hand-out. Goods that need no slip, or have one, are recorded at once. For the
// others, the member is asked to confirm that it took them. A "slip" is the paper on which a member signs for goods
// beyond its basket.
import { Decimal, type EnterpriseId } from '@jointly/kernel';
import type { RoundData, RoundEvent } from '../events';
import type { ArticleQuantity } from '../events/billing';
import type { Articles } from '../price-list/price-list';
import type { Round } from '../state';
import { getTakenQuantity } from './quantities';
import { findLineToSign, unsignedParts } from './slips';

interface Taking {
  readonly enterpriseId: EnterpriseId;
  /** The member's total quantity of each of these articles, including what it took before. */
  readonly lines: readonly ArticleQuantity[];
  /** Whether the member signed a slip, which is the `evidence`. */
  readonly isSigned: boolean;
  readonly evidence?: RoundData<'RoundGoodsHandedOut'>['evidence'];
  /** True if the officer entered these goods as an addition to what the member had taken. */
  readonly isAdded?: boolean | undefined;
}

/** The lines that can be recorded without a slip. */
function withoutLinesToSign(round: Round, articles: Articles, member: EnterpriseId, lines: readonly ArticleQuantity[]) {
  const remainingLines = [...lines];
  let lineToSign = findLineToSign(round, articles, member, remainingLines);
  while (lineToSign) {
    remainingLines.splice(remainingLines.indexOf(lineToSign), 1);
    lineToSign = findLineToSign(round, articles, member, remainingLines);
  }
  return remainingLines;
}

/**
 * Calculates the quantities that the member has to confirm, beyond what it takes anyway. An addition joins the goods
 * that already wait for its answer. Any other hand-out replaces them.
 */
function linesToAsk(round: Round, { enterpriseId, isAdded }: Taking, lines: readonly ArticleQuantity[]) {
  const waitingLines = isAdded ? round.asked?.get(enterpriseId) : undefined;
  return lines.map(({ article, quantity }) => {
    const waitingQuantity = waitingLines?.get(article)?.quantity ?? 0;
    const quantityToConfirm = Decimal.sum(quantity, waitingQuantity).minus(
      getTakenQuantity(round, enterpriseId, article),
    );
    return { article, quantity: quantityToConfirm.toFixed() };
  });
}

/** Finds the articles that stop waiting for the member's answer, because another whole quantity is recorded. */
function findReplaced(round: Round, { enterpriseId, isAdded }: Taking, lines: readonly ArticleQuantity[]): string[] {
  const waitingLines = round.asked?.get(enterpriseId);
  if (isAdded || !waitingLines) return [];
  return lines
    .filter(
      ({ article, quantity }) =>
        waitingLines.has(article) && quantity !== getTakenQuantity(round, enterpriseId, article),
    )
    .map(({ article }) => article);
}

export function takingEvents(round: Round, articles: Articles, taking: Taking): RoundEvent[] {
  const { enterpriseId, isSigned, evidence } = taking;
  const ofMember = { roundId: round.roundId, enterpriseId };
  const lines = isSigned ? [...taking.lines] : withoutLinesToSign(round, articles, enterpriseId, taking.lines);
  const unsigned = isSigned ? [] : unsignedParts(round, enterpriseId, lines);
  const linesNeedingSlip = taking.lines.filter((line) => !lines.includes(line));
  const replacedCodes = findReplaced(round, taking, lines);
  const events: RoundEvent[] = [];
  if (replacedCodes.length > 0)
    events.push({ type: 'RoundTakingWithdrawn', data: { ...ofMember, articles: replacedCodes } });
  if (lines.length > 0) {
    const data = { ...ofMember, lines, ...(evidence && { evidence }), ...(unsigned.length > 0 && { unsigned }) };
    events.push({ type: 'RoundGoodsHandedOut', data });
  }
  if (linesNeedingSlip.length > 0)
    events.push({
      type: 'RoundTakingAsked',
      data: { ...ofMember, lines: linesToAsk(round, taking, linesNeedingSlip) },
    });
  return events;
}
