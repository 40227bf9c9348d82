// Corrects what was entered when an asset was registered.
import { inputRefusal, recordAs } from '@jointly/kernel';
import { needsSecondPerson, requiresRole } from '../../../../authority';
import type { FieldValues } from '../../../../framework/schemas';
import { withAnyInput } from '../../../../framework/replacing';
import { detailFields } from '../../events';
import type { Owner } from '../../events/schemas';
import { refusal } from '../../refusals';
import { meterRefusal } from '../../rules/access-rules';
import type { AssetRule } from '../../rules/asset';
import { shareCap, sharesIssued } from '../../rules/shares';
import { assetCommand } from '../asset-command';

type Rule = AssetRule<FieldValues<typeof detailFields>>;

/**
 * The owner can't change to or from an enterprise or a consortium, since an enterprise earns the charges and a
 * consortium has a book of its own. An owner has a name if, and only if, it is an institution.
 */
const keepsSeparateOwner: Rule = ({ owner: formerOwner }, { data: { owner } }) => {
  const involvesSeparateOwner = [formerOwner, owner].some(({ kind }) => kind === 'ENTERPRISE' || kind === 'CONSORTIUM');
  const changesEnterprise = owner.enterpriseId !== formerOwner.enterpriseId;
  if (changesEnterprise || (involvesSeparateOwner && owner.kind !== formerOwner.kind))
    return inputRefusal('owner.kind', 'can’t change to or from an enterprise or a consortium');
  const needsName = owner.kind === 'INSTITUTION';
  const hasName = owner.name !== undefined;
  if (needsName === hasName) return undefined;
  return inputRefusal('owner.name', 'must be given for an institution, and for no other owner');
};

const isInstitution = ({ kind }: Owner): boolean => kind === 'INSTITUTION';

/**
 * The owner can't change to or from an institution once a price is recorded, since the price of an institution's asset
 * is not in the books. `recorded` is a price that waits for approval.
 */
const keepsPriceInItsBook: Rule = ({ owner, acquisition, recorded }, { data }) => {
  const changesBook = isInstitution(owner) !== isInstitution(data.owner);
  const hasPrice = recorded !== undefined || acquisition !== undefined;
  return changesBook && hasPrice ? refusal('OWNER_HAS_PAID') : undefined;
};

/**
 * A meter can't be added or removed once the asset is in service, or once a tariff, a baseline or the maintenance plan
 * counts by the meter. The meter's unit can always be renamed.
 */
const keepsNeededMeter: Rule = ({ meterUnit, commissionedAt, tariffs, baselines, plan, rules }, { data }) => {
  const hadMeter = meterUnit !== undefined;
  const hasMeter = data.meterUnit !== undefined;
  if (hadMeter === hasMeter) return undefined;
  const isPricedByMeter =
    tariffs.some(({ basis }) => basis === 'METER') || baselines.some(({ per }) => per === 'METER');
  const isCommissioned = commissionedAt !== undefined;
  const isMaintainedByMeter = plan?.everyUnits !== undefined;
  const isMeterFixed = isCommissioned || isPricedByMeter || isMaintainedByMeter;
  return isMeterFixed ? refusal('METER_IS_FIXED') : meterRefusal(data.meterUnit, rules, 'meterUnit');
};

/** The new share capital must be valid, and must have room for the shares that were issued already. */
const holdsIssuedShares: Rule = (asset, { data: { owner, shareCapital } }) => {
  const issuedCount = sharesIssued(asset);
  const needsShareCapital = owner.kind === 'SHAREHOLDERS' || issuedCount > 0;
  if (!shareCapital) return needsShareCapital ? refusal('SHARE_CAPITAL_NEEDED') : undefined;
  if (owner.kind === 'CONSORTIUM') return refusal('DECIDED_BY_CONSORTIUM', { field: 'shareCapital' });
  const maxSharesPerHolder = shareCap(shareCapital);
  if (maxSharesPerHolder < 1) return refusal('SHARE_CAP_TOO_LOW', { ...shareCapital });
  const fitsIssuedShares =
    issuedCount <= shareCapital.shares && asset.shares.every((heldCount) => heldCount <= maxSharesPerHolder);
  return fitsIssuedShares ? undefined : refusal('SHARES_ARE_ISSUED');
};

export const CorrectAssetDetails = needsSecondPerson(
  assetCommand({
    type: 'CorrectAssetDetails',
    description:
      'A coordinator corrects the kind of an asset, the unit of its meter, its owner and its ownership shares. What is left out is removed. It takes two people once the asset is acquired or shares are issued.',
    fields: detailFields,
    allowed: [requiresRole('COORDINATOR')],
    rules: [keepsSeparateOwner, keepsPriceInItsBook, keepsNeededMeter, holdsIssuedShares],
    replacesWaiting: withAnyInput,
    decide: recordAs('AssetDetailsCorrected'),
  }),
  // This says when a second person is needed.
  (asset) => asset.status !== 'ABSENT' && (asset.acquisition !== undefined || sharesIssued(asset) > 0),
);
