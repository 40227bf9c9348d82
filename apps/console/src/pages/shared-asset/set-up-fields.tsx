// The fields that open a machine for bookings with one approval: its value, its tariff and a hire rate. The browser
// requires none of them, since a machine that is only planned has none. `completeSetUp` checks them.
// The style sheet shows or hides `if-bought` and `unless-planned` by the answer to `isAlreadyOwned`. In a browser that
// can't do that, `Condition` says which answer the fields are for.
import type { ComponentProps } from 'preact';
import { Condition, Input, Stack } from '../../components';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { CreditorField, type Suppliers } from '../../parts/funding/creditor';
import { useVisit } from '../../visit';
import { fees } from './tariff';

type Paper = ComponentProps<typeof EarlierPaper>['of'];

interface SetUpProps {
  readonly currency: string;
  readonly suppliers: Suppliers | undefined;
  /** The papers of a set-up that is sent again. */
  readonly papers?: { readonly evidence: Paper; readonly comparisonEvidence: Paper };
}

function Amount({ name, currency, ...field }: ComponentProps<typeof Input> & { readonly currency: string }) {
  return <Input name={name} currency={currency} required={false} expected={null} {...field} />;
}

function ValueFields({ currency, suppliers, papers }: SetUpProps) {
  const { t } = useVisit();
  return (
    <>
      <Amount
        name="acquisition.price"
        currency={currency}
        label={t('equipment.setUp.price', { currency })}
        hint={t('equipment.setUp.priceHelp')}
      />
      <Input name="acquisition.acquiredAt" day="start" required={false} />
      <Input
        name="acquisition.lifeYears"
        label={t('equipment.lifeYears')}
        inputMode="numeric"
        value={10}
        required={false}
      />
      <div class="if-bought">
        <Condition choice={t('equipment.newToUs')} />
        <Stack>
          <CreditorField name="acquisition.supplierId" suppliers={suppliers} />
          <EarlierPaper of={papers?.evidence} label={t('funding.invoice')} />
        </Stack>
      </div>
    </>
  );
}

function PriceFields({ currency, papers }: SetUpProps) {
  const { t, format } = useVisit();
  return (
    <>
      <Amount name="tariff.member" currency={currency} label={t('equipment.tariffFields.member', { currency })} />
      <Input
        name="tariff.basis"
        label={t('equipment.tariffFields.basis')}
        options={t.labels('equipment.setUp.per', ['HOUR', 'METER', 'BOOKING'])}
      />
      <Amount
        name="hireRate.rate"
        currency={currency}
        label={t('equipment.hire.rate', { currency })}
        hint={`${t('equipment.setUp.hireHelp')} ${t('equipment.estimatedUntilPaid')}`}
      />
      <Input
        name="hireRate.includedTaxRate"
        label={t('equipment.hire.tax')}
        hint={t('equipment.hire.taxHint')}
        size={4}
      />
      <EarlierPaper
        name="comparisonEvidence"
        of={papers?.comparisonEvidence}
        label={t('equipment.hire.quote')}
        removal={t('equipment.setUp.removeQuote')}
      />
      <Input
        name="hireRate.quotedAt"
        day="start"
        label={t('equipment.hire.quotedAt')}
        value={format.now}
        required={false}
      />
    </>
  );
}

function RareFields({ currency }: SetUpProps) {
  const { t, refused } = useVisit();
  return (
    <details open={Boolean(refused)}>
      <summary>{t('equipment.setUp.more')}</summary>
      <Stack>
        {(['nonMember', ...fees] as const).map((name) => (
          <Amount
            name={`tariff.${name}`}
            currency={currency}
            label={t(`equipment.tariffFields.${name}`, { currency })}
          />
        ))}
        <Amount name="acquisition.salvage" currency={currency} label={t('equipment.salvageValue', { currency })} />
        <Amount name="acquisition.donated" currency={currency} label={t('equipment.donated', { currency })} />
        <Input name="hireRate.source" label={t('equipment.hire.source')} />
      </Stack>
    </details>
  );
}

export function SetUpFields({ mayBePlan, ...props }: SetUpProps & { readonly mayBePlan?: boolean }) {
  const { t } = useVisit();
  const origins = t.labels('equipment.origins', mayBePlan ? ['true', 'false', 'plan'] : ['true', 'false']);
  return (
    <>
      <Input name="acquisition.isAlreadyOwned" type="radio" label={t('equipment.origin')} options={origins} />
      <div class="unless-planned">
        {mayBePlan && <Condition choice={t('equipment.origins.plan')} isExcluded />}
        <Stack>
          <ValueFields {...props} />
          <PriceFields {...props} />
          <RareFields {...props} />
        </Stack>
      </div>
    </>
  );
}
