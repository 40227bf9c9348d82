import { maySend } from '../../api/mutations';
import { Hidden, Input, ReasonField, SignedPaperInput } from '../../components';
import { useVisit, isCoordinator, type MemberVisit } from '../../visit';
import { CreditorField, type Suppliers } from '../../parts/funding/creditor';
import { isOpen, offered } from '../../parts/funding/steps';
import { NextSteps } from '../../parts/tasks/next-steps';
import type { Asset, AssetProps } from './asset.query';
import { DayField } from './day-field';
import { canSayWhen } from './exchanges';
import { otherRules, RulesFields } from './rules';
import { HirePriceFields, TariffFields } from './tariff';
import { useAssetVisit } from './asset-visit';
import { isAboveZero } from '../../parts/money/amounts';
import { decidesOn } from './missed';
import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { toForm } from '../../forms/requests';
import { Decimal } from '@jointly/kernel';

/** The phase stays `FUNDING` until the purchase, also once the funding is closed. */
export const isToBeBought = ({ phase }: Asset): boolean => phase === 'PROPOSED' || phase === 'FUNDING';

/** Whether the price of the asset waits for a second person. */
export const priceWaits = (asset: Asset): boolean =>
  isToBeBought(asset) && asset.proposals.some(({ kind }) => kind === 'INVOICE');

type Step = keyof ReturnType<typeof fieldsFor>;

interface PurchaseProps extends AssetProps {
  readonly suppliers?: Suppliers | undefined;
}

interface StepsProps extends PurchaseProps {
  readonly next?: readonly Step[];
  readonly also?: readonly Step[];
}

const correctableUses = (visit: MemberVisit, asset: Asset) =>
  (asset.used?.nodes ?? []).filter((use) => decidesOn(visit, asset, use));

const fieldsFor = (visit: MemberVisit, { asset, suppliers }: PurchaseProps) => ({
  recordAcquisition: <PurchaseFields asset={asset} suppliers={suppliers} />,
  setTariff: <TariffFields asset={asset} />,
  declareHireBaseline: <HirePriceFields asset={asset} />,
  changeAccessRules: (
    <>
      <Hidden values={{ rulesVersion: asset.rulesVersion, ...otherRules(asset.rules) }} />
      <RulesFields rules={asset.rules} />
    </>
  ),
  commissionAsset: asset.meterUnit && (
    <Input name="reading" label={visit.t('equipment.meterReading', { unit: asset.meterUnit })} required />
  ),
  correctUse: <CorrectionFields uses={correctableUses(visit, asset)} />,
  retireAsset: <ReasonField />,
});

/** Those of the given steps that the viewer may take. */
export function AssetSteps({ next = [], also = [], ...props }: StepsProps) {
  const visit = useAssetVisit();
  const { asset } = props;
  const fields = fieldsFor(visit, props);
  const may = (step: Step): boolean => {
    // `viewerActions` lists no actions on a single booking. This one is also possible once the asset is retired.
    if (step === 'correctUse')
      return isCoordinator(visit) && canSayWhen(visit, asset) && correctableUses(visit, asset).length > 0;
    // The API refuses these two in advance: a higher price needs a later day, and a meter needs its first reading. With
    // those, they are possible for the same people who may change the rules.
    return maySend(asset, step === 'setTariff' || step === 'commissionAsset' ? 'changeAccessRules' : step);
  };
  return (
    <NextSteps
      steps={next.filter(may)}
      also={also.filter(may)}
      values={{ assetId: asset.id }}
      fieldsOf={(step) => fields[step]}
    />
  );
}

/** What a coordinator still does before members can book the asset, the next step first. */
export const stepsBeforeService = (asset: Asset): Step[] =>
  offered({
    recordAcquisition: isToBeBought(asset) && !isOpen(asset) && !priceWaits(asset),
    setTariff: asset.phase === 'ACQUIRED' && asset.tariffs.length === 0,
    commissionAsset: asset.phase === 'ACQUIRED',
    declareHireBaseline: asset.phase === 'ACQUIRED' && asset.hireBaselines.length === 0,
  });

/** People type the invoice's total. The API takes the price without what grants paid, which is at most that total. */
export const takeGrantsOffTotal: Check = (form, { format }) => {
  const read = (name: string) => format.read(readText(form, name), { currency: readText(form, 'price.currency') });
  const [total, grants] = [read('price.amount'), read('granted.amount')];
  if (!form.has('isTotal') || typeof total !== 'string' || typeof grants !== 'string' || !total || !grants) return form;
  const [sent, granted] = [toForm([...form]), Decimal.min(total, grants)];
  sent.set('granted.amount', format.typed(granted.toFixed()));
  sent.set('price.amount', format.typed(new Decimal(total).minus(granted).toFixed()));
  return sent;
};

function PurchaseFields({ asset: { currency, fundings }, suppliers }: PurchaseProps) {
  const { t } = useVisit();
  const { granted, target } = fundings.findLast(({ outcome }) => outcome === 'REACHED') ?? {};
  return (
    <>
      <Input
        name="price"
        label={t('equipment.purchasePrice', { currency })}
        hint={t('equipment.priceHelp')}
        expected={target}
        currency={currency}
      />
      <Hidden values={{ isTotal: 'true' }} />
      {isAboveZero(granted) && (
        <Input name="granted" label={t('equipment.paidByGrants', { currency })} currency={currency} value={granted} />
      )}
      <DayField />
      <Input name="lifeYears" label={t('equipment.lifeYears')} inputMode="numeric" />
      <Input name="salvage" label={t('equipment.salvageValue', { currency })} currency={currency} value="0" />
      <CreditorField suppliers={suppliers} />
      <Input name="evidence" label={t('funding.invoice')} />
    </>
  );
}

interface CorrectionProps {
  readonly uses: Asset['missed']['nodes'];
}

/** Asks which use of the last week was recorded with a wrong time, and when the member really had the asset. */
function CorrectionFields({ uses }: CorrectionProps) {
  const { t, format } = useAssetVisit();
  const options = uses.map(({ id, enterprise, handOver, return: returned, ...booked }) => {
    const use = { start: handOver?.at ?? booked.start, end: returned?.at ?? booked.end };
    return [id, `${format.name(enterprise)}, ${format.weekday(use.start)}, ${format.span(use)}`] as const;
  });
  return (
    <>
      <Input name="bookingId" label={t('equipment.recordedUse')} options={Object.fromEntries(options)} />
      <Input name="start" label={t('equipment.missed.when')} />
      <Input name="end" label={t('equipment.returnedAt')} />
      <SignedPaperInput />
    </>
  );
}
