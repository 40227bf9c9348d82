import { orThrow, parseStreamId, partId, type ActionKind, type RecordedEvent } from '@jointly/kernel';
import type { AccountEvent, Posting } from '../accounts/events';
import { defineProcessManager, type Reaction } from '../framework/process-manager';
import { postCredit, memberParty, postTransfer } from '../accounts/settlement/postings';
import type { SharingOutEvent } from './events';

/**
 * The events that end a joint action. They are handled by the same process that counts money, so that no earlier
 * advance is missed.
 */
const endingEventTypes: Readonly<Record<ActionKind, readonly string[]>> = {
  bulkPurchase: ['PurchaseFailed', 'BulkPurchaseCancelled', 'BulkPurchaseClosed'],
  orderRound: ['OrderRoundFailed', 'OrderRoundCancelled', 'RoundBillingFinished'],
  jointSale: ['JointSaleCancelled', 'SaleGainVerified'],
  campaign: ['CampaignEnded'],
  sharedAsset: ['AssetRetired'],
  consortium: [],
  recordedAction: [],
};

/**
 * Reacts to the end of a joint action. `ReleaseAdvances` finds the parties that have advances left, and records
 * `AdvancesReleased`. That event leads to `FreeAdvances` on each party's account.
 */
const releaseAdvances = ({ stream }: RecordedEvent): Reaction[] => {
  const { category: kind, id } = parseStreamId(stream);
  return [{ type: 'ReleaseAdvances', data: { action: { kind, id } } }];
};

/** A sale to a known buyer has no verifier. It ends with its last payment. */
type SaleSettled = { readonly type: 'SaleSettlementRecorded'; readonly data: { readonly closesSale?: true } };

/**
 * Connects the accounts with the sharing of surplus, by turning events into commands:
 * - When a joint action ends, the advances that were paid for it become free for other uses.
 * - When a distribution is approved, the reserves' parts are transferred, and each member's part is credited.
 * - When an account posts income or costs of a joint action (`takings`), they are counted towards its surplus.
 */
export const sharingOutProcess = defineProcessManager<SharingOutEvent | AccountEvent | SaleSettled>(
  'sharing-out',
  {
    ...Object.fromEntries(
      Object.values(endingEventTypes)
        .flat()
        .map((type) => [type, releaseAdvances]),
    ),
    SaleSettlementRecorded: (event) => (event.data.closesSale ? releaseAdvances(event) : []),
    AdvancesReleased: ({ data: { action, parties } }) =>
      parties.map((party) => ({ type: 'FreeAdvances', data: { party, action } })),
    DistributionApproved: ({ data: { action, distributionId, putAside } }) =>
      putAside.flatMap(({ reserve, amount }) =>
        postTransfer({
          // A reserve without a name is the free one, which may cover costs.
          itemId: partId('reserve', distributionId, reserve ?? 'free'),
          action,
          amount,
          against: reserve === undefined ? 'reserve' : `reserve:${reserve}`,
          to: 'surplus',
        }),
      ),
    SurplusShared: ({ data: { action, enterpriseId, itemId, undoes, amount } }) =>
      postCredit(memberParty(enterpriseId), { itemId, action, amount, against: 'surplus', undoes }),
  },
  // Any other event may post income or costs of joint actions, which are counted.
  ({ data }) => {
    const { party, takings = [] } = data as Partial<Posting>;
    return takings.map((taking) => ({
      type: 'CountTakings',
      data: { party: orThrow(party, 'the party of an account’s event'), ...taking },
    }));
  },
);
