// An officer enters a basket that a member ordered by phone, without a signed paper. The basket binds once the member
// or a second person confirms it, or a day after the member got a message about it. Until then it waits in
// `round.words`, which holds the unconfirmed commands by their `wordId`. The field `said` of such a command is its
// input.
import { Type } from '@sinclair/typebox';
import { isEqual } from 'es-toolkit';
import { accept, described, optional, type EnterpriseId, type Deadline } from '@jointly/kernel';
import {
  toConfirmedConsent,
  isByPhone,
  newWordId,
  rejectReplacedPapers,
  coordinatorsAndTreasurers,
  type MemberLookups,
  type PaperEvent,
} from '../../../authority';
import { getOrThrow } from '../../../framework/get-or-throw';
import { enterpriseIdSchema, idSchema, instantSchema, personIdSchema } from '../../../framework/schemas';
import { systemOnly } from '../../../framework/system-only';
import { actsFor } from '../../../party-states/enterprise/state';
import type { RoundData, RoundEvent } from '../events';
import { articlesOf } from '../price-list/price-list';
import { refusal } from '../refusals';
import type { Round } from '../state';
import { basketInput, basketRules, pricedBasket, shownVersionField, type BasketRule } from './basket';
import { roundCommand, withRoundMember, type RoundLookups } from './round-command';
import { cutToLimits } from '../rules/article-limits';

/** An order by phone never replaces a basket that the member entered or signed, even an empty or unconfirmed one. */
const leavesOwnBasket: BasketRule = ({ baskets, words }, { data: { enterpriseId } }) => {
  const hasUnconfirmedPaper = words.some(
    (unconfirmedCommand) => unconfirmedCommand.enterpriseId === enterpriseId && !isByPhone(unconfirmedCommand),
  );
  const basket = baskets.get(enterpriseId);
  const hasOwnBasket = basket !== undefined && !basket.byPhone;
  return hasUnconfirmedPaper || hasOwnBasket ? refusal('MEMBER_HAS_ANSWERED') : undefined;
};

const phoneOrderFields = {
  enterpriseId: described(enterpriseIdSchema, 'The member that ordered.'),
  ...basketInput,
  ...shownVersionField,
  skipIfSame: optional(
    Type.Boolean(),
    'True to record nothing if the member’s last order by phone has the same lines.',
  ),
};

/** The lines of the member's waiting order, or else of its basket. */
const findLatestLines = ({ words, baskets }: Round, member: EnterpriseId) =>
  words.find(({ enterpriseId }) => enterpriseId === member)?.said['lines'] ?? baskets.get(member)?.lines;

export const RecordPhoneOrder = roundCommand<RoundLookups & MemberLookups, typeof phoneOrderFields>({
  type: 'RecordPhoneOrder',
  description:
    'A coordinator or a treasurer enters a basket without a paper. It binds once the member or another officer confirms it with `decide`, or a day after the member got a message. It never replaces the member’s own basket. It takes two people.',
  fields: phoneOrderFields,
  lookups: withRoundMember,
  allowed: coordinatorsAndTreasurers,
  rules: [...basketRules, leavesOwnBasket],
  decide: ({ id, data: { version: _shownVersion, skipIfSame, ...data } }, round, known) => {
    const basket = pricedBasket(round, articlesOf(known), cutToLimits(articlesOf(known), data.lines));
    if (skipIfSame && isEqual(basket.lines, findLatestLines(round, data.enterpriseId))) return accept();
    return accept<RoundEvent | PaperEvent>(...rejectReplacedPapers(round, data.enterpriseId), {
      type: 'PhoneOrderRecorded',
      data: { wordId: newWordId(id), ...data, ...basket },
    });
  },
});

const notificationFields = { wordId: idSchema, enterpriseId: enterpriseIdSchema, personId: personIdSchema };
const toldFields = { ...notificationFields, toldAt: optional(instantSchema) };

export const NotePhoneOrderTold = roundCommand<RoundLookups & MemberLookups, typeof toldFields>({
  type: 'NotePhoneOrderTold',
  description: 'The system records that it sent a member’s delegate a message about an order by phone.',
  fields: toldFields,
  lookups: withRoundMember,
  allowed: [systemOnly],
  decide: ({ data: { enterpriseId, ...data }, now }, { words, phoneOrdersBindAt }, { enterprise }) => {
    const unconfirmedCommand = words.get(data.wordId);
    const isFirstMessage =
      unconfirmedCommand?.enterpriseId === enterpriseId &&
      isByPhone(unconfirmedCommand) &&
      !phoneOrdersBindAt?.has(data.wordId);
    // A message to the officer who entered the order shows it to nobody else.
    const startsTimeToObject =
      isFirstMessage &&
      unconfirmedCommand.recordedBy !== data.personId &&
      actsFor(enterprise.state, data.personId, now);
    return startsTimeToObject ? accept({ type: 'PhoneOrderTold', data }) : accept();
  },
});

export const NotePhoneOrderMessageLost = roundCommand<RoundLookups & MemberLookups, typeof notificationFields>({
  type: 'NotePhoneOrderMessageLost',
  description: 'The system records that its message about an order by phone has not arrived.',
  fields: notificationFields,
  lookups: withRoundMember,
  allowed: [systemOnly],
  decide: ({ data: { enterpriseId: _, ...data } }, { words, phoneOrdersBindAt }) => {
    // The loss does not matter if another message has reached the member.
    const isUntold = words.has(data.wordId) && !phoneOrdersBindAt?.has(data.wordId);
    return isUntold ? accept({ type: 'PhoneOrderMessageLost', data }) : accept();
  },
});

/** Lists when the waiting orders by phone become binding. Each deadline is named after the id of its order. */
export function phoneOrderDeadlines({ words, phoneOrdersBindAt }: Round): Deadline[] {
  const deadlines: Deadline[] = [];
  for (const [wordId, bindsAt] of phoneOrdersBindAt ?? []) {
    const isStillWaiting = words.has(wordId);
    if (isStillWaiting) deadlines.push({ name: wordId, due: bindsAt });
  }
  return deadlines;
}

/** Builds the event that makes an order by phone the member's basket, after nobody has rejected it in time. */
export function unopposedOrder({ words }: Round, wordId: string): RoundEvent {
  const unconfirmedCommand = getOrThrow(words, wordId);
  return {
    type: 'BasketSet',
    data: { ...(unconfirmedCommand.said as RoundData<'BasketSet'>), consent: toConfirmedConsent(unconfirmedCommand) },
  };
}
