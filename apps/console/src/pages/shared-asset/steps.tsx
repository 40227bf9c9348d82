// The forms for the steps that officers take on a shared asset, from recording its purchase to changing its rules. A step is
// named by its mutation. `commissionAsset` puts the asset into service.
import { maySend } from '../../api/mutations';
import { Hidden, Input } from '../../components';
import type { MemberVisit } from '../../visit';
import type { Suppliers } from '../../parts/funding/creditor';
import { isOpen, offered } from '../../parts/funding/steps';
import { NextSteps } from '../../parts/tasks/next-steps';
import type { Asset, AssetProps } from './asset.query';
import { buildHiddenRuleValues, PieceCountInput, RulesFields } from './rules';
import { HirePriceFields } from './prices';
import { PurchaseFields } from './purchase';
import { TariffFields } from './tariff';
import { useAssetVisit } from './asset-visit';

/**
 * Whether the asset has not been bought yet. The phase stays `FUNDING` until the purchase, also once the funding is
 * closed.
 */
export const isToBeBought = ({ phase }: Asset): boolean => phase === 'PROPOSED' || phase === 'FUNDING';

/** Whether the purchase was entered, and its price waits for a second person's approval. */
export const isPurchaseAwaitingApproval = (asset: Asset): boolean =>
  isToBeBought(asset) && asset.proposals.some(({ kind }) => kind === 'INVOICE');

export const isSetUpAwaitingApproval = ({ proposals, retiredAt }: Asset): boolean =>
  !retiredAt && proposals.some(({ terms }) => terms.some(({ value }) => value === 'CommissionAsset'));

type Step = keyof ReturnType<typeof buildStepFields>;

interface PurchaseProps extends AssetProps {
  readonly suppliers?: Suppliers | undefined;
}

interface StepsProps extends PurchaseProps {
  /** The steps that are due. */
  readonly next?: readonly Step[];
  /** Further steps that are possible. Each has a button that opens its form. */
  readonly buttons?: readonly Step[];
}

const buildStepFields = (visit: MemberVisit, { asset, suppliers }: PurchaseProps) => ({
  recordAcquisition: <PurchaseFields asset={asset} suppliers={suppliers} />,
  setTariff: <TariffFields asset={asset} />,
  declareHireBaseline: <HirePriceFields asset={asset} />,
  changeAccessRules: (
    <>
      <Hidden values={{ rulesVersion: asset.rulesVersion, ...buildHiddenRuleValues(asset.rules) }} />
      {!asset.meterUnit && <PieceCountInput value={asset.rules.pieces} />}
      <RulesFields rules={asset.rules} />
    </>
  ),
  commissionAsset: asset.meterUnit && (
    <Input name="reading" label={visit.t('equipment.meterReading', { unit: asset.meterUnit })} required />
  ),
});

/** Shows a form for each of the steps that the viewer may take. */
export function AssetSteps({ next = [], buttons = [], ...props }: StepsProps) {
  const visit = useAssetVisit();
  const { asset } = props;
  const fields = buildStepFields(visit, props);
  const mayTake = (step: Step): boolean => {
    // The API tries each step without input, and so refuses `commissionAsset` if a meter needs its first reading. The
    // people who may change the rules may also take this step, so that right is checked instead.
    const isRefusedWithoutInput = step === 'commissionAsset';
    return maySend(asset, isRefusedWithoutInput ? 'changeAccessRules' : step);
  };
  return (
    <NextSteps
      steps={next.filter(mayTake)}
      buttons={buttons.filter(mayTake)}
      values={{ assetId: asset.id }}
      fieldsOf={(step) => fields[step]}
    />
  );
}

/**
 * Lists the steps that remain before members can book the asset, the next step first. `offered` keeps the steps whose
 * condition is true. `isOpen` means that a funding is still running.
 */
export const listStepsBeforeService = (asset: Asset): Step[] =>
  offered({
    recordAcquisition: isToBeBought(asset) && !isOpen(asset) && !isPurchaseAwaitingApproval(asset),
    setTariff: asset.phase === 'ACQUIRED' && asset.tariffs.length === 0,
    commissionAsset: asset.phase === 'ACQUIRED',
    declareHireBaseline: asset.phase === 'ACQUIRED' && asset.hireBaselines.length === 0,
  });
