import { maySend } from '../../api/mutations';
import { DateTimeField, MoneyField, NumberField, EvidenceField, ReasonField, SelectField } from '../../forms';
import type { MemberVisit } from '../../visit';
import { NextSteps } from '../next-steps';
import type { Asset } from './asset.query';
import { canSayWhen } from './exchanges';
import { isCoordinator } from './on-behalf';
import { otherRules, RulesFields } from './rules';
import { TariffFields } from './tariff';

/** What a coordinator does before members can book an asset, and what can be changed later. */
export function Steps({ visit, asset }: { readonly visit: MemberVisit; readonly asset: Asset }) {
  const { t } = visit;
  const { id, currency, meterUnit, phase, tariffs, rules, rulesVersion } = asset;
  const uses = asset.used?.nodes ?? [];
  const fields = {
    recordAcquisition: () => (
      <>
        <MoneyField name="price" label={t('equipment.purchasePrice', { currency })} currency={currency} required />
        <NumberField name="lifeYears" label={t('equipment.lifeYears')} inputMode="numeric" size={4} required />
        <MoneyField
          name="salvage"
          label={t('equipment.salvageValue', { currency })}
          currency={currency}
          value="0"
          required
        />
        <EvidenceField />
      </>
    ),
    setTariff: () => <TariffFields asset={asset} />,
    changeAccessRules: () => (
      <>
        {Object.entries({ rulesVersion, ...otherRules(rules) }).map(([name, value]) => (
          <input type="hidden" name={name} value={value} />
        ))}
        <RulesFields rules={rules} />
      </>
    ),
    commissionAsset: () =>
      meterUnit && <NumberField name="reading" label={t('equipment.meterReading', { unit: meterUnit })} required />,
    correctUse: () => <CorrectionFields visit={visit} uses={uses} />,
    retireAsset: ReasonField,
  };
  // The cost of the asset waits for a second person.
  const waits = asset.proposals.some(({ kind }) => kind === 'INVOICE');
  const next = [
    ...(phase === 'PROPOSED' && !waits ? (['recordAcquisition'] as const) : []),
    ...(phase === 'ACQUIRED' && tariffs.length === 0 ? (['setTariff'] as const) : []),
    'commissionAsset' as const,
  ];
  const later = (['setTariff', 'changeAccessRules'] as const).filter((step) => !next.includes(step as 'setTariff'));
  // `viewerActions` lists no actions on a single booking. This one is also possible once the asset is retired.
  const canCorrectUse = isCoordinator(visit) && canSayWhen(visit, asset) && uses.length > 0;
  return (
    <>
      {waits && maySend(asset, 'recordAcquisition') && <p>{t('equipment.costAwaitingApproval')}</p>}
      <NextSteps
        steps={next.filter((step) => maySend(asset, step))}
        // A higher price needs notice, so the API says that `setTariff` is not possible now. It is possible for a later
        // day, for the same people who may change the rules.
        also={[
          ...(maySend(asset, 'changeAccessRules') ? later : []),
          ...(canCorrectUse ? (['correctUse'] as const) : []),
          ...(maySend(asset, 'retireAsset') ? (['retireAsset'] as const) : []),
        ]}
        textsAt="equipment.steps"
        values={{ assetId: id }}
        fieldsOf={(step) => fields[step]()}
      />
    </>
  );
}

interface CorrectionProps {
  readonly visit: MemberVisit;
  readonly uses: Asset['missed']['nodes'];
}

/** Asks which use of the last week was recorded with a wrong time, and when the member really had the asset. */
function CorrectionFields({ visit: { t, format }, uses }: CorrectionProps) {
  const options = uses.map(({ id, enterprise, handOver, return: returned, ...booked }) => {
    const use = { start: handOver?.at ?? booked.start, end: returned?.at ?? booked.end };
    return [
      id,
      `${enterprise?.name ?? t('common.erasedName')}, ${format.weekday(use.start)}, ${format.span(use)}`,
    ] as const;
  });
  return (
    <>
      <SelectField name="bookingId" label={t('equipment.recordedUse')} options={Object.fromEntries(options)} />
      <DateTimeField name="start" label={t('equipment.missed.when')} required />
      <DateTimeField name="end" label={t('equipment.returnedAt')} required />
      <EvidenceField label={t('equipment.onBehalf.paper')} required />
    </>
  );
}
