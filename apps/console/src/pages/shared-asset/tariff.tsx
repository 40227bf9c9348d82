import { Card, Facts, Hidden, Input, present } from '../../components';
import type { Money } from '../../texts/formatter';
import { shift } from '../../texts/moments';
import { useVisit, type Visit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';

const fees = ['minimumCharge', 'noShowFee', 'lateReleaseFee'] as const;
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
          required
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

type Per = 'HOUR' | 'METER' | 'BOOKING';

/** What a price is for. The `basis` of a tariff can be a booking, which the `per` of a price elsewhere can't. */
function BasisInput({ name, asset: { meterUnit, tariffs } }: AssetProps & { readonly name: 'basis' | 'per' }) {
  const { t } = useVisit();
  const bases = present<Per>(['HOUR', meterUnit && 'METER', name === 'basis' && 'BOOKING']);
  const options = bases.map((id) => ({ id, name: t(`equipment.per.${id}`, { unit: meterUnit ?? '' }) }));
  return (
    <Input name={name} label={t('equipment.tariffFields.basis')} options={options} value={tariffs.at(-1)?.basis} />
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

const findCurrent = <One extends Tariff>(tariffs: readonly One[], now: string) =>
  tariffs.findLast(({ startsAt }) => startsAt <= now);

/** What members pay now; undefined if nothing. */
export function memberRateInWords(visit: Visit, asset: Pick<Asset, 'meterUnit'> & { tariffs: readonly Tariff[] }) {
  const tariff = findCurrent(asset.tariffs, visit.format.now);
  return tariff && rateInWords(visit, asset, tariff.member, tariff.basis);
}

/** What use costs now, the price that comes next, and the price of hiring elsewhere. */
export function Prices({ asset }: AssetProps) {
  const visit = useVisit();
  const { t, format } = visit;
  const [tariff, hire] = [findCurrent(asset.tariffs, format.now), asset.hireBaselines.at(-1)];
  const rate = (amount: Money, per: Per) => rateInWords(visit, asset, amount, per);
  const coming = asset.tariffs.filter(({ startsAt }) => startsAt > format.now);

  return (
    <Card title={t('equipment.prices.title')}>
      <Facts
        of={[
          [t('equipment.prices.member'), memberRateInWords(visit, asset) ?? t('equipment.prices.free')],
          tariff && asset.rules.nonMembers && [t('equipment.prices.nonMember'), rate(tariff.nonMember, tariff.basis)],
          ...fees.map((name) => [t(`equipment.prices.${name}`), tariff?.[name]] as const),
          ...coming.map(
            ({ startsAt, member, basis }) =>
              [t('equipment.priceFrom', { day: format.shortDay(startsAt) }), rate(member, basis)] as const,
          ),
          hire && [
            t(hire.verifiedAt ? 'equipment.prices.hire' : 'equipment.prices.hireUnverified'),
            rate(hire.rate, hire.per),
          ],
        ]}
      />
    </Card>
  );
}

/** What hiring such an asset costs elsewhere. Members' savings are measured against it. */
export function HirePriceFields({ asset }: AssetProps) {
  const { t, format } = useVisit();
  const { currency, tariffs } = asset;
  return (
    <>
      <Hidden values={{ basis: 'HIRE_RATE' }} />
      <Input
        name="rate"
        label={t('equipment.hire.rate', { currency })}
        currency={currency}
        expected={tariffs.at(-1)?.member}
        required
      />
      <BasisInput name="per" asset={asset} />
      <Input name="source" label={t('equipment.hire.source')} />
      <Input name="quotedAt" day="start" label={t('equipment.hire.quotedAt')} value={format.now} />
      <Input name="evidence" label={t('equipment.hire.quote')} required />
    </>
  );
}
