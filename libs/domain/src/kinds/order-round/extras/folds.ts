// How the state of a round changes by unlisted articles ("extras"), by goods that members are asked to confirm, and by
// accepted figures. A "figure" is an unlisted price, or a quantity that is taken beyond what arrived. Somebody other
// than its recorders has to accept it. `Map` is the map of Immutable.js here, so `set` and `delete` return a new map.
import { omit, union } from 'es-toolkit';
import { Map, OrderedMap } from 'immutable';
import { Decimal, ifSet, money, type EnterpriseId, type Instant, type PersonId } from '@jointly/kernel';
import type { RoundData } from '../events';
import { forgetWeights } from '../rules/freight';
import { getReceivedQuantity, getTakenQuantity } from '../rules/quantities';
import { listCountingBaskets, withLeftOut, type HandedOut, type Round, type RoundExtra } from '../state';
import { findStockCode } from './articles';

/** Notes who changed a figure of these articles, until the next billing. */
export function withFigureRecorder(round: Round, codes: readonly string[], person: PersonId): Round {
  let { recorders } = round;
  // Leftovers at a lower price also change the figures of the article whose stock they come from.
  const affectedCodes = codes.flatMap((code) => [code, findStockCode(round, code)]);
  for (const code of affectedCodes) {
    recorders ??= Map<string, PersonId[]>();
    const earlierRecorders = recorders.get(code) ?? [];
    recorders = recorders.set(code, union(earlierRecorders, [person]));
  }
  return { ...round, ...ifSet({ recorders }) };
}

/**
 * Forgets the recorders after a billing. The biller has not seen the price of an extra that nobody takes or returns, so
 * the recorders of such an extra stay.
 */
export function withoutBilledRecorders(round: Round): Round {
  const { recorders, extras, handOuts, empties } = round;
  const hasQuantity = (entries: Round['empties'], code: string) =>
    entries?.some((lines) => (lines.get(code)?.quantity ?? '0') !== '0');
  const isUnbilledExtra = (code: string) =>
    extras?.has(code) && !hasQuantity(handOuts, code) && !hasQuantity(empties, code);
  const remainingRecorders = recorders?.filter((_people, code) => isUnbilledExtra(code));
  if (!remainingRecorders || remainingRecorders.isEmpty()) return omit(round, ['recorders']);
  return { ...round, recorders: remainingRecorders };
}

/**
 * Lists the articles whose count a corrected receipt changes. The list is empty for the first receipt: a shortage in it
 * is shared among the members, so that they don't take more than arrived.
 */
export function recountedArticles(round: Round, lines: RoundData<'RoundReceiptRecorded'>['lines']): string[] {
  if (!round.receipt) return [];
  const differences = Map(lines.map(({ article, quantity }) => [article, quantity]));
  const recountedRound = { ...round, receipt: { ...round.receipt, differences } };
  const codes = union([...differences.keys()], [...round.receipt.differences.keys()]);
  return codes.filter((code) => getReceivedQuantity(round, code) !== getReceivedQuantity(recountedRound, code));
}

/** Sets how much of an extra arrived. Extras are never ordered, so every quantity above zero differs from the order. */
function withReceived(round: Round, code: string, received = '0'): Round {
  if (!round.receipt || received === getReceivedQuantity(round, code)) return round;
  const { differences } = round.receipt;
  const newDifferences = received === '0' ? differences.delete(code) : differences.set(code, received);
  return { ...round, receipt: { ...round.receipt, differences: newDifferences } };
}

/** Marks the whole quantity of this article in every hand-out as not signed for. */
const asUnsigned = (handOuts: Round['handOuts'], code: string): Round['handOuts'] =>
  handOuts.map((lines) => lines.update(code, (line) => line && { ...line, unsigned: line.quantity }));

/** Adds or corrects an extra. If its price is raised, the slips that members signed for it don't count any more. */
export function withExtra(round: Round, data: RoundData<'RoundExtraSet'>, recordedBy: PersonId): Round {
  const { code, received, isRaised, sharesAgain } = data;
  const extra = { ...omit(data, ['roundId', 'received', 'isRaised', 'sharesAgain']), recordedBy };
  const changedRound = {
    ...withReceived(round, code, received),
    extras: (round.extras ?? OrderedMap<string, RoundExtra>()).set(code, extra),
    ...(isRaised && { handOuts: asUnsigned(round.handOuts, code) }),
    ...(sharesAgain && forgetWeights(round)),
    isUnbilled: true,
  };
  return withFigureRecorder(changedRound, [code], recordedBy);
}

/** Adds goods that a member has to confirm, and forgets what the member last declined. */
export function withAsked(round: Round, { enterpriseId, lines }: RoundData<'RoundTakingAsked'>, by: PersonId): Round {
  const newLines = Map(lines.map(({ article, quantity }) => [article, { quantity, by }]));
  return {
    ...round,
    asked: (round.asked ?? Map()).update(enterpriseId, (earlier) => earlier?.merge(newLines) ?? newLines),
    ...(round.declined && { declined: round.declined.delete(enterpriseId) }),
  };
}

export function withoutAsked(round: Round, member: EnterpriseId, codes: readonly string[]): Round {
  const remainingLines = round.asked?.get(member)?.deleteAll(codes);
  if (!round.asked || !remainingLines) return round;
  return {
    ...round,
    asked: remainingLines.isEmpty() ? round.asked.delete(member) : round.asked.set(member, remainingLines),
  };
}

/**
 * Applies a member's answer. Accepted goods are added to its hand-out, as if the officer who asked had attached a slip.
 */
export function withAnswer(round: Round, data: RoundData<'RoundTakingAnswered'>): Round {
  const { enterpriseId: member, lines, isAccepted } = data;
  const waitingLines = round.asked?.get(member) ?? Map<string, never>();
  const answeredRound = withoutAsked(round, member, [...waitingLines.keys()]);
  if (!isAccepted) return { ...answeredRound, declined: (round.declined ?? Map()).set(member, lines) };
  const earlier = round.handOuts.get(member) ?? Map<string, HandedOut>();
  const newLines = waitingLines.map(({ quantity, by }, code) => ({
    ...earlier.get(code),
    quantity: Decimal.sum(quantity, getTakenQuantity(round, member, code)).toFixed(),
    by,
  }));
  const changedRound: Round = {
    ...answeredRound,
    handOuts: round.handOuts.set(member, earlier.merge(newLines)),
    isUnbilled: true,
  };
  return waitingLines.reduce((state, { by }, code) => withFigureRecorder(state, [code], by), changedRound);
}

/** Notes who accepted a figure. Another `key` means that the figure has changed, so earlier acceptances lapse. */
export function withAcceptedFigure(round: Round, data: RoundData<'RoundFigureAccepted'>): Round {
  const { kind, article, key, acceptedById } = data;
  const accepted = (round.accepted ?? Map()).update(`${kind} ${article}`, (earlier) => ({
    key,
    by: union(earlier?.key === key ? earlier.by : [], [acceptedById]),
  }));
  return { ...round, accepted };
}

/**
 * Treats the round as if an empty order had been placed and had arrived. All baskets are left out, and the unconfirmed
 * ones (`words`) are dropped.
 */
export function withSkippedOrder(round: Round, at: Instant, recordedBy: PersonId): Round {
  const zeroAmount = money(0, round.currency);
  const members = listCountingBaskets(round).map(({ enterpriseId }) => enterpriseId);
  return {
    ...withLeftOut(round, members),
    status: 'RECEIVED',
    words: Map(),
    order: { orderedAt: at, lines: Map(), goods: zeroAmount, freight: zeroAmount, total: zeroAmount },
    receipt: { receivedAt: at, recordedBy, differences: Map() },
  };
}
