// Carries out the decisions of a consortium: the events that follow from each kind of motion.
import {
  daysAfter,
  ifSet,
  money,
  orThrow,
  partId,
  subtractMoney,
  type EnterpriseId,
  type Instant,
  type Money,
  type PersonId,
} from '@jointly/kernel';
import type { Subject } from '../../../book-owner/schemas';
import type { Officer } from '../../../book-owner/state';
import { calculateRuleAmount, ruleOn } from '../../../book-owner/statutes';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { ConsortiumEvent, RecordedConsortiumEvent } from '../events';
import { sharesWithValue, unpaidFounderCharges, type Consortium } from '../state/consortium';
import { requireMotionField } from '../state/motion-field';
import { amendedRules, requireStatutesRule, ruleValue, sharePrice, multiplyMoney } from '../state/statutes';
import { divideByShares } from './members';
import { redemptionValue, drawUpAnnualAccounts } from '../state/share-value';

type Decision = Omit<RecordedConsortiumEvent<'DecisionTaken'>['data'], 'consortiumId'>;
type Effect = (consortium: Consortium, decision: Decision, now: Instant) => ConsortiumEvent[];

/** Issues new shares, which the member has to pay for from now on. */
export function sharesIssuedEvent(
  consortium: Consortium,
  enterpriseId: EnterpriseId,
  shares: number,
  { decisionId, now, isHeld }: { readonly decisionId: string; readonly now: Instant; readonly isHeld?: boolean },
): ConsortiumEvent {
  const { consortiumId, paymentDueDays } = consortium;
  const charge = {
    chargeId: partId('charge', decisionId, enterpriseId),
    amount: multiplyMoney(sharePrice(consortium), shares),
    dueAt: daysAfter(now, paymentDueDays),
    // The association receives the money and holds it for the consortium.
    ...(isHeld && { held: true as const }),
  };
  return { type: 'SharesIssued', data: { consortiumId, enterpriseId, shares, ...charge } };
}

/** Takes back all shares of a member. The member is owed their value, without the part that a founder never paid. */
export function sharesRedeemedEvent(
  consortium: Consortium,
  enterpriseId: EnterpriseId,
  cause: RecordedConsortiumEvent<'SharesRedeemed'>['data']['cause'],
  now: Instant,
  amount = redemptionValue(consortium, sharesWithValue(consortium, enterpriseId)),
): ConsortiumEvent {
  const { consortiumId } = consortium;
  const unpaid = [...unpaidFounderCharges(consortium, enterpriseId)].map(([chargeId, { amount, open }]) => ({
    chargeId,
    paid: subtractMoney(amount, open),
  }));
  const dueAt = daysAfter(now, ruleValue(requireStatutesRule(consortium, 'EXIT_PAID_DAYS')));
  const redemptionId = partId('redemption', `${consortiumId}_${now}`, enterpriseId);
  return {
    type: 'SharesRedeemed',
    data: { consortiumId, enterpriseId, redemptionId, cause, unpaid, amount, dueAt },
  };
}

/**
 * Gives up a consortium before its registration. The founders' charges for shares are cancelled, and they get back what
 * they paid. The charges are in the association's book, unless founders pay the consortium directly.
 */
export const abandonedEvent = ({ consortiumId, charges }: Consortium): ConsortiumEvent => {
  const cancelledCharges = [...charges].map(([chargeId, { enterpriseId }]) => ({ enterpriseId, chargeId }));
  const isPaidDirectly = charges.some(({ isHeld, shares }) => !isHeld && shares > 0);
  const book = isPaidDirectly && { book: consortiumId };
  return { type: 'ConsortiumAbandoned', data: { consortiumId, charges: cancelledCharges, ...book } };
};

/**
 * Elects an officer, with the largest amount that the statutes let officers spend alone. The event is repeated when
 * this limit changes or the consortium is registered.
 */
function officerElectedEvent(
  consortium: Consortium,
  personId: PersonId,
  office: Officer['office'],
  decisionId: string,
): ConsortiumEvent {
  const { consortiumId, officers, enterpriseId } = consortium;
  const replaces = officers.get(personId)?.electionId;
  const rule = ruleOn(consortium, 'OFFICERS_UP_TO');
  const officersLimit = rule ? calculateRuleAmount(rule, consortium) : money(0, consortium.currency);
  const ids = ifSet({ replaces, enterpriseId });
  const election = { personId, office, electionId: partId('election', decisionId, personId), most: officersLimit };
  return { type: 'OfficerElected', data: { consortiumId, ...election, ...ids } };
}

/** Repeats the election of all officers after their limit has changed. */
export const officersReelectedEvents = (consortium: Consortium, decisionId: string): ConsortiumEvent[] =>
  [...consortium.officers].map(([id, { office }]) => officerElectedEvent(consortium, id, office, decisionId));

export const officerDismissedEvent = (
  { consortiumId, officers, enterpriseId }: Consortium,
  personId: PersonId,
): ConsortiumEvent => {
  const { electionId } = getOrThrow(officers, personId);
  const data = { consortiumId, personId, electionId, ...ifSet({ enterpriseId }) };
  return { type: 'OfficerDismissed', data };
};

/** Elects a person, and dismisses the present holder of the office. Only the board can have several members. */
const electionEvents: Effect = (consortium, { decisionId, motion }) => {
  const personId = requireMotionField(motion, 'personId');
  const office = requireMotionField(motion, 'office');
  const replacedOfficers = consortium.officers.filter(
    (officer, id) => office !== 'BOARD' && officer.office === office && id !== personId,
  );
  return [
    ...[...replacedOfficers.keys()].map((id) => officerDismissedEvent(consortium, id)),
    officerElectedEvent(consortium, personId, office, decisionId),
  ];
};

const admissionEvents: Effect = (consortium, { decisionId, motion }, now) => {
  const enterpriseId = requireMotionField(motion, 'enterpriseId');
  const { shares } = getOrThrow(consortium.signatures, enterpriseId);
  return [sharesIssuedEvent(consortium, enterpriseId, shares, { decisionId, now })];
};

const transferEvents: Effect = ({ consortiumId, signatures }, { motion }) => {
  const buyerId = requireMotionField(motion, 'enterpriseId');
  const signature = getOrThrow(signatures, buyerId);
  const sellerId = orThrow(signature.sellerId, 'the seller of the shares');
  return [
    { type: 'SharesTransferred', data: { consortiumId, enterpriseId: buyerId, sellerId, shares: signature.shares } },
  ];
};

/** Changes the statutes. They limit what officers spend alone, so all officers are elected again with the new limit. */
const amendmentEvents: Effect = (consortium, { decisionId, motion }) => {
  const { consortiumId, version } = consortium;
  const rules = amendedRules(consortium.rules, requireMotionField(motion, 'rules'));
  const statutesChanged: ConsortiumEvent = {
    type: 'StatutesChanged',
    data: { consortiumId, version: version + 1, rules },
  };
  return [statutesChanged, ...officersReelectedEvents({ ...consortium, rules }, decisionId)];
};

/**
 * Corrects what was paid to members who left since the last accounts. They were paid by the value of a share in those
 * accounts. Each gets or returns the difference to `perShare`, the value in the new accounts.
 */
function redemptionCorrectedEvents(
  { consortiumId, redeemed: redemptions }: Consortium,
  perShare: Money,
  decisionId: string,
) {
  const events: ConsortiumEvent[] = [];
  for (const [redemptionId, redemption] of redemptions) {
    const amount = multiplyMoney(perShare, redemption.shares);
    const difference = subtractMoney(amount, redemption.amount);
    if (difference.minor === 0) continue;
    const correctionId = partId('correction', decisionId, redemptionId);
    const { enterpriseId } = redemption;
    const data = { consortiumId, enterpriseId, redemptionId, correctionId, amount, difference };
    events.push({ type: 'RedemptionCorrected', data });
  }
  return events;
}

/** Approves the accounts. If the consortium is dissolving, its members then share the net assets above the reserves. */
const accountsEvents: Effect = (consortium, { decisionId, motion }, now) => {
  const { consortiumId, status, shares } = consortium;
  const accounts = drawUpAnnualAccounts(consortium, requireMotionField(motion, 'amount'));
  const accountsApproved: ConsortiumEvent = { type: 'AccountsApproved', data: { consortiumId, ...accounts } };
  const corrections = redemptionCorrectedEvents(consortium, accounts.perShare, decisionId);
  if (status !== 'DISSOLVING') return [accountsApproved, ...corrections];

  const remainder = money(Math.max(0, accounts.netAssets.minor - accounts.reserves.minor), accounts.netAssets.currency);
  const parts = divideByShares(consortium, remainder, decisionId);
  const redemptions = [...shares.keys()].map((id) =>
    sharesRedeemedEvent(consortium, id, 'DISSOLVED', now, parts.get(id) ?? money(0, remainder.currency)),
  );
  return [accountsApproved, ...corrections, ...redemptions, { type: 'ConsortiumDissolved', data: { consortiumId } }];
};

const daysToPayDividend = 7;

/** Divides a payout among the members in proportion to their shares, exact to the minor unit. */
const dividendEvents: Effect = (consortium, { decisionId, motion }, now) => {
  const dueAt = daysAfter(now, daysToPayDividend);
  const parts = divideByShares(consortium, requireMotionField(motion, 'amount'), decisionId);
  return [...parts].flatMap(([id, amount]): ConsortiumEvent[] => {
    const itemId = partId('dividend', decisionId, id);
    const data = { consortiumId: consortium.consortiumId, enterpriseId: id as EnterpriseId, itemId, amount, dueAt };
    return amount.minor === 0 ? [] : [{ type: 'DividendShared', data }];
  });
};

const guaranteeIssuedEvents: Effect = ({ consortiumId }, { decisionId, motion }) => {
  const enterpriseId = requireMotionField(motion, 'enterpriseId');
  const guarantee = {
    enterpriseId,
    ...ifSet({ supplierId: motion.supplierId }),
    debt: requireMotionField(motion, 'amount'),
    part: requireMotionField(motion, 'part'),
  };
  const guaranteeId = partId('guarantee', decisionId, enterpriseId);
  return [{ type: 'GuaranteeIssued', data: { consortiumId, guaranteeId, ...guarantee } }];
};

/**
 * What each decision changes in the consortium itself. `consortiumProcess` makes the changes to accounts, fundings and
 * mandates that follow from it.
 */
const effects: Readonly<Record<Subject, Effect>> = {
  ADMIT: admissionEvents,
  TRANSFER: transferEvents,
  EXCLUDE: (consortium, { motion }, now) => [
    sharesRedeemedEvent(consortium, requireMotionField(motion, 'enterpriseId'), 'EXCLUDED', now),
  ],
  ELECT: electionEvents,
  DISMISS: (consortium, { motion }) => [officerDismissedEvent(consortium, requireMotionField(motion, 'personId'))],
  CHANGE_STATUTES: amendmentEvents,
  APPROVE_ACCOUNTS: accountsEvents,
  CALL_CAPITAL: () => [],
  INVEST: () => [],
  AWARD: () => [],
  SPEND: () => [],
  BORROW: () => [],
  RESOLUTION: () => [],
  BUDGET: () => [],
  APPROVE_COSTS: () => [],
  APPROVE_EXCESS: () => [],
  PAY_OUT: dividendEvents,
  GUARANTEE: guaranteeIssuedEvents,
  // A registered consortium is dissolved once its last accounts are approved. One that is not registered is given up.
  DISSOLVE: (consortium) => (consortium.enterpriseId === undefined ? [abandonedEvent(consortium)] : []),
};

/**
 * Carries out a decision of a meeting or an officer. All its events are in one append, so it is carried out exactly
 * once.
 */
export const decisionEvents = (consortium: Consortium, decision: Decision, now: Instant): ConsortiumEvent[] => [
  { type: 'DecisionTaken', data: { consortiumId: consortium.consortiumId, ...decision } },
  ...effects[decision.motion.subject](consortium, decision, now),
];
