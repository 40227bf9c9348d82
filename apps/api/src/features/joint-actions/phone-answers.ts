// The kinds of answers that members can give by phone, and the commands that enter them.
import type { Static } from '@sinclair/typebox';
import {
  MakeCommitmentByPhone,
  PledgeByPhone,
  PromiseToSellByPhone,
  RecordPhoneOrder,
  RequestBookingByPhone,
  WithdrawFromPurchaseByPhone,
  WithdrawPledgeByPhone,
} from '@jointly/domain';
import { enumSchema, isIdOf, type ActionKind, type AnyCommandDefinition, type JsonObject } from '@jointly/kernel';

export const answerKindSchema = enumSchema('PhoneOrderKind', 'What a member can answer by phone.', {
  BASKET: 'A basket in an order round.',
  COMMITMENT: 'A commitment in a bulk purchase.',
  PROMISE: 'A promise in a joint sale.',
  PLEDGE: 'A pledge to a funding.',
  BOOKING: 'A booking of a shared asset.',
});

export interface AnswerKind {
  readonly kind: Static<typeof answerKindSchema>;
  readonly takenBy: readonly ActionKind[];
  readonly idField: string;
  readonly command: AnyCommandDefinition;
  /** The command that takes the answer back, with its input. A booking has its own rules for that. */
  readonly withdrawal?: readonly [AnyCommandDefinition, JsonObject];
}

export const answerKinds: readonly AnswerKind[] = [
  {
    kind: 'BASKET',
    takenBy: ['orderRound'],
    idField: 'roundId',
    command: RecordPhoneOrder,
    withdrawal: [RecordPhoneOrder, { lines: [] }],
  },
  {
    kind: 'COMMITMENT',
    takenBy: ['bulkPurchase'],
    idField: 'purchaseId',
    command: MakeCommitmentByPhone,
    withdrawal: [WithdrawFromPurchaseByPhone, {}],
  },
  {
    kind: 'PROMISE',
    takenBy: ['jointSale'],
    idField: 'saleId',
    command: PromiseToSellByPhone,
    withdrawal: [PromiseToSellByPhone, { promised: [] }],
  },
  {
    kind: 'PLEDGE',
    takenBy: ['campaign', 'sharedAsset', 'consortium'],
    idField: 'actionId',
    command: PledgeByPhone,
    withdrawal: [WithdrawPledgeByPhone, {}],
  },
  { kind: 'BOOKING', takenBy: ['sharedAsset'], idField: 'assetId', command: RequestBookingByPhone },
];

/** An asset takes both pledges and bookings. */
export const listAnswerKinds = (actionId: string): AnswerKind[] =>
  answerKinds.filter(({ takenBy }) => isIdOf(actionId, ...takenBy));
