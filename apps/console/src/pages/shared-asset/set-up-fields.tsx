// The fields that open a machine for bookings with one approval: its value, its tariff and a hire rate. The browser
// requires none of them, since a machine that is only planned has none. `completeSetUp` checks them.
// The style sheet shows or hides `if-bought` and `unless-planned` by the answer to `isAlreadyOwned`. In a browser that
// can't do that, `Condition` says which answer the fields are for.
import type { ComponentChildren, ComponentProps } from 'preact';
import { Condition, FieldRow, FoldedFields, Input, Stack, type WithChildren } from '../../components';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { CreditorField, type Suppliers } from '../../parts/funding/creditor';
import { useVisit } from '../../visit';
import { fees, TaxRateInput } from './tariff';

type Paper = ComponentProps<typeof EarlierPaper>['of'];

interface SetUpProps {
  readonly currency: string;
  readonly suppliers: Suppliers | undefined;
  readonly isOfConsortium: boolean;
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
      <FieldRow>
        <Amount name="acquisition.price" currency={currency} label={t('equipment.setUp.price', { currency })} />
        <Input name="acquisition.acquiredAt" day="start" required={false} />
      </FieldRow>
      <div class="if-bought">
        <Condition choice={t('equipment.newToUs')} />
        <FieldRow areWide>
          <CreditorField name="acquisition.supplierId" suppliers={suppliers} />
          <EarlierPaper of={papers?.evidence} label={t('funding.invoice')} />
        </FieldRow>
      </div>
    </>
  );
}

function PriceFields({ currency, papers, isOfConsortium }: SetUpProps) {
  const { t } = useVisit();
  return (
    <>
      <FieldRow>
        <Amount name="tariff.member" currency={currency} label={t('equipment.tariffFields.member', { currency })} />
        <Input
          name="tariff.basis"
          label={t('equipment.tariffFields.basis')}
          options={t.labels('equipment.setUp.per', ['HOUR', 'METER', 'BOOKING'])}
        />
      </FieldRow>
      <TaxRateInput name="tariff.taxRate" isOfConsortium={isOfConsortium} />
      <FieldRow areWide>
        <Amount
          name="hireRate.rate"
          currency={currency}
          label={t('equipment.hire.rate', { currency })}
          hint={t('equipment.setUp.hireHint')}
        />
        <EarlierPaper
          name="comparisonEvidence"
          of={papers?.comparisonEvidence}
          label={t('equipment.hire.quote')}
          removal={t('equipment.setUp.removeQuote')}
        />
      </FieldRow>
    </>
  );
}

function RareValues({ currency }: SetUpProps) {
  const { t, format } = useVisit();
  return (
    <>
      <small>{t('equipment.setUp.priceHelp')}</small>
      <Input
        name="acquisition.lifeYears"
        label={t('equipment.lifeYears')}
        inputMode="numeric"
        value={10}
        required={false}
      />
      <Input
        name="hireRate.quotedAt"
        day="start"
        label={t('equipment.hire.quotedAt')}
        hint={`${t('equipment.setUp.hireHelp')} ${t('equipment.estimatedUntilPaid')}`}
        value={format.now}
        required={false}
      />
      <Input name="hireRate.source" label={t('equipment.hire.source')} />
      <Input
        name="hireRate.includedTaxRate"
        label={t('equipment.hire.tax')}
        hint={t('equipment.hire.taxHint')}
        size={4}
      />
      {(['nonMember', ...fees] as const).map((name) => (
        <Amount name={`tariff.${name}`} currency={currency} label={t(`equipment.tariffFields.${name}`, { currency })} />
      ))}
      <Amount name="acquisition.salvage" currency={currency} label={t('equipment.salvageValue', { currency })} />
      <Amount name="acquisition.donated" currency={currency} label={t('equipment.donated', { currency })} />
    </>
  );
}

/** The fields that only a new machine has. */
interface NewMachineProps {
  readonly name?: ComponentChildren;
  readonly pieceCount?: ComponentChildren;
}

/** A new machine may be only a plan. The children are its further folded fields. */
export function SetUpFields({ name, pieceCount, children, ...props }: SetUpProps & WithChildren & NewMachineProps) {
  const { t, draft } = useVisit();
  const origins = t.labels('equipment.origins', name ? ['true', 'false', 'plan'] : ['true', 'false']);
  const unlessPlanned = (fields: ComponentChildren) => (
    <div class="unless-planned">
      {name && <Condition choice={t('equipment.origins.plan')} isExcluded />}
      <Stack>{fields}</Stack>
    </div>
  );
  return (
    <>
      <FieldRow areWide>
        {name}
        <Input name="acquisition.isAlreadyOwned" type="radio" label={t('equipment.origin')} options={origins} />
      </FieldRow>
      {unlessPlanned([<ValueFields {...props} />, <PriceFields {...props} />])}
      <FoldedFields
        title={t(name ? 'equipment.setUp.rare' : 'equipment.setUp.more')}
        isOpen={Boolean(draft?.values.has('acquisition.price'))}
      >
        {pieceCount}
        {unlessPlanned(<RareValues {...props} />)}
        {children}
      </FoldedFields>
    </>
  );
}
