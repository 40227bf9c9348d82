// Ownership shares of an asset, which enterprises receive and pass on.
import { recordAs, type Command, type EnterpriseId, type StreamState } from '@jointly/kernel';
import {
  isNotClusterAgent,
  requiresMembership,
  requiresRole,
  type MemberLookups,
  needsSecondPerson,
} from '../../../../authority';
import { withEnterprise, type ByEnterprise } from '../../../../framework/lookups';
import { enterpriseStream, fundingStream } from '../../../../framework/streams';
import { contributionRefusal, unpaidRefusal } from '../../../../funding/holds';
import type { FundingLookups } from '../../../../funding/state';
import type { EnterpriseState } from '../../../../party-states/enterprise/state';
import { ShareIssued, ShareTransferred } from '../../events';
import { refusal } from '../../refusals';
import type { AssetRule } from '../../rules/asset';
import { holdingRefusal, sharesIssued } from '../../rules/shares';
import { memberAssetCommand, assetCommand } from '../asset-command';

interface Issue {
  readonly enterpriseId: EnterpriseId;
  readonly shares: number;
}

const enoughSharesAreLeft: AssetRule<Issue> = (asset, { data }) => {
  const availableShares = (asset.shareCapital?.shares ?? 0) - sharesIssued(asset);
  // The first check lets `viewerActions` refuse without a number.
  return availableShares > 0 && data.shares <= availableShares
    ? undefined
    : refusal('NOT_ENOUGH_SHARES', { left: availableShares });
};

export const withFunding = (command: Command<ByEnterprise & { readonly assetId: string }>) => ({
  ...withEnterprise(command),
  funding: fundingStream(command.association, command.data.assetId),
});

export const IssueShare = needsSecondPerson(
  assetCommand<MemberLookups & FundingLookups, typeof ShareIssued.schema.properties>({
    type: 'IssueShare',
    description: 'A coordinator gives an enterprise shares in the asset. It takes two people.',
    fields: ShareIssued.schema.properties,
    lookups: withFunding,
    allowed: [requiresRole('COORDINATOR'), isNotClusterAgent, requiresMembership],
    rules: [
      (asset, { data }) => holdingRefusal(asset, data.enterpriseId, data.shares),
      enoughSharesAreLeft,
      // An enterprise that has pledged gets its shares only once it has paid.
      (_asset, { data }, { funding }) => contributionRefusal(funding.state, data.enterpriseId, 'enterpriseId'),
    ],
    decide: recordAs('ShareIssued'),
  }),
);

/**
 * Only shares that were issued to the holder, and that it still holds, can be withdrawn. Shares that it got from
 * another enterprise can't.
 */
const wereIssuedAndAreHeld: AssetRule<Issue> = ({ issues, shares }, { data }) => {
  const issuedShares = issues?.get(data.enterpriseId)?.shares ?? 0;
  const heldShares = shares.get(data.enterpriseId) ?? 0;
  const availableShares = Math.min(issuedShares, heldShares);
  return data.shares <= availableShares ? undefined : refusal('NOT_ENOUGH_SHARES', { left: availableShares });
};

export const WithdrawShare = needsSecondPerson(
  assetCommand({
    type: 'WithdrawShare',
    description:
      'A coordinator withdraws shares that were issued to an enterprise by mistake. Earlier distributions stay as they are. It takes two people.',
    fields: ShareIssued.schema.properties,
    allowed: [requiresRole('COORDINATOR'), isNotClusterAgent],
    rules: [wereIssuedAndAreHeld],
    decide: recordAs('ShareWithdrawn'),
  }),
);

const { to, shares } = ShareTransferred.schema.properties;

interface Transfer extends Issue {
  readonly to: EnterpriseId;
}
type ReceiverLookups = MemberLookups & FundingLookups & { readonly receiver?: StreamState<EnterpriseState> };

const receiverIsMember: AssetRule<unknown, ReceiverLookups> = (asset, command, { receiver }) => {
  // `receiver` is absent when a gift from a signed paper is confirmed. It was checked when the gift was recorded.
  if (!receiver) return undefined;
  const refusal = requiresMembership(command, asset, { enterprise: receiver });
  return refusal && { ...refusal, field: 'to' };
};

const hasEnoughShares: AssetRule<Transfer> = ({ shares }, { data }) => {
  if (data.to === data.enterpriseId) return refusal('SAME_HOLDER');
  const heldShares = shares.get(data.enterpriseId, 0);
  // The first check lets `viewerActions` refuse without a number.
  return heldShares > 0 && data.shares <= heldShares ? undefined : refusal('NOT_ENOUGH_SHARES', { left: heldShares });
};

const transferFields = { to, shares };

export const TransferShare = memberAssetCommand<ReceiverLookups, typeof transferFields>({
  type: 'TransferShare',
  description:
    'A holder gives shares in the asset to another enterprise. It takes two people unless the member’s own delegate does it.',
  fields: transferFields,
  mandate: 'PLEDGE',
  // If it is recorded from a signed paper, another person has to confirm it.
  binds: true,
  lookups: (command) => ({
    ...withFunding(command),
    receiver: enterpriseStream(command.association, command.data.to),
  }),
  rules: [
    receiverIsMember,
    hasEnoughShares,
    (asset, { data }) => holdingRefusal(asset, data.to, data.shares),
    (_asset, { data }, { funding }) =>
      unpaidRefusal(funding.state, data.enterpriseId, 'enterpriseId') ??
      contributionRefusal(funding.state, data.to, 'to'),
  ],
  decide: recordAs('ShareTransferred'),
});
