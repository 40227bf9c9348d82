// Returns the money of a funding, because its plan was given up or because the joint action is over. The givers are
// the members who pledged and the grantors. Each gets back what it gave, less its part of what was spent or lost.
// A funding has an `outcome` once it has closed, and `isRaised` if it ever reached its target.
// `shareLoss` divides a loss among the givers. Those who are repaid last bear it first.
import { pick } from 'es-toolkit';
import {
  accept,
  daysAfter,
  described,
  money,
  newId,
  optional,
  orThrow,
  sumMoney,
  type Command,
  type Money,
  type StreamState,
  type Instant,
} from '@jointly/kernel';
import { tradeDayField } from '../accounts/settlement/trade-day';
import { coordinatorsAndTreasurers, needsSecondPerson, type AssociationLookups } from '../authority';
import { rejectLapsedPapers, type PaperEvent } from '../authority/unconfirmed-commands';
import { getOrThrow } from '../framework/get-or-throw';
import { withAssociation } from '../framework/lookups';
import { noSuch } from '../framework/refusals';
import { amountSchema, idSchema, reasonSchema } from '../framework/schemas';
import { sharedAssetStream, sharingOutStream } from '../framework/streams';
import { systemOnly } from '../framework/system-only';
import { unsharedSurplus, type PoolTotalsState } from '../accounts/pool';
import { returnEvents } from './closing-events';
import type { FundingEvent, RecordedFundingEvent } from './events';
import { calculateWornGrants, isForUpkeep, paidForAsset, upkeepSince, type FundedAsset } from './funded-asset';
import { fundingCommand, type FundRule } from './funding-command';
import { releaseHeldMoney } from './held';
import { refusal } from './refusals';
import { shareLoss, lossesAlreadyCovered, currentFunding, fundingIds } from './rules';
import type { FundingHistory, Funding } from './state';
import { moveReleases } from '../accounts/settlement/held-amounts';
import { moveDays } from '../accounts/settlement/moved-days';

interface NamesFunding {
  readonly fundingId?: string;
}

/** The funding that the command names, or the latest. A `fund` has all fundings of one joint action. */
export const namedFunding = (fund: FundingHistory, { fundingId }: NamesFunding): Funding | undefined =>
  fundingId === undefined ? currentFunding(fund) : fund.fundings.get(fundingId);

/**
 * The funding must exist and must not have failed. Two kinds of funding can't be cancelled once their money is raised.
 * A consortium's money is its members' capital, which they get back only when they leave. A campaign's money is
 * returned when the campaign ends.
 */
const canBeCancelled: FundRule<NamesFunding> = (fund, { data }) => {
  const funding = namedFunding(fund, data);
  if (!funding || funding.outcome === 'FAILED') return noSuch('funding', 'fundingId');
  const { kind } = fund.action;
  if (!funding.isRaised) return undefined;
  if (kind === 'campaign') return refusal('END_CAMPAIGN');
  return kind === 'consortium' ? refusal('CAPITAL_STAYS') : undefined;
};

/** `pool` has all income and costs of the joint action. */
type PoolLookups = AssociationLookups & {
  readonly pool: StreamState<PoolTotalsState>;
  readonly asset: StreamState<FundedAsset>;
};

/** Money that paid for an asset can't go back while the asset is shared. Its value is a loss once it is retired. */
const isNotInAsset: FundRule<NamesFunding, PoolLookups> = (fund, { data }, { asset: { state } }) => {
  const funding = namedFunding(fund, data);
  const holdsMoneyOfSharedAsset = funding?.outcome === 'REACHED' && state.status === 'SHARED';
  return holdsMoneyOfSharedAsset && paidForAsset(fund, funding, state) ? refusal('MONEY_IN_ASSET') : undefined;
};

/**
 * Calculates from the accounts the money that was spent or written off, and that nobody has borne yet. The givers of a
 * funding for an asset's upkeep bear at most the costs since that funding opened, and not the asset's loss in value.
 */
function unsharedLoss(fund: FundingHistory, funding: Funding, { pool, asset }: PoolLookups): Money {
  if (!funding.isRaised || pool.state.status === 'ABSENT') return money(0, fund.currency);
  // What the givers of other cancelled fundings bear.
  const borneAlready = lossesAlreadyCovered(fund, funding.fundingId);
  // A loss is a surplus below zero. With `spent`, a cost counts only once it is paid or written off. "Worn" grants paid
  // for an asset that is now retired. That money is gone too, but is not among the asset's costs.
  const loss = calculateWornGrants(fund, funding, asset.state) - unsharedSurplus(pool.state, borneAlready, 'spent');
  const maximumLoss = isForUpkeep(fund, funding, asset.state) ? upkeepSince(funding, asset.state) : loss;
  return money(Math.max(0, Math.min(loss, maximumLoss)), fund.currency);
}

type Ending = Omit<RecordedFundingEvent<'FundingCancelled'>['data'], 'action' | 'fundingId'>;

/**
 * Builds `FundingCancelled`, and an event for each giver whose debt changes. If the funding was cancelled before, these
 * events correct each giver's part of the loss.
 * @param lossByGiver each giver's part of the loss, by the id of its pledge or grant
 */
function endingEvents(
  { id, now }: Pick<Command, 'id' | 'now'>,
  fund: FundingHistory,
  funding: Funding,
  ending: Ending,
  lossByGiver: ReadonlyMap<string, Money>,
) {
  const terms = { borne: lossByGiver, returnId: newId('return', id), dueAt: daysAfter(now, funding.paymentDueDays) };
  const event: FundingEvent = { type: 'FundingCancelled', data: { ...ending, ...fundingIds(fund, funding) } };
  return [event, ...returnEvents(fund, funding, { ...terms, ...pick(ending, ['tradedAt']) })];
}

/**
 * A funding can be cancelled before or after money came in. Members who have paid get a credit, which is paid out like
 * any other. Members who have not paid owe less.
 */
export const CancelFunding = needsSecondPerson(
  fundingCommand({
    type: 'CancelFunding',
    description:
      'A coordinator or treasurer records that the funded plan is given up. Grants and members’ contributions go back in the grants’ order of repayment, each less its part of the loss. The loss follows from the books: costs that were paid, and advances that were written off. Recording this again corrects the loss. It takes two people once the target was reached.',
    fields: {
      fundingId: optional(idSchema, 'The attempt to fund it. Absent for the latest.'),
      reason: described(reasonSchema, 'What happened.'),
    },
    lookups: ({ association, data }) => ({
      ...withAssociation({ association, data }),
      pool: sharingOutStream(association, data.actionId),
      asset: sharedAssetStream(association, data.actionId),
    }),
    allowed: coordinatorsAndTreasurers,
    rules: [canBeCancelled, isNotInAsset],
    allowedWhenClosed: true,
    decide: (command, fund, known: PoolLookups) => {
      const { reason, ...data } = command.data;
      const funding = orThrow(namedFunding(fund, data), 'the funding to cancel');
      const lostAmount = unsharedLoss(fund, funding, known);
      const wornGrants = money(calculateWornGrants(fund, funding, known.asset.state), fund.currency);
      const hasWornGrants = wornGrants.minor > 0 || funding.wornGrants !== undefined;
      const ending = { lost: lostAmount, reason, ...(hasWornGrants && { wornGrants }) };
      return accept<FundingEvent | PaperEvent>(
        ...endingEvents(command, fund, funding, ending, shareLoss([funding], lostAmount)),
        // If the funding was still open, pledges from signed papers that nobody has confirmed are rejected.
        ...(funding.outcome ? [] : rejectLapsedPapers(fund)),
      );
    },
  }),
  // A second person is needed only if the funding reached its target.
  (fund, { data }) => fund.status !== 'ABSENT' && namedFunding(fund, data)?.isRaised,
);

/** Moves what was released, returned or corrected on a campaign's last day, if that day changes. */
function followLastDay({ action }: FundingHistory, funding: Funding, to?: Instant) {
  const { fundingId, isHeld, datedItems = [], tradedAt: from } = funding;
  const moves = datedItems.map(({ party, itemId }) => ({ parties: [party], sourceIds: [itemId], from, to }));
  return moveDays(action, isHeld ? [...moves, moveReleases(action, fundingId, { from, to })] : moves);
}

/** This is for money that was raised to be spent, as in a campaign. The sender says how much of it was spent. */
export const ReturnUnspent = fundingCommand({
  type: 'ReturnUnspent',
  description: 'The system returns what is left of a funding when the funded joint action is over.',
  fields: { fundingId: idSchema, spent: amountSchema, ...tradeDayField },
  lookups: () => ({}),
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: (command, fund) => {
    const funding = getOrThrow(fund.fundings, command.data.fundingId);
    // The givers of all fundings bear what was spent. The event has the part of this funding's givers.
    const lossByGiver = shareLoss([...fund.fundings.values()], command.data.spent, { isSpent: true });
    const pledgeIds = [...funding.contributions.values()].map(({ pledgeId }) => pledgeId);
    const parts = [...funding.grants.keys(), ...pledgeIds].flatMap((id) => lossByGiver.get(id) ?? []);
    const lostAmount = sumMoney(parts, fund.currency);
    const ending: Ending = {
      lost: lostAmount,
      isSpent: true,
      ...pick(command.data, ['tradedAt']),
      ...releaseHeldMoney(funding),
      ...followLastDay(fund, funding, command.data.tradedAt),
    };
    return accept(...endingEvents(command, fund, funding, ending, lossByGiver));
  },
});

export const cancelWithoutLoss = (command: Command<unknown>, fund: FundingHistory, funding: Funding) => [
  ...endingEvents(command, fund, funding, { lost: money(0, fund.currency) }, new Map()),
  ...rejectLapsedPapers(fund),
];

/** The funding may have reached its target in the meantime. Its money then goes back in full. */
export const EndFundingOfCalledOffPlan = fundingCommand({
  type: 'EndFundingOfCalledOffPlan',
  description: 'The system cancels the funding that was open when its joint action was called off.',
  fields: { fundingId: idSchema },
  lookups: () => ({}),
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: (command, fund) => {
    const funding = getOrThrow(fund.fundings, command.data.fundingId);
    if (funding.outcome && funding.outcome !== 'REACHED') return accept();
    return accept<FundingEvent | PaperEvent>(...cancelWithoutLoss(command, fund, funding));
  },
});
