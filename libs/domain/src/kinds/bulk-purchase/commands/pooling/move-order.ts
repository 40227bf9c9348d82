// Moves an order or a demand that was entered for the wrong member (`fromEnterpriseId`) to the right member
// (`enterpriseId`). The wrong member's quantity is ended or lowered. The right member gets the same events as for a new
// demand or commitment. The command is decided twice: first it is only recorded, and after a second person has
// confirmed it, it is carried out.
import { omit } from 'es-toolkit';
import { accept, daysAfter, optional, quantitySchema, lookUpFurther, type Command } from '@jointly/kernel';
import { waiverFields, withAccount } from '../../../../accounts/member-record/waivers';
import type { AccountState } from '../../../../accounts/state/account';
import { getRules, type MemberLookups } from '../../../../authority';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { withEnterprise } from '../../../../framework/lookups';
import { unitPriceSchema } from '../../../../framework/price';
import { findConsent, mayMove, moveFields, recordMove } from '../../../../joint-action/moving';
import type { Consent } from '../../../../parts/evidence';
import { commitmentFields, type BulkPurchaseEvent } from '../../events';
import { findMovedDemand, isBilledAlready, splitOrder, withMovedOrder, type Move } from '../../rules/moved-order';
import { findLateDueDate, prepaymentRequestEvents } from '../../rules/prepayment';
import { everyMemberIsRecorded, isAboutTermsInForce, isNotCalledOff } from '../../rules/purchase';
import { frozenBaselines } from '../../state/baseline';
import type { Commitment, Purchase } from '../../state/purchase';
import { purchaseCommand } from '../purchase-command';
import { correctedQuantityEvents, followingEvents } from './correct-commitment';
import { canBeMoved } from './move-order.rules';

const fields = {
  ...moveFields,
  quantity: optional(quantitySchema, 'Once the goods are ordered: the part that is moved. All of it by default.'),
  maximumLandedUnitPrice: optional(
    unitPriceSchema,
    'The most that the right member pays per unit, with all costs. Required unless there is only a demand.',
  ),
  termsVersion: commitmentFields.termsVersion,
};

/** A move that a second person has confirmed, so that it has the right member's consent. */
type ConfirmedMove = Move & { readonly purchaseId: string; readonly termsVersion: number; readonly consent: Consent };

/**
 * Looks up the right member's account, since a good record of payments can waive a part of its prepayment. Returns no
 * lookups if the terms allow no waiver, or if billing has begun.
 */
function lookUpAccount({ association, data }: Command<ConfirmedMove>, purchase: Purchase, known: MemberLookups) {
  if (!purchase.terms.prepayment?.waivedForGoodRecord || isBilledAlready(purchase)) return {};
  const streams = withAccount(association, data.purchaseId, { enterpriseId: data.enterpriseId });
  return lookUpFurther<AccountState>(known, streams);
}

/** The events that end or lower the wrong member's demand and order. */
function endingEvents({ id, data }: Command<ConfirmedMove>, purchase: Purchase): BulkPurchaseEvent[] {
  const { purchaseId, fromEnterpriseId: enterpriseId, consent } = data;
  const wrongMemberFields = { purchaseId, enterpriseId, consent };
  // `split.rest` is the quantity that stays with the wrong member. There is no split if the member has only a demand.
  const split = splitOrder(purchase, data);
  const withdrawal = { ...wrongMemberFields, reason: 'It was entered for the wrong member.' };
  const events: BulkPurchaseEvent[] = [];
  if (findMovedDemand(purchase, data)) events.push({ type: 'DemandWithdrawn', data: withdrawal });
  if (split) events.push(...correctedQuantityEvents(purchase, id, { ...wrongMemberFields, quantity: split.rest }));
  return events;
}

/** The event that registers the moved demand for the right member, if a demand moves. */
function demandEvents(move: ConfirmedMove, purchase: Purchase): BulkPurchaseEvent[] {
  const { purchaseId, enterpriseId, termsVersion, consent } = move;
  const demand = findMovedDemand(purchase, move);
  if (!demand) return [];
  const data = { ...omit(demand, ['statedBy']), purchaseId, enterpriseId, termsVersion, consent };
  return [{ type: 'DemandRegistered', data }];
}

/**
 * The events of the right member's commitment. If the day to prepay has passed and the goods are ordered, it has the
 * usual time to pay. Before the order, all members wait for its prepayment.
 */
function commitmentEvents(
  command: Command<ConfirmedMove>,
  purchase: Purchase,
  movedCommitment: Commitment,
  known: MemberLookups,
) {
  const { id, now, data } = command;
  const { purchaseId, enterpriseId, termsVersion, consent } = data;
  const { quantity, maximumLandedUnitPrice, estimatedCost } = movedCommitment;
  const commitment = {
    purchaseId,
    enterpriseId,
    quantity,
    maximumLandedUnitPrice,
    termsVersion,
    consent,
    estimatedCost,
    baselines: frozenBaselines(purchase, enterpriseId, quantity),
    ...waiverFields(estimatedCost, purchaseId, now, { ...known, ...lookUpAccount(command, purchase, known) }),
  };
  const { prepayment } = purchase.terms;
  const hasUsualTime = purchase.confirmation && prepayment && prepayment.dueAt <= now;
  const usualDueAt = daysAfter(now, getRules(known.association).paymentDueDays);
  const dueAt = hasUsualTime ? usualDueAt : findLateDueDate(purchase, now);
  return [
    { type: 'CommitmentMade' as const, data: commitment },
    ...(isBilledAlready(purchase) ? [] : prepaymentRequestEvents(purchase, id, enterpriseId, commitment, dueAt)),
    ...followingEvents(withMovedOrder(purchase, data)),
  ];
}

function carryOutMove(command: Command<ConfirmedMove>, purchase: Purchase, known: MemberLookups) {
  const { purchaseId, enterpriseId, fromEnterpriseId, consent } = command.data;
  const movedCommitment = splitOrder(purchase, command.data)?.moved;
  const { quantity } = movedCommitment ?? getOrThrow(purchase.demands, fromEnterpriseId);
  const events: BulkPurchaseEvent[] = [];
  if (!purchase.invitations.has(enterpriseId))
    events.push({ type: 'EnterpriseInvited', data: { purchaseId, enterpriseId } });
  events.push(...endingEvents(command, purchase));
  events.push({ type: 'PurchasePartMoved', data: { purchaseId, enterpriseId, fromEnterpriseId, quantity, consent } });
  events.push(...demandEvents(command.data, purchase));
  if (movedCommitment) events.push(...commitmentEvents(command, purchase, movedCommitment, known));
  return accept<BulkPurchaseEvent>(...events);
}

export const MovePurchaseOrder = purchaseCommand<MemberLookups, typeof fields>({
  type: 'MovePurchaseOrder',
  description:
    'A coordinator or treasurer moves a demand or an order that was entered for the wrong member, with the right member’s signed paper. The hand-out, prepayments and bills follow, also after the closing. Somebody who acts for neither member confirms it. It takes two people.',
  fields,
  lookups: withEnterprise,
  allowed: mayMove,
  rules: [isNotCalledOff, everyMemberIsRecorded, isAboutTermsInForce, ...canBeMoved],
  allowedWhenClosed: true,
  decide(command, purchase, known) {
    const consent = findConsent(command.data);
    // Without consent, the move is only recorded, and waits for a second person.
    if (!consent) return recordMove(command, purchase);
    return carryOutMove({ ...command, data: { ...command.data, consent } }, purchase, known);
  },
});
