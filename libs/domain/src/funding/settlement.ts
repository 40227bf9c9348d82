import type { Money, RecordedEvent } from '@jointly/kernel';
import { moveIncomeToItsDay, postHold, postRelease, type HeldAmount } from '../accounts/settlement/held-amounts';
import { defineSettlement, type TradeDay } from '../accounts/settlement/trade-day';
import type { AccountEvent, Party } from '../accounts/events';
import { creditor, memberParty, itemsWithNewStatus, postDebt, postCancellation } from '../accounts/settlement/postings';
import { cancellationId } from '../accounts/state/item-ids';
import type { Reaction } from '../framework/process-manager';
import type { FundingEvent, RecordedFundingEvent } from './events';
import { partOfAction, type OfFunding } from './rules';
import type { Grant } from './state';

/**
 * Turns the events of fundings into postings on accounts, and reports payments on accounts back to the funding.
 * Members owe the contributions that they are asked to pay, and grantors owe their grants. Returning money reduces
 * these debts. `against` names the opposite ledger account of a posting.
 *
 * A `bridge` is a party that advances a grant. It owes the amount until the grantor pays, and then gets it back.
 */
export const fundingSettlementProcess = defineSettlement<FundingEvent | AccountEvent>(
  'funding-settlement',
  {
    // If the grantor has no account, the book itself owes the grant.
    GrantRecorded: ({ data: { party, grantId: itemId, amount, dueAt, ...ids } }) => [
      ...postGift(party ?? creditor(ids.action), ids, { itemId, amount, dueAt, against: 'grant' }),
      ...recountCampaign(ids),
    ],
    // One transfer holds all contributions that are called together.
    FundingClosed: ({ data: { action, fundingId: id, held: amount } }) =>
      amount ? postHold({ id, action, amount, against: 'capital' }) : [],
    // For each event listed here, `defineSettlement` also redates the items in its `movedDays`.
    FundingCancelled: releaseMoney,
    GrantReturned: postGrantDifference,
    FundingTargetCorrected: ({ data }) => recountCampaign(data),
    GrantCorrected: (event) => [...postGrantDifference(event), ...recountCampaign(event.data)],
    PledgeCorrected: ({ data }) => {
      const { enterpriseId, inPlaceOf, amount, tookPart } = data;
      if (tookPart) return recountCampaign(data, { addedId: enterpriseId });
      if (inPlaceOf) return recountCampaign(data, { wrongId: inPlaceOf, rightId: enterpriseId });
      return recountCampaign(data, amount.minor === 0 ? { wrongId: enterpriseId } : {});
    },
    GrantBridged: ({ data }) => {
      const { bridge, replaces, amount, dueAt } = data;
      const action = partOfAction(data);
      return [
        ...(replaces ? cancelBridge(data, replaces) : []),
        ...(bridge ? postDebt(bridge.party, { itemId: bridge.itemId, action, amount, dueAt }) : []),
      ];
    },
    GrantWithdrawn: ({ data }) => [...(data.bridge ? cancelBridge(data, data.bridge) : []), ...recountCampaign(data)],
    GrantSettlementRecorded: ({ data: { bridge, ...ids } }) =>
      bridge ? postCancellation(bridge.party, { ...bridge, action: partOfAction(ids) }) : [],
    ContributionCalled: ({ data: { enterpriseId, chargeId: itemId, amount, dueAt, ...ids } }) =>
      postDebt(memberParty(enterpriseId), { itemId, action: partOfAction(ids), amount, dueAt, against: 'capital' }),
    ContributionRecalculated: ({ data: { enterpriseId, itemId, difference: amount, dueAt, undoes, ...ids } }) =>
      postGift(memberParty(enterpriseId), ids, { itemId, against: 'capital', corrects: true, amount, dueAt, undoes }),
    ContributionReturned: ({ data: { enterpriseId, itemId, difference: amount, dueAt, ...ids } }) =>
      postGift(memberParty(enterpriseId), ids, { itemId, against: 'capital', corrects: true, amount, dueAt }),
  },
  (event) => [...reportPayments(event), ...moveIncomeToItsDay(event)],
);

/** Tells the funding which contributions and grants were paid, or are open again. */
function reportPayments(event: RecordedEvent): Reaction[] {
  return itemsWithNewStatus(event).flatMap(({ party, action, itemId: chargeId, open }) => {
    const { id: actionId, part: fundingId } = action;
    if (!fundingId?.startsWith('funding_')) return [];
    const data = { actionId, fundingId, enterpriseId: party.id, chargeId, settled: open === 0 };
    return [{ type: 'RecordContributionStanding', data }];
  });
}

/**
 * Builds the command that makes an ended campaign share its costs among its givers again, after a correction. There is
 * no command for another kind of joint action, or before the unspent money was returned.
 * @param members the ids of the members that the correction added, removed or exchanged
 */
const recountCampaign = ({ action, isAfterReturn }: OfFunding & { readonly isAfterReturn?: true }, members = {}) =>
  isAfterReturn && action.kind === 'campaign'
    ? [{ type: 'RecountCampaign', data: { campaignId: action.id, ...members } }]
    : [];

function postGrantDifference({ data }: RecordedFundingEvent<'GrantReturned' | 'GrantCorrected'>) {
  const { party = creditor(data.action), grantId: undoes, itemId, difference: amount, dueAt } = data;
  return postGift(party, data, { itemId, against: 'grant', corrects: true, amount, dueAt, undoes });
}

type Gift = Omit<Parameters<typeof postDebt>[1], 'action'> & Pick<HeldAmount, 'against'>;

/** Posts a grant, or a change of a grant or a contribution. A campaign holds it until its last day is known. */
function postGift(party: Party, funding: OfFunding & TradeDay & { readonly isHeld?: true }, gift: Gift): Reaction[] {
  const { action, isHeld, tradedAt } = funding;
  const debt = { ...gift, action: partOfAction(funding) };
  if (!isHeld) return postDebt(party, debt);
  if (tradedAt) return postDebt(party, { ...debt, earnedAt: tradedAt });
  const { itemId: id, against, amount } = gift;
  return [...postDebt(party, debt), ...postHold({ id, action, against, amount })];
}

function releaseMoney({ data: { action, fundingId, released, tradedAt } }: RecordedFundingEvent<'FundingCancelled'>) {
  if (!released || !tradedAt) return [];
  const release = (against: HeldAmount['against'], amount: Money) =>
    postRelease({ id: `${fundingId}_${against}`, action, against, amount }, tradedAt);
  return [...release('capital', released.contributions), ...release('grant', released.grants)];
}

const cancelBridge = (data: OfFunding, { party, itemId }: NonNullable<Grant['bridge']>) =>
  postCancellation(party, { itemId: cancellationId(itemId), action: partOfAction(data), undoes: itemId });
