import { Hidden, Input, present } from '../../components';
import type { Money } from '../../texts/formatter';
import { shift } from '../../texts/moments';
import { useVisit, type Visit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';

export const fees = ['minimumCharge', 'noShowFee', 'lateReleaseFee'] as const;
const amounts = ['nonMember', ...fees] as const;

/** A new tariff replaces the whole of the last one. So the form shows all of that, and begins with its values. */
export function TariffFields({ asset }: AssetProps) {
  const { t, format } = useVisit();
  const { currency, tariffs, rules } = asset;
  const lastTariff = tariffs.at(-1);
  // Members with bookings first get time to give them back for nothing: the hours until the cut-off and one day. One
  // more day is added, since a price begins at the start of a day.
  const earliest = shift(format.now, (rules.cutOffHours + 48) * 3_600_000);
  return (
    <>
      {lastTariff && (
        <Input
          name="startsAt"
          day="start"
          label={t('equipment.tariffFields.startsAt')}
          hint={t('equipment.tariffFields.notice')}
          value={earliest}
        />
      )}
      <Input
        name="member"
        label={t('equipment.tariffFields.member', { currency })}
        currency={currency}
        value={lastTariff?.member}
      />
      <BasisInput name="basis" asset={asset} />
      {amounts.map((name) =>
        name === 'nonMember' && !lastTariff && !rules.nonMembers ? (
          // While others can't book, their price is that of members.
          <Hidden values={{ 'same.nonMember.amount': 'member.amount', 'nonMember.currency': currency }} />
        ) : (
          <Input
            name={name}
            label={t(`equipment.tariffFields.${name}`, { currency })}
            currency={currency}
            value={lastTariff?.[name]}
          />
        ),
      )}
    </>
  );
}

export type Per = 'HOUR' | 'METER' | 'BOOKING';

interface BasisProps extends AssetProps {
  readonly name: 'basis' | 'per';
  readonly value?: Per | undefined;
}

/** What a price is for. The `basis` of a tariff can be a booking, which the `per` of a price elsewhere can't. */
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

/** "120.00 ETB per hour" */
export const rateInWords = (
  { t, format }: Visit,
  { meterUnit }: Pick<Asset, 'meterUnit'>,
  rate: Money,
  per: Per,
): string => `${format.quoted(rate)} ${rate.currency} ${t(`equipment.per.${per}`, { unit: meterUnit ?? '' })}`;

type Tariff = Pick<Asset['tariffs'][number], 'startsAt' | 'member' | 'basis'>;

export const findCurrent = <One extends Tariff>(tariffs: readonly One[], now: string) =>
  tariffs.findLast(({ startsAt }) => startsAt <= now);

/** What members pay now; undefined if nothing. */
export function memberRateInWords(visit: Visit, asset: Pick<Asset, 'meterUnit'> & { tariffs: readonly Tariff[] }) {
  const tariff = findCurrent(asset.tariffs, visit.format.now);
  return tariff && rateInWords(visit, asset, tariff.member, tariff.basis);
}
