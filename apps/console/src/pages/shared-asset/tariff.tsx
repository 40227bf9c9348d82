import { DateField, MoneyField, SelectField } from '../../forms';
import { useVisit } from '../../visit';
import type { Asset } from './asset.query';

const amounts = ['nonMember', 'minimumCharge', 'noShowFee', 'lateReleaseFee'] as const;

/** A new tariff replaces the whole of the last one. So the form shows all of that, and begins with its values. */
export function TariffFields({ asset: { currency, meterUnit, tariffs, rules } }: { readonly asset: Asset }) {
  const { t, format } = useVisit();
  const last = tariffs.at(-1);
  // Members with bookings first get time to give them back for nothing: the hours until the cut-off and one day. One
  // more day is added, since a price begins at the start of a day.
  const earliest = new Date(Date.parse(format.now) + (rules.cutOffHours + 48) * 3_600_000).toISOString();
  const bases = meterUnit ? (['HOUR', 'METER', 'BOOKING'] as const) : (['HOUR', 'BOOKING'] as const);
  const typed = (price: { readonly amount: string } | null | undefined) =>
    price ? format.typed(price.amount) : undefined;
  return (
    <>
      {last && (
        <DateField
          name="startsAt"
          sentMoment="start"
          label={t('equipment.booking.from')}
          value={format.field(earliest)}
          required
        />
      )}
      <MoneyField
        name="member"
        label={t('equipment.tariffFields.member')}
        currency={currency}
        value={typed(last?.member)}
        required
      />
      <SelectField
        name="basis"
        label={t('equipment.tariffFields.basis')}
        options={Object.fromEntries(bases.map((basis) => [basis, t(`equipment.tariffs.${basis}`, { currency })]))}
        value={last?.basis}
      />
      {last ? (
        amounts.map((name) => (
          <MoneyField
            name={name}
            label={t(`equipment.tariffFields.${name}`, { currency })}
            currency={currency}
            value={typed(last[name])}
            required={name === 'nonMember'}
          />
        ))
      ) : (
        <>
          {/* At first, others pay the same price as members. */}
          <input type="hidden" name="same.nonMember.amount" value="member.amount" />
          <input type="hidden" name="nonMember.currency" value={currency} />
        </>
      )}
    </>
  );
}
