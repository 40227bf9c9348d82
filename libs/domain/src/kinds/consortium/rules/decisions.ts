// Carries out the decisions of a consortium: the events that follow from each kind of motion.
import {
  daysAfter,
  ifSet,
  money,
  partId,
  subtractMoney,
  type EnterpriseId,
  type Instant,
  type PersonId,
} from '@jointly/kernel';
import type { Subject } from '../../../book-owner/schemas';
import type { Officer } from '../../../book-owner/state';
import { amountIn, ruleOn } from '../../../book-owner/statutes';
import type { ConsortiumEvent, RecordedConsortiumEvent } from '../events';
import { sharesWithValue, unpaidFounderCharges, type Consortium } from '../state/consortium';
import { amendedRules, neededRule, ruleValue, sharePrice, multiplyMoney } from '../state/statutes';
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
  const dueAt = daysAfter(now, ruleValue(neededRule(consortium, 'EXIT_PAID_DAYS')));
  const redemptionId = partId('redemption', `${consortiumId}_${now}`, enterpriseId);
  return {
    type: 'SharesRedeemed',
    data: { consortiumId, enterpriseId, redemptionId, cause, unpaid, amount, dueAt },
  };
}

/** The consortium is not founded. Founders no longer owe their shares, and get back what they paid. */
export const abandonedEvent = ({ consortiumId, charges }: Consortium): ConsortiumEvent => {
  const cancelledCharges = [...charges].map(([chargeId, { enterpriseId }]) => ({ enterpriseId, chargeId }));
  const book = charges.some(({ isHeld, shares }) => !isHeld && shares > 0) && { book: consortiumId };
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
  const officersLimit = rule ? amountIn(rule, consortium) : money(0, consortium.currency);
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
  const { electionId } = officers.get(personId)!;
  const data = { consortiumId, personId, electionId, ...ifSet({ enterpriseId }) };
  return { type: 'OfficerDismissed', data };
};

/** The board has several members. Each other office has one holder, whom the next one replaces. */
const electionEvents: Effect = (consortium, { decisionId, motion }) => {
  const personId = motion.personId!;
  const office = motion.office!;
  const former = consortium.officers.filter(
    (officer, id) => office !== 'BOARD' && officer.office === office && id !== personId,
  );
  return [
    ...[...former.keys()].map((id) => officerDismissedEvent(consortium, id)),
    officerElectedEvent(consortium, personId, office, decisionId),
  ];
};

const transferEvents: Effect = ({ consortiumId, signatures }, { motion }) => {
  const enterpriseId = motion.enterpriseId!;
  const { sellerId, shares } = signatures.get(enterpriseId)!;
  return [{ type: 'SharesTransferred', data: { consortiumId, enterpriseId, sellerId: sellerId!, shares } }];
};

/** The statutes also limit what officers decide alone, so all officers are elected again with the new limit. */
const amendmentEvents: Effect = (consortium, { decisionId, motion }) => {
  const { consortiumId, version } = consortium;
  const rules = amendedRules(consortium.rules, motion.rules!);
  const changed: ConsortiumEvent = { type: 'StatutesChanged', data: { consortiumId, version: version + 1, rules } };
  return [changed, ...officersReelectedEvents({ ...consortium, rules }, decisionId)];
};

/**
 * Members who left since the last accounts were paid by the value of a share in those accounts. They now get or return
 * the difference. When the consortium ends, all members get their part of what it has beyond its reserves.
 */
const accountsEvents: Effect = (consortium, { decisionId, motion }, now) => {
  const { consortiumId, status, shares } = consortium;
  const accounts = drawUpAnnualAccounts(consortium, motion.amount!);
  const approved: ConsortiumEvent = { type: 'AccountsApproved', data: { consortiumId, ...accounts } };
  const corrections = [...consortium.redeemed].flatMap(([redemptionId, redemption]): ConsortiumEvent[] => {
    const amount = multiplyMoney(accounts.perShare, redemption.shares);
    const difference = subtractMoney(amount, redemption.amount);
    const correctionId = partId('correction', decisionId, redemptionId);
    const { enterpriseId } = redemption;
    const data = { consortiumId, enterpriseId, redemptionId, correctionId, amount, difference };
    return difference.minor === 0 ? [] : [{ type: 'RedemptionCorrected', data }];
  });
  if (status !== 'DISSOLVING') return [approved, ...corrections];
  const remainder = money(Math.max(0, accounts.netAssets.minor - accounts.reserves.minor), accounts.netAssets.currency);
  const parts = divideByShares(consortium, remainder, decisionId);
  const redemptions = [...shares.keys()].map((id) =>
    sharesRedeemedEvent(consortium, id, 'DISSOLVED', now, parts.get(id) ?? money(0, remainder.currency)),
  );
  return [approved, ...corrections, ...redemptions, { type: 'ConsortiumDissolved', data: { consortiumId } }];
};

/** Shared by the number of shares, exact to the minor unit. The treasurer has a week to pay it. */
const dividendEvents: Effect = (consortium, { decisionId, motion }, now) => {
  const dueAt = daysAfter(now, 7);
  const parts = divideByShares(consortium, motion.amount!, decisionId);
  return [...parts].flatMap(([id, amount]): ConsortiumEvent[] => {
    const itemId = partId('dividend', decisionId, id);
    const data = { consortiumId: consortium.consortiumId, enterpriseId: id as EnterpriseId, itemId, amount, dueAt };
    return amount.minor === 0 ? [] : [{ type: 'DividendShared', data }];
  });
};

const guaranteeIssuedEvents: Effect = ({ consortiumId }, { decisionId, motion }) => {
  const { enterpriseId, supplierId, amount: debt, part } = motion;
  const guarantee = { enterpriseId: enterpriseId!, ...ifSet({ supplierId }), debt: debt!, part: part! };
  const guaranteeId = partId('guarantee', decisionId, enterpriseId!);
  return [{ type: 'GuaranteeIssued', data: { consortiumId, guaranteeId, ...guarantee } }];
};

/**
 * What each decision changes in the consortium itself. `consortiumProcess` makes the changes to accounts, fundings and
 * mandates that follow from it.
 */
const effects: Readonly<Record<Subject, Effect>> = {
  ADMIT: (consortium, { decisionId, motion: { enterpriseId } }, now) => [
    sharesIssuedEvent(consortium, enterpriseId!, consortium.signatures.get(enterpriseId!)!.shares, { decisionId, now }),
  ],
  TRANSFER: transferEvents,
  EXCLUDE: (consortium, { motion }, now) => [sharesRedeemedEvent(consortium, motion.enterpriseId!, 'EXCLUDED', now)],
  ELECT: electionEvents,
  DISMISS: (consortium, { motion: { personId } }) => [officerDismissedEvent(consortium, personId!)],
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
