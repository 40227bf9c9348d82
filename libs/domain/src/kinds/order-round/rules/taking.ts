// The events of one member's hand-out: what is recorded at once, and what waits for the member.
import { Decimal, type EnterpriseId } from '@jointly/kernel';
import type { RoundData, RoundEvent } from '../events';
import type { ArticleQuantity } from '../events/billing';
import type { Articles } from '../price-list/price-list';
import type { Round } from '../state';
import { takenOf } from './quantities';
import { findLineToSign, unsignedParts } from './slips';

interface Taking {
  readonly enterpriseId: EnterpriseId;
  /** The whole quantities. */
  readonly lines: readonly ArticleQuantity[];
  /** The slip, if the member signed it. */
  readonly isSigned: boolean;
  readonly evidence?: RoundData<'RoundGoodsHandedOut'>['evidence'];
  readonly isAdded?: boolean | undefined;
}

/** The lines that can be recorded without a slip. */
function withoutLinesToSign(round: Round, articles: Articles, member: EnterpriseId, lines: readonly ArticleQuantity[]) {
  let rest = [...lines];
  for (let line; (line = findLineToSign(round, articles, member, rest));) rest = rest.toSpliced(rest.indexOf(line), 1);
  return rest;
}

/** What is added to goods that wait already, waits with them. A whole quantity takes their place. */
function linesToAsk(round: Round, { enterpriseId, isAdded }: Taking, lines: readonly ArticleQuantity[]) {
  return lines.map(({ article, quantity }) => {
    const waiting = (isAdded && round.asked?.get(enterpriseId)?.get(article)?.quantity) || 0;
    return {
      article,
      quantity: Decimal.sum(quantity, waiting)
        .minus(takenOf(round, enterpriseId, article))
        .toFixed(),
    };
  });
}

/** The articles that no longer wait for the member, since another whole quantity is recorded. */
const findReplaced = (round: Round, { enterpriseId: member, isAdded }: Taking, lines: readonly ArticleQuantity[]) =>
  lines.flatMap(({ article, quantity }) =>
    !isAdded && round.asked?.get(member)?.has(article) && quantity !== takenOf(round, member, article) ? article : [],
  );

export function takingEvents(round: Round, articles: Articles, taking: Taking): RoundEvent[] {
  const { enterpriseId, isSigned, evidence } = taking;
  const ofMember = { roundId: round.roundId, enterpriseId };
  const lines = isSigned ? [...taking.lines] : withoutLinesToSign(round, articles, enterpriseId, taking.lines);
  const unsigned = isSigned ? [] : unsignedParts(round, enterpriseId, lines);
  const toAsk = taking.lines.filter((line) => !lines.includes(line));
  const replaced = findReplaced(round, taking, lines);
  const events: RoundEvent[] = [];
  if (replaced.length > 0) events.push({ type: 'RoundTakingWithdrawn', data: { ...ofMember, articles: replaced } });
  if (lines.length > 0) {
    const data = { ...ofMember, lines, ...(evidence && { evidence }), ...(unsigned.length > 0 && { unsigned }) };
    events.push({ type: 'RoundGoodsHandedOut', data });
  }
  if (toAsk.length > 0)
    events.push({ type: 'RoundTakingAsked', data: { ...ofMember, lines: linesToAsk(round, taking, toAsk) } });
  return events;
}
