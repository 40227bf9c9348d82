import { Checkbox, Hidden, Input, present } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import type { Money } from '../../texts/formatter';
import { shift } from '../../texts/moments';
import { useVisit, type Visit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';

export const fees = ['minimumCharge', 'noShowFee', 'lateReleaseFee'] as const;
const amounts = ['nonMember', ...fees] as const;

/**
 * A new tariff replaces every price and fee of the last one. So the form has all of them, filled in with their values.
 * @param wrong the tariff that is corrected
 */
export function TariffFields({ asset, wrong }: AssetProps & { readonly wrong?: Asset['tariffs'][number] }) {
  const visit = useVisit();
  const { t, format } = visit;
  const { currency, tariffs, rules } = asset;
  const presetTariff = wrong ?? tariffs.at(-1);
  const hasOnePrice = wrong !== undefined || presetTariff?.member.amount === presetTariff?.nonMember.amount;
  // Before a new price begins, members get time to cancel their bookings for free: the hours of the cut-off, and one
  // day. A second day is added, since a price begins at the start of a day.
  const noticeHours = rules.cutOffHours + 2 * 24;
  const earliestStart = shift(format.now, noticeHours * 3_600_000);
  const futureStart = wrong && wrong.startsAt > format.now ? wrong.startsAt : undefined;
  const startInputProps = wrong ? { value: futureStart } : { day: 'start' as const, value: earliestStart };
  const correctsReplacedTariff = wrong && isTariffReplaced(visit, asset, wrong);
  const renderAmountInput = (name: 'member' | (typeof amounts)[number]) => {
    const input = {
      name,
      label: t(`equipment.tariffFields.${name}`, { currency }),
      currency,
      value: presetTariff?.[name],
    };
    const follows = name.endsWith('Fee') ? t('equipment.tariffFields.feesStay') : undefined;
    return wrong ? (
      <CorrectedInput {...input} follows={follows} required={name === 'member' || name === 'nonMember'} />
    ) : (
      <Input {...input} />
    );
  };
  return (
    <>
      {presetTariff && !correctsReplacedTariff && (
        <Input
          name="startsAt"
          label={t('equipment.tariffFields.startsAt')}
          hint={t('equipment.tariffFields.notice')}
          {...startInputProps}
        />
      )}
      {renderAmountInput('member')}
      <BasisInput name="basis" asset={asset} value={wrong?.basis} />
      {amounts.map((name) =>
        name === 'nonMember' && hasOnePrice && !rules.nonMembers ? (
          // While others can't book, their price is that of members.
          <Hidden values={{ 'same.nonMember.amount': 'member.amount', 'nonMember.currency': currency }} />
        ) : (
          renderAmountInput(name)
        ),
      )}
      {wrong && wrong === findCurrentTariff(tariffs, format.now) && (
        <Checkbox name="corrects" value={wrong.id} checked>
          {t('equipment.billAgain', { day: format.day(wrong.startsAt) })}
        </Checkbox>
      )}
    </>
  );
}

/** Whether a later tariff has begun, and so has taken this one's place. */
export const isTariffReplaced = ({ format }: Visit, { tariffs }: Asset, tariff: Tariff): boolean =>
  tariffs.some(({ startsAt }) => startsAt > tariff.startsAt && startsAt <= format.now);

export type Per = 'HOUR' | 'METER' | 'BOOKING';

interface BasisProps extends AssetProps {
  readonly name: 'basis' | 'per';
  readonly value?: Per | undefined;
}

/**
 * Asks what a price is charged for. A tariff (`basis`) can charge per booking, but a hire price elsewhere (`per`)
 * can't.
 */
export function BasisInput({ name, asset: { meterUnit, tariffs }, value }: BasisProps) {
  const { t } = useVisit();
  const bases = present<Per>(['HOUR', meterUnit && 'METER', name === 'basis' && 'BOOKING']);
  const options = bases.map((id) => ({ id, name: t(`equipment.per.${id}`, { unit: meterUnit ?? '' }) }));
  return (
    <Input
      name={name}
      label={t('equipment.tariffFields.basis')}
      options={options}
      value={value ?? tariffs.at(-1)?.basis}
    />
  );
}

/** Describes a rate, such as "120.00 ETB per hour". */
export const rateInWords = (
  { t, format }: Visit,
  { meterUnit }: Pick<Asset, 'meterUnit'>,
  rate: Money,
  per: Per,
): string => `${format.quoted(rate)} ${rate.currency} ${t(`equipment.per.${per}`, { unit: meterUnit ?? '' })}`;

type Tariff = Pick<Asset['tariffs'][number], 'startsAt' | 'member' | 'basis'>;

export const findCurrentTariff = <DatedTariff extends Tariff>(tariffs: readonly DatedTariff[], now: string) =>
  tariffs.findLast(({ startsAt }) => startsAt <= now);

/** Describes what members pay at present. It returns undefined if no tariff is in force. */
export function memberRateInWords(visit: Visit, asset: Pick<Asset, 'meterUnit'> & { tariffs: readonly Tariff[] }) {
  const tariff = findCurrentTariff(asset.tariffs, visit.format.now);
  return tariff && rateInWords(visit, asset, tariff.member, tariff.basis);
}
