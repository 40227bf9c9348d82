// Records an "extra", which is an article that is not on the price list or has another price, with the member that
// takes it. The same command corrects an extra. A "slip" is the paper on which a member signs for goods beyond its
// basket.
import { accept, Decimal, ifSet, refuse, type Command, type Refusal } from '@jointly/kernel';
import { requiresRole } from '../../../authority';
import { enterpriseStream } from '../../../framework/streams';
import { didNotRecordInvoice } from '../commands/goods';
import { handOutEvents, handOutRefusal, quantityRefusal, type Enterprises } from '../commands/hand-out';
import { isNotBusy, isReceived, roundCommand, withRound, type RoundLookups } from '../commands/round-command';
import type { RoundData, RoundEvent } from '../events';
import { articlesOf, type Articles } from '../price-list/price-list';
import { refusal } from '../refusals';
import { getReceivedQuantity, sumTakenQuantities } from '../rules/quantities';
import { findLineToSign } from '../rules/slips';
import type { Round } from '../state';
import { getRoundArticles, asArticle, listDeliverableArticles } from './articles';
import { withExtra } from './folds';
import {
  extraInput,
  hasSameFigures,
  isRaised,
  missingFieldRefusal,
  readExtra,
  unfitRefusal,
  type ExtraInput,
} from './stated-extra';

type Lookups = RoundLookups & Enterprises;
type ExtraSet = RoundData<'RoundExtraSet'>;

/** The most members that one raised price can ask to confirm their goods again. */
const mostAsked = 150;

/**
 * Calculates how much of a delivered extra has arrived. The officer may state that. Otherwise, if a member takes some,
 * the count rises to at least what all members take or are asked to confirm.
 */
function receivedAfter(round: Round, code: string, { received, quantity = '0' }: ExtraInput): string {
  if (received !== undefined) return received;
  const unconfirmedQuantities = [...(round.asked?.values() ?? [])].map((lines) => lines.get(code)?.quantity ?? 0);
  const takenQuantity = Decimal.sum(quantity, sumTakenQuantities(round).get(code) ?? 0, ...unconfirmedQuantities);
  const presentCount = getReceivedQuantity(round, code);
  return quantity === '0' ? presentCount : Decimal.max(presentCount, takenQuantity).toFixed();
}

/** Lists the articles that an extra can be based on. Leftovers can also be those of a delivered replacement. */
function listPossibleBases(round: Round, { source, corrects = '' }: ExtraInput, known: Lookups): Articles {
  if (source !== 'LEFTOVERS') return articlesOf(known);
  return listDeliverableArticles(round, known).filter(({ code }) => code !== corrects);
}

/** Only goods that came with the delivery bear freight. */
const priceIfDelivered = ({ source, unitPrice }: Pick<ExtraSet, 'source' | 'unitPrice'>): number =>
  source === 'DELIVERY' ? Number(unitPrice?.amount ?? 0) : 0;

/** Builds the data of the event `RoundExtraSet` from the officer's input. */
function readChange(round: Round, input: ExtraInput, known: Lookups): ExtraSet {
  const extra = readExtra(round, listPossibleBases(round, input, known), getRoundArticles(round, known), input);
  const existingExtra = round.extras?.get(extra.code);
  const hasNewSlips = input.evidence !== undefined;
  const isRaisedWithoutSlips = existingExtra && !hasNewSlips && isRaised(round, existingExtra, extra);
  const changesDeliveredValue = existingExtra && priceIfDelivered(existingExtra) !== priceIfDelivered(extra);
  return {
    roundId: round.roundId,
    ...extra,
    ...(extra.source === 'DELIVERY' && { received: receivedAfter(round, extra.code, input) }),
    ...(isRaisedWithoutSlips && { isRaised: true }),
    ...(round.billing && changesDeliveredValue && { sharesAgain: true }),
  };
}

function isUnchanged(round: Round, change: ExtraSet): boolean {
  const existingExtra = round.extras?.get(change.code);
  const hasSameCount = (change.received ?? '0') === getReceivedQuantity(round, change.code);
  return (
    !!existingExtra &&
    hasSameFigures(existingExtra, change) &&
    existingExtra.unitDecimals === change.unitDecimals &&
    hasSameCount
  );
}

/**
 * Builds the events that follow a raised price. A member whose quantity needs a slip has to confirm the goods again. It
 * gets two events: one takes the goods off its hand-out, and one asks it to confirm them. Smaller quantities stay, and
 * are billed as unsigned.
 */
function askAgain(round: Round, code: string, known: Lookups): RoundEvent[] {
  const { roundId } = round;
  return [...round.handOuts].flatMap(([enterpriseId, handedOut]): RoundEvent[] => {
    const { quantity = '0' } = handedOut.get(code) ?? {};
    const roundWithoutLine = { ...round, handOuts: round.handOuts.set(enterpriseId, handedOut.delete(code)) };
    // The check treats the goods as if the member took them only now.
    const lines = [{ article: code, quantity }];
    const lineToSign = findLineToSign(roundWithoutLine, getRoundArticles(round, known), enterpriseId, lines);
    if (!lineToSign) return [];
    const waitingQuantity = round.asked?.get(enterpriseId)?.get(code)?.quantity ?? 0;
    const quantityToConfirm = Decimal.sum(quantity, waitingQuantity).toFixed();
    return [
      { type: 'RoundGoodsHandedOut', data: { roundId, enterpriseId, lines: [{ article: code, quantity: '0' }] } },
      {
        type: 'RoundTakingAsked',
        data: { roundId, enterpriseId, lines: [{ article: code, quantity: quantityToConfirm }] },
      },
    ];
  });
}

/**
 * Refuses an extra that does not fit the round, or whose quantity or value is too large. A change of delivered goods is
 * also refused to an officer who recorded an invoice that no second person has seen.
 */
function changeRefusal(round: Round, change: ExtraSet, command: Command<ExtraInput>, known: Lookups) {
  const { code, source, received = '0' } = change;
  const largestQuantity = Decimal.max(1, received, sumTakenQuantities(round).get(code) ?? 0).toFixed();
  const largestLine = { article: code, quantity: largestQuantity };
  const fieldSetBelow = '';
  const sizeRefusal = quantityRefusal(largestLine, asArticle(change, round.currency), fieldSetBelow);
  const changesDelivery = source === 'DELIVERY' && !isUnchanged(round, change);
  const extraRefusal = unfitRefusal(round, change);
  if (extraRefusal) return extraRefusal;
  if (sizeRefusal) return { ...sizeRefusal, field: received === largestQuantity ? 'received' : 'unitPrice' };
  return changesDelivery ? didNotRecordInvoice(round, command, known) : undefined;
}

/**
 * Points a hand-out's refusal to this command's field: `members.0.lines.0.quantity` and `members` become `quantity`.
 */
function withOwnFieldName(refusalOfHandOut: Refusal): Refusal {
  const lastSegment = refusalOfHandOut.field?.split('.').at(-1);
  const field = lastSegment?.replace('members', 'quantity');
  return { ...refusalOfHandOut, ...ifSet({ field }) };
}

export const RecordRoundExtra = roundCommand<Lookups, typeof extraInput>({
  type: 'RecordRoundExtra',
  description:
    'A coordinator or an inspector records goods at a price of their own, and what a member takes of them: a replacement, a crate, goods from the shelf, or leftovers at a lower price. The same figures name the same article again. Another person accepts the price and bills it. It takes two people.',
  fields: extraInput,
  lookups: ({ association, data }) => ({
    ...withRound({ association, data }),
    ...(data.enterpriseId && { [`enterprise:${data.enterpriseId}`]: enterpriseStream(association, data.enterpriseId) }),
  }),
  allowed: [requiresRole('COORDINATOR', 'INSPECTOR')],
  rules: [
    isReceived,
    isNotBusy,
    (round, { data }, known) => missingFieldRefusal(round, listPossibleBases(round, data, known), data),
  ],
  decide(command, round, known) {
    const { roundId, enterpriseId, quantity = '0', evidence, asksMember } = command.data;
    const change = readChange(round, command.data, known);
    const extraRefusal = changeRefusal(round, change, command, known);
    if (extraRefusal) return refuse(extraRefusal);
    const changeEvents: RoundEvent[] = isUnchanged(round, change) ? [] : [{ type: 'RoundExtraSet', data: change }];
    const changedRound = withExtra(round, change, command.actor);
    if (!enterpriseId) {
      const askingEvents = change.isRaised ? askAgain(changedRound, change.code, known) : [];
      // Each member that is asked again has two events.
      const askedMemberCount = askingEvents.length / 2;
      if (askedMemberCount > mostAsked) return refuse(refusal('SLIP_NEEDED', { code: change.code, name: change.name }));
      return accept(...changeEvents, ...askingEvents);
    }

    // A member takes some of the extra, so its hand-out is recorded too.
    const members = [{ enterpriseId, lines: [{ article: change.code, quantity }] }];
    const handOut = { roundId, members, isAdded: true, ...ifSet({ evidence, asksMember }) };
    const refusalOfHandOut = handOutRefusal(changedRound, { ...command, data: handOut }, known);
    return refusalOfHandOut
      ? refuse(withOwnFieldName(refusalOfHandOut))
      : accept(...changeEvents, ...handOutEvents(changedRound, handOut, known));
  },
});
