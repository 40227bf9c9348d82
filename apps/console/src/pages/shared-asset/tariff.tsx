// A tariff is what using a shared asset costs from a certain day on. It has a price for members, a price for
// non-members, and some fees. This file has the tariff's form fields, and describes prices in words.
import { Checkbox, Hidden, Input } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import type { Money } from '../../texts/formatter';
import { shift } from '../../texts/moments';
import { isRegistered } from '../../parts/money/registered';
import { useMemberVisit, useVisit, type Visit } from '../../visit';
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
      <TaxRateInput
        name="taxRate"
        isOfConsortium={asset.owner.kind === 'CONSORTIUM'}
        earlier={presetTariff}
        isCorrection={isCorrection}
      />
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

interface TaxRateProps {
  readonly name: string;
  readonly isOfConsortium: boolean;
  /** The tariff that this one follows or corrects. */
  readonly earlier?: { readonly taxRate: string | null } | undefined;
  readonly isCorrection?: boolean;
}

/**
 * Asks for the rate of tax, if the association is registered or the earlier tariff has one. A new tariff without an
 * earlier rate begins with the association's own. A consortium may not be registered, so nothing is assumed for it.
 */
export function TaxRateInput({ name, isOfConsortium, earlier, isCorrection }: TaxRateProps) {
  const visit = useMemberVisit();
  const { t, who } = visit;
  if (!isRegistered(visit) && !Number(earlier?.taxRate)) return null;
  const ownRate = isCorrection || isOfConsortium ? undefined : who.association?.rules?.salesTax;
  const value = earlier?.taxRate ?? ownRate;
  // An absent rate would stay as it is, so one that was set is replaced by typing 0.
  return (
    <Input
      name={name}
      label={t('equipment.tax.rate')}
      hint={t('equipment.tax.help')}
      value={value}
      required={Boolean(earlier?.taxRate)}
      size={4}
    />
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
 * `per` in the price of hiring elsewhere.
 */
export function BasisInput({ name, asset: { meterUnit, tariffs }, value }: BasisProps) {
  const { t } = useVisit();
  const bases: Per[] = meterUnit ? ['HOUR', 'METER', 'BOOKING'] : ['HOUR', 'BOOKING'];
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

interface Priced extends Pick<Asset, 'meterUnit'> {
  readonly rules: Pick<Asset['rules'], 'pieces'>;
  readonly owner: Pick<Asset['owner'], 'kind'>;
}

/** Describes a rate, such as "120.00 ETB per hour". */
export function rateInWords({ t, format }: Visit, { meterUnit, rules }: Priced, rate: Money, per: Per): string {
  const words = `${format.quoted(rate)} ${rate.currency} ${t(`equipment.per.${per}`, { unit: meterUnit ?? '' })}`;
  return (rules.pieces ?? 1) > 1 ? t('equipment.pieces.forEach', { rate: words }) : words;
}

/** Describes a tariff's rate with its tax, such as "120.00 ETB per hour, plus 20 % tax". */
export function tariffInWords(visit: Visit, asset: Priced, { member, basis, taxRate }: Tariff, price = member): string {
  const rate = rateInWords(visit, asset, price, basis);
  if (!taxRate || !Number(taxRate)) return rate;
  return visit.t('equipment.tax.added', { rate, tax: visit.format.percent(taxRate), owner: asset.owner.kind });
}

type Tariff = Pick<Asset['tariffs'][number], 'startsAt' | 'member' | 'basis' | 'taxRate'>;

export const findCurrentTariff = <DatedTariff extends Tariff>(tariffs: readonly DatedTariff[], now: string) =>
  tariffs.findLast(({ startsAt }) => startsAt <= now);

/** Describes what members pay at present. It returns undefined if no tariff is in force. */
export function memberRateInWords(visit: Visit, asset: Priced & { tariffs: readonly Tariff[] }) {
  const tariff = findCurrentTariff(asset.tariffs, visit.format.now);
  return tariff && tariffInWords(visit, asset, tariff);
}
