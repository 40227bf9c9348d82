import { maySend } from '../../api/mutations';
import { Hidden, Input, ReasonField } from '../../components';
import type { MemberVisit } from '../../visit';
import type { Suppliers } from '../../parts/funding/creditor';
import { isOpen, offered } from '../../parts/funding/steps';
import { NextSteps } from '../../parts/tasks/next-steps';
import type { Asset, AssetProps } from './asset.query';
import { buildHiddenRuleValues, RulesFields } from './rules';
import { HirePriceFields } from './prices';
import { PurchaseFields } from './purchase';
import { TariffFields } from './tariff';
import { useAssetVisit } from './asset-visit';
import { isOpened } from '../../parts/corrections/row-forms';

/** The phase stays `FUNDING` until the purchase, also once the funding is closed. */
export const isToBeBought = ({ phase }: Asset): boolean => phase === 'PROPOSED' || phase === 'FUNDING';

/** Whether the price of the asset waits for a second person. */
export const priceWaits = (asset: Asset): boolean =>
  isToBeBought(asset) && asset.proposals.some(({ kind }) => kind === 'INVOICE');

type Step = keyof ReturnType<typeof buildStepFields>;

interface PurchaseProps extends AssetProps {
  readonly suppliers?: Suppliers | undefined;
}

interface StepsProps extends PurchaseProps {
  /** The steps that are due. */
  readonly next?: readonly Step[];
  /** Further steps that are possible. Their forms are folded. */
  readonly also?: readonly Step[];
}

const buildStepFields = (visit: MemberVisit, { asset, suppliers }: PurchaseProps) => ({
  recordAcquisition: <PurchaseFields asset={asset} suppliers={suppliers} />,
  setTariff: <TariffFields asset={asset} />,
  declareHireBaseline: <HirePriceFields asset={asset} />,
  changeAccessRules: (
    <>
      <Hidden values={{ rulesVersion: asset.rulesVersion, ...buildHiddenRuleValues(asset.rules) }} />
      <RulesFields rules={asset.rules} />
    </>
  ),
  commissionAsset: asset.meterUnit && (
    <Input name="reading" label={visit.t('equipment.meterReading', { unit: asset.meterUnit })} required />
  ),
  retireAsset: <ReasonField />,
});

/** Shows a form for each of the steps that the viewer may take. */
export function AssetSteps({ next = [], also = [], ...props }: StepsProps) {
  const visit = useAssetVisit();
  const { asset } = props;
  const fields = buildStepFields(visit, props);
  const mayTake = (step: Step): boolean => {
    // A correction that is open has the same mutation, and its refusal would show in both forms.
    if (isOpened(visit, step)) return false;
    // The API lists these two steps as refused, because it checks them without their input: a higher price needs a
    // later day, and a meter needs its first reading. They are possible for the same people who may change the rules.
    return maySend(asset, step === 'setTariff' || step === 'commissionAsset' ? 'changeAccessRules' : step);
  };
  return (
    <NextSteps
      steps={next.filter(mayTake)}
      also={also.filter(mayTake)}
      values={{ assetId: asset.id }}
      fieldsOf={(step) => fields[step]}
    />
  );
}

/** What a coordinator still does before members can book the asset, the next step first. */
export const listStepsBeforeService = (asset: Asset): Step[] =>
  offered({
    recordAcquisition: isToBeBought(asset) && !isOpen(asset) && !priceWaits(asset),
    setTariff: asset.phase === 'ACQUIRED' && asset.tariffs.length === 0,
    commissionAsset: asset.phase === 'ACQUIRED',
    declareHireBaseline: asset.phase === 'ACQUIRED' && asset.hireBaselines.length === 0,
  });
