import { Checkbox, Hidden, Input, present } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import type { Money } from '../../texts/formatter';
import { shift } from '../../texts/moments';
import { useVisit, type Visit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';

export const fees = ['minimumCharge', 'noShowFee', 'lateReleaseFee'] as const;
const amounts = ['nonMember', ...fees] as const;

/**
 * A new tariff replaces the whole of the last one. So the form shows all of that, and begins with its values.
 * @param wrong the tariff that is corrected
 */
export function TariffFields({ asset, wrong }: AssetProps & { readonly wrong?: Asset['tariffs'][number] }) {
  const visit = useVisit();
  const { t, format } = visit;
  const { currency, tariffs, rules } = asset;
  const lastTariff = wrong ?? tariffs.at(-1);
  const hasOnePrice = wrong !== undefined || lastTariff?.member.amount === lastTariff?.nonMember.amount;
  // Members with bookings first get time to give them back for nothing: the hours until the cut-off and one day. One
  // more day is added, since a price begins at the start of a day.
  const earliest = shift(format.now, (rules.cutOffHours + 48) * 3_600_000);
  const start = wrong
    ? { value: wrong.startsAt > format.now ? wrong.startsAt : undefined }
    : { day: 'start' as const, value: earliest };
  const figure = (name: 'member' | (typeof amounts)[number]) => {
    const input = {
      name,
      label: t(`equipment.tariffFields.${name}`, { currency }),
      currency,
      value: lastTariff?.[name],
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
      {lastTariff && !(wrong && isOver(visit, asset, wrong)) && (
        <Input
          name="startsAt"
          label={t('equipment.tariffFields.startsAt')}
          hint={t('equipment.tariffFields.notice')}
          {...start}
        />
      )}
      {figure('member')}
      <BasisInput name="basis" asset={asset} value={wrong?.basis} />
      {amounts.map((name) =>
        name === 'nonMember' && hasOnePrice && !rules.nonMembers ? (
          // While others can't book, their price is that of members.
          <Hidden values={{ 'same.nonMember.amount': 'member.amount', 'nonMember.currency': currency }} />
        ) : (
          figure(name)
        ),
      )}
      {wrong && wrong === findCurrent(tariffs, format.now) && (
        <Checkbox name="corrects" value={wrong.id} checked>
          {t('equipment.billAgain', { day: format.day(wrong.startsAt) })}
        </Checkbox>
      )}
    </>
  );
}

/** Whether a later tariff has taken its place. */
export const isOver = ({ format }: Visit, { tariffs }: Asset, tariff: Tariff): boolean =>
  tariffs.some(({ startsAt }) => startsAt > tariff.startsAt && startsAt <= format.now);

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
