// The plan to share an asset is given up before it binds anybody.
import { accept, described, ifSet } from '@jointly/kernel';
import { requiresRole, type AssociationLookups } from '../../../../authority';
import { withAssociation } from '../../../../framework/lookups';
import { reasonSchema } from '../../../../framework/schemas';
import { fundingStream } from '../../../../framework/streams';
import { findOpenFunding, moneyHeldRefusal } from '../../../../funding/holds';
import type { FundingLookups } from '../../../../funding/state';
import { refusal } from '../../refusals';
import type { AssetRule } from '../../rules/asset';
import { assetCommand } from '../asset-command';

const fields = { reason: described(reasonSchema, 'Why the plan is given up.') };

/** The asset must not be acquired yet, and its funding must hold no money. */
const bindsNobody: AssetRule<unknown, FundingLookups> = ({ acquisition }, _command, { funding }) =>
  acquisition ? refusal('ALREADY_ACQUIRED') : moneyHeldRefusal(funding.state);

export const CallOffAsset = assetCommand<AssociationLookups & FundingLookups, typeof fields>({
  type: 'CallOffAsset',
  description:
    'A coordinator gives up the plan for an asset that is not acquired yet. An open funding ends with it, and what waits for approval lapses. One person is enough: nobody owes more because of it.',
  fields,
  lookups: ({ association, data }) => ({
    ...withAssociation({ association, data }),
    funding: fundingStream(association, data.assetId),
  }),
  allowed: [requiresRole('COORDINATOR')],
  rules: [bindsNobody],
  decide: ({ data }, _asset, { funding }) => {
    const openFundingId = findOpenFunding(funding.state)?.fundingId;
    return accept({ type: 'AssetRetired', data: { ...data, isCalledOff: true, ...ifSet({ openFundingId }) } });
  },
});
