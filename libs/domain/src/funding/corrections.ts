// Corrects the target, a grant or a called pledge, and calculates members' contributions again.
import {
  accept,
  daysAfter,
  described,
  ifSet,
  money,
  newId,
  optional,
  partId,
  subtractMoney,
  type Command,
  type Refusal,
} from '@jointly/kernel';
import { coordinatorsAndTreasurers, coordinatorsOnly, needsSecondPerson } from '../authority';
import { getOrThrow } from '../framework/get-or-throw';
import type { ByEnterprise } from '../framework/lookups';
import { noSuch } from '../framework/refusals';
import { amountSchema, idSchema } from '../framework/schemas';
import { associationBook, bookOf } from '../framework/streams';
import { notInOwnMatter } from '../parts/another-person';
import { FundingOpened, GrantCorrected, type FundingEvent } from './events';
import { fundingCommand, isAnAmount, memberFundingCommand, type FundRule } from './funding-command';
import { findGrant, getGrant } from './grants';
import { refusal } from './refusals';
import { amountsAfterCorrection, currentFunding, fundingIds, withGranted, withPledged } from './rules';
import { timeToWithdraw, type Funding, type FundingHistory } from './state';

/** The differences to what was called. There are none while the funding is open. */
function recalculationEvents(
  { id, now }: Pick<Command, 'id' | 'now'>,
  fund: FundingHistory,
  corrected: Funding,
): FundingEvent[] {
  if (!corrected.outcome) return [];
  const amounts = amountsAfterCorrection(corrected);
  const nothing = money(0, fund.currency);
  const dueAt = daysAfter(now, corrected.paymentDueDays);
  const contributions = corrected.contributions.sortBy((_contribution, enterpriseId) => enterpriseId);
  return [...contributions].flatMap(([enterpriseId, { pledgeId, called = nothing, chargeId }]): FundingEvent[] => {
    const amount = amounts.get(enterpriseId) ?? nothing;
    const difference = subtractMoney(amount, called);
    if (difference.minor === 0) return [];
    const undoes = difference.minor < 0 ? chargeId : undefined;
    const posting = { itemId: partId('charge', id, enterpriseId), difference, dueAt, ...ifSet({ undoes }) };
    const ids = { ...fundingIds(fund, corrected), pledgeId, enterpriseId };
    return [{ type: 'ContributionRecalculated', data: { ...ids, amount, ...posting } }];
  });
}

/** The refusal if contributions can't change any more. What was called for a consortium has become shares. */
function finalRefusal({ action }: FundingHistory, { outcome }: Funding): Refusal | undefined {
  if (!outcome) return undefined;
  if (outcome !== 'REACHED') return refusal('FUNDING_OVER');
  return action.kind === 'consortium' ? refusal('CAPITAL_STAYS') : undefined;
}

const isNotSetByMotion: FundRule = ({ action }) =>
  bookOf(action.id) === associationBook ? undefined : refusal('DECIDED_BY_CONSORTIUM');

export const CorrectFundingTarget = needsSecondPerson(
  fundingCommand({
    type: 'CorrectFundingTarget',
    description:
      'A coordinator corrects the target of an open funding. Pledges stay. Members are told, and the funding stays open for a day at least, so that they can withdraw. It takes two people once a member has pledged.',
    fields: { target: FundingOpened.schema.properties.target },
    allowed: coordinatorsOnly,
    rules: [isNotSetByMotion, isAnAmount('target')],
    decide: ({ now, data: { target: amount } }, fund) => {
      const funding = currentFunding(fund);
      const ids = fundingIds(fund, funding);
      const closesAt = timeToWithdraw(funding, now) ?? funding.closesAt;
      return accept<FundingEvent>(
        { type: 'FundingTargetCorrected', data: { ...ids, was: funding.target, amount } },
        ...(closesAt > funding.closesAt ? [{ type: 'FundingDeadlineMoved' as const, data: { ...ids, closesAt } }] : []),
      );
    },
  }),
  (fund) => fund.status !== 'ABSENT' && !currentFunding(fund).contributions.isEmpty(),
);

const grantCanChange: FundRule<{ readonly grantId: string }> = (fund, { data }) => {
  const found = findGrant(fund, data.grantId);
  if (!found) return noSuch('grant', 'grantId');
  const { bridge, settled } = found.grant;
  return finalRefusal(fund, found.funding) ?? (bridge && !settled ? refusal('GRANT_ADVANCED') : undefined);
};

export const CorrectGrant = needsSecondPerson(
  fundingCommand({
    type: 'CorrectGrant',
    description:
      'A coordinator or treasurer corrects a grant. Its grantor owes the difference or gets it back. After the funding has closed, members’ contributions are calculated again, within their pledges. It takes two people once the funding has closed.',
    fields: {
      grantId: described(idSchema, 'The grant, by the id that it got when it was recorded.'),
      amount: described(amountSchema, 'What the grantor really gives in all.'),
      goesBack: optional(GrantCorrected.schema.properties.goesBack, 'The order of repayment. Absent to keep it.'),
    },
    allowed: coordinatorsAndTreasurers,
    rules: [grantCanChange, isAnAmount('amount')],
    allowedWhenClosed: true,
    decide: (command, fund) => {
      const { grantId, amount } = command.data;
      const { funding, grant } = getGrant(fund, grantId);
      const { goesBack = grant.goesBack } = command.data;
      const dueAt = daysAfter(funding.outcome ? command.now : funding.closesAt, funding.paymentDueDays);
      const posting = { itemId: newId('charge', command.id), difference: subtractMoney(amount, grant.owed), dueAt };
      const corrected = { grantId, was: grant.amount, amount, goesBack, ...ifSet({ party: grant.party }) };
      return accept<FundingEvent>(
        { type: 'GrantCorrected', data: { ...fundingIds(fund, funding), ...corrected, ...posting } },
        ...recalculationEvents(command, fund, withGranted(funding, grantId, amount)),
      );
    },
  }),
  (fund, { data }) => fund.status !== 'ABSENT' && getGrant(fund, data.grantId).funding.outcome,
);

const pledgeWasCalled: FundRule<ByEnterprise> = (fund, { data }) => {
  const funding = currentFunding(fund);
  if (!funding.contributions.has(data.enterpriseId)) return noSuch('pledge', 'enterpriseId');
  return funding.outcome ? finalRefusal(fund, funding) : refusal('PLEDGE_NOT_CALLED');
};

export const CorrectPledge = memberFundingCommand({
  type: 'CorrectPledge',
  description:
    'A coordinator corrects a pledge after the funding has closed, with a signed paper as evidence. All contributions are calculated again, within the pledges. If the target is no longer reached, nobody owes more than before. It takes two people.',
  fields: { amount: described(amountSchema, 'The amount that the member really pledged.') },
  mandate: 'PLEDGE',
  binds: true,
  witnesses: ['COORDINATOR'],
  replacesUnconfirmed: true,
  rules: [notInOwnMatter, pledgeWasCalled, isAnAmount('amount')],
  allowedWhenClosed: true,
  decide: (command, fund) => {
    const { enterpriseId, amount, consent } = command.data;
    const funding = currentFunding(fund);
    const { pledgeId, pledged: was } = getOrThrow(funding.contributions, enterpriseId);
    return accept<FundingEvent>(
      { type: 'PledgeCorrected', data: { ...fundingIds(fund, funding), pledgeId, enterpriseId, was, amount, consent } },
      ...recalculationEvents(command, fund, withPledged(funding, enterpriseId, amount)),
    );
  },
});
