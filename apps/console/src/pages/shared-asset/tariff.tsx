// A tariff is what using a shared asset costs from a certain day on. It has a price for members, a price for
// non-members, and some fees. This file has the tariff's form fields, and describes prices in words.
import { Checkbox, Hidden, Input } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import type { Money } from '../../texts/formatter';
import { shift } from '../../texts/moments';
import { useVisit, type Visit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';

export const fees = ['minimumCharge', 'noShowFee', 'lateReleaseFee'] as const;
const amounts = ['nonMember', ...fees] as const;

/**
 * The fields of a tariff. A new tariff replaces every price and fee of the last one, so all fields are prefilled with
 * the last tariff. In a correction, `wrong` is the recorded tariff, which prefills the fields instead.
 */
export function TariffFields({ asset, wrong }: AssetProps & { readonly wrong?: Asset['tariffs'][number] }) {
  const visit = useVisit();
  const { t, format } = visit;
  const { currency, tariffs, rules } = asset;
  const presetTariff = wrong ?? tariffs.at(-1);
  const isCorrection = wrong !== undefined;
  const arePresetPricesEqual = presetTariff?.member.amount === presetTariff?.nonMember.amount;
  const mayNonMembersBook = rules.nonMembers;
  const copiesMemberPrice = !mayNonMembersBook && (isCorrection || arePresetPricesEqual);
  // A new price begins late enough for members to cancel their bookings for free. Cancelling is free until
  // `cutOffHours` before a booking, and members get one more day to react. A second day is added, since a price begins
  // at the start of a day.
  const noticeHours = rules.cutOffHours + 2 * 24;
  const earliestStart = shift(format.now, noticeHours * 3_600_000);
  const correctsComingTariff = isCorrection && wrong.startsAt > format.now;
  const correctsCurrentTariff = isCorrection && wrong === findCurrentTariff(tariffs, format.now);
  const correctsReplacedTariff = isCorrection && isTariffReplaced(visit, asset, wrong);
  const isFirstTariff = presetTariff === undefined;
  const asksForStart = !isFirstTariff && !correctsReplacedTariff;
  const futureStart = correctsComingTariff ? wrong.startsAt : undefined;
  const startInputProps = isCorrection ? { value: futureStart } : { day: 'start' as const, value: earliestStart };
  const renderAmountInput = (name: 'member' | (typeof amounts)[number]) => {
    const input = {
      name,
      label: t(`equipment.tariffFields.${name}`, { currency }),
      currency,
      value: presetTariff?.[name],
    };
    if (!isCorrection) return <Input {...input} />;
    const consequenceText = name.endsWith('Fee') ? t('equipment.tariffFields.feesStay') : undefined;
    const isPrice = name === 'member' || name === 'nonMember';
    return <CorrectedInput {...input} follows={consequenceText} required={isPrice} />;
  };
  return (
    <>
      {asksForStart && (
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
        name === 'nonMember' && copiesMemberPrice ? (
          // While non-members can't book, they get the members' price. A field `same.<path>` copies the value of
          // another field to that path.
          <Hidden values={{ 'same.nonMember.amount': 'member.amount', 'nonMember.currency': currency }} />
        ) : (
          renderAmountInput(name)
        ),
      )}
      {correctsCurrentTariff && (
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
 * Asks whether a price is per hour, per unit of the meter, or per booking. The field is named `basis` in a tariff, and
 * `per` in the price of hiring elsewhere. Only a tariff can charge per booking.
 */
export function BasisInput({ name, asset: { meterUnit, tariffs }, value }: BasisProps) {
  const { t } = useVisit();
  const isForTariff = name === 'basis';
  const bases: Per[] = ['HOUR'];
  if (meterUnit) bases.push('METER');
  if (isForTariff) bases.push('BOOKING');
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
