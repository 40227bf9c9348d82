// The commands that correct the target of a funding, or one of its grants. If the funding has closed (it then has an
// `outcome`), the members' contributions are calculated again. A `fund` has all fundings of one joint action.
import { accept, daysAfter, described, ifSet, newId, optional, subtractMoney } from '@jointly/kernel';
import { coordinatorsAndTreasurers, coordinatorsOnly, needsSecondPerson } from '../authority';
import { noSuch } from '../framework/refusals';
import { amountSchema, idSchema, nameSchema, personalText } from '../framework/schemas';
import { withAnyInput, withSame } from '../framework/replacing';
import { isFundedByMotion } from '../parts/kinds';
import { FundingOpened, GrantCorrected, type FundingEvent } from './events';
import { fundingCommand, isAnAmount, isNoOpenFair, type FundRule } from './funding-command';
import { findGrant, getGrant } from './grants';
import { markIfHeld } from './held';
import { finalContributionsRefusal, wasMoneyReturned, recalculationEvents, afterReturnField } from './recalculation';
import { refusal } from './refusals';
import { currentFunding, fundingIds, withChangedGrant } from './rules';
import { timeToWithdraw, type Funding } from './state';

/** Officers can't correct a target that a consortium set by a motion. */
const isNotSetByMotion: FundRule = ({ action }) =>
  isFundedByMotion(action.id) ? refusal('DECIDED_BY_CONSORTIUM') : undefined;

const targetCanChange: FundRule = (fund) => {
  const funding = currentFunding(fund);
  const closedRefusal = finalContributionsRefusal(fund, funding);
  if (closedRefusal) return closedRefusal;
  return funding.outcome === 'CANCELLED' ? refusal('FUNDING_OVER') : undefined;
};

const isClosed = ({ outcome }: Funding): boolean => outcome !== undefined;

const isClosedOrHasPledges = (funding: Funding): boolean => isClosed(funding) || !funding.contributions.isEmpty();

export const CorrectFundingTarget = needsSecondPerson(
  fundingCommand({
    type: 'CorrectFundingTarget',
    description:
      'A coordinator corrects the target of a funding. Pledges stay. Members are told, and an open funding stays open for a day at least, so that they can withdraw. After the call, contributions are calculated again, within the pledges. It takes two people once a member has pledged.',
    fields: { target: FundingOpened.schema.properties.target },
    allowed: coordinatorsOnly,
    rules: [isNotSetByMotion, isNoOpenFair, targetCanChange, isAnAmount('target')],
    allowedWhenClosed: true,
    replacesWaiting: withAnyInput,
    decide: (command, fund) => {
      const { target } = command.data;
      const funding = currentFunding(fund);
      const ids = fundingIds(fund, funding);
      const events: FundingEvent[] = [
        {
          type: 'FundingTargetCorrected',
          data: { ...ids, was: funding.target, amount: target, ...afterReturnField(funding) },
        },
      ];
      // An open funding stays open until its members have had time to withdraw.
      const closesAt = isClosed(funding) ? undefined : timeToWithdraw(funding, command.now);
      if (closesAt && closesAt > funding.closesAt)
        events.push({ type: 'FundingDeadlineMoved', data: { ...ids, closesAt } });
      return accept(...events, ...recalculationEvents(command, fund, { ...funding, target }));
    },
  }),
  // A second person is needed once the funding has closed or a member has pledged.
  (fund) => fund.status !== 'ABSENT' && isClosedOrHasPledges(currentFunding(fund)),
);

const grantCanChange: FundRule<{ readonly grantId: string }> = (fund, { data }) => {
  const foundGrant = findGrant(fund, data.grantId);
  if (!foundGrant) return noSuch('grant', 'grantId');
  // `bridge` is the party that advances the grant until the grantor pays.
  const { bridge, settled } = foundGrant.grant;
  const isStillAdvanced = bridge !== undefined && !settled;
  return (
    finalContributionsRefusal(fund, foundGrant.funding) ?? (isStillAdvanced ? refusal('GRANT_ADVANCED') : undefined)
  );
};

export const CorrectGrant = needsSecondPerson(
  fundingCommand({
    type: 'CorrectGrant',
    description:
      'A coordinator or treasurer corrects a grant. Its grantor owes the difference or gets it back. After the funding has closed, members’ contributions are calculated again, within their pledges. It takes two people once the funding has closed.',
    fields: {
      grantId: described(idSchema, 'The grant, by the id that it got when it was recorded.'),
      amount: described(amountSchema, 'What the grantor really gives in all.'),
      grantor: optional(
        personalText(nameSchema),
        'The grantor’s name. Absent to keep it. The account that owes the grant stays.',
      ),
      goesBack: optional(GrantCorrected.schema.properties.goesBack, 'The order of repayment. Absent to keep it.'),
    },
    allowed: coordinatorsAndTreasurers,
    rules: [grantCanChange, isAnAmount('amount')],
    allowedWhenClosed: true,
    replacesWaiting: withSame('grantId'),
    decide: (command, fund) => {
      const { grantId, amount, grantor } = command.data;
      const { funding, grant } = getGrant(fund, grantId);
      const { goesBack = grant.goesBack } = command.data;
      const timeToPayStartsAt = isClosed(funding) ? command.now : funding.closesAt;
      const dueAt = daysAfter(timeToPayStartsAt, funding.paymentDueDays);
      // Once the money has gone back, a grantor owes its part of the loss, unless the grant is never repaid.
      const owedAmount = wasMoneyReturned(funding) && goesBack !== 'NEVER' ? grant.owed : amount;
      const posting = { itemId: newId('charge', command.id), difference: subtractMoney(owedAmount, grant.owed), dueAt };
      const correctionFields = {
        grantId,
        was: grant.amount,
        amount,
        goesBack,
        ...ifSet({ party: grant.party, grantor }),
      };
      return accept<FundingEvent>(
        {
          type: 'GrantCorrected',
          data: {
            ...fundingIds(fund, funding),
            ...correctionFields,
            ...posting,
            ...afterReturnField(funding),
            ...markIfHeld(funding),
          },
        },
        ...recalculationEvents(
          command,
          fund,
          withChangedGrant(funding, grantId, { amount, goesBack, owed: owedAmount }),
        ),
      );
    },
  }),
  // A second person is needed once the grant's funding has closed.
  (fund, { data }) => fund.status !== 'ABSENT' && isClosed(getGrant(fund, data.grantId).funding),
);
