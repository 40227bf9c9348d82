// The fields for the terms of a bulk purchase, for the forms that open and edit one.
// `expected={null}` lets the person enter a figure that is far from the saved one without confirming it.
import { Checkbox, FieldGroup, Input } from '../../components';
import { useVisit } from '../../visit';

/** Terms that the form does not ask for. Costs that grow with the quantity are shared by quantity, all others equally. */
export const presetTerms = {
  'terms.allocation.GOODS': 'UNIFORM_PRICE',
  'terms.allocation.FREIGHT': 'PROPORTIONAL',
  'terms.allocation.DUTY': 'PROPORTIONAL',
  'terms.allocation.INSURANCE': 'PROPORTIONAL',
  'terms.allocation.FEE': 'PROPORTIONAL',
  'terms.allocation.OTHER': 'EQUAL',
  'terms.shortageRule': 'PRO_RATA',
  'terms.buyerOfRecord': 'ASSOCIATION_AS_PRINCIPAL',
  'terms.deliveryTolerance': '0.02',
};

export interface TaxRates {
  readonly taxRate?: string | null | undefined;
  readonly freightTaxRate?: string | null | undefined;
}

/** Asks for the rates of tax. The rate on goods is required, unless the purchase was opened without one (`null`). */
export function TaxRateFields({
  prefix = '',
  rates,
}: {
  readonly prefix?: string;
  readonly rates?: TaxRates | undefined;
}) {
  const { t } = useVisit();
  const { taxRate, freightTaxRate } = rates ?? {};
  return (
    <FieldGroup label={t('purchase.tax.title')}>
      <Input
        name={`${prefix}taxRate`}
        label={t('purchase.tax.GOODS')}
        hint={t('purchase.tax.hint')}
        value={taxRate}
        required={taxRate !== null}
      />
      <Input
        name={`${prefix}freightTaxRate`}
        label={t('purchase.tax.FREIGHT')}
        hint={t('purchase.tax.freightHint')}
        value={freightTaxRate}
      />
    </FieldGroup>
  );
}

interface TermsProps {
  /** The present terms, if they are being edited. */
  readonly terms?: TaxRates & {
    readonly minimumQuantity: { readonly value: string; readonly unit: string };
    readonly minimumMembers: number;
    readonly demandClosesAt: string;
    readonly commitmentsCloseAt: string;
    readonly packSize: string | null;
    readonly prepayment: {
      readonly share: string;
      readonly dueAt: string;
      readonly waivedForGoodRecord: boolean | null;
    } | null;
  };
}

/** The least quantity and the least number of members. In a new purchase, the unit comes from the field `item.unit`. */
export function MinimumFields({ terms }: TermsProps) {
  const { t } = useVisit();
  return (
    <FieldGroup label={t('purchase.open.minimum')}>
      <Input
        name="terms.minimumQuantity"
        unit={terms?.minimumQuantity.unit}
        unitFrom={terms ? undefined : 'item.unit'}
        label={t('purchase.open.minimumQuantity')}
        value={terms?.minimumQuantity}
        expected={null}
      />
      <Input name="terms.minimumMembers" label={t('purchase.open.minimumMembers')} value={terms?.minimumMembers} />
    </FieldGroup>
  );
}

/** The tax, the minimum, the deadlines and the payment in advance of a purchase. */
export function TermsFields(props: TermsProps) {
  const { t, format } = useVisit();
  const { demandClosesAt, commitmentsCloseAt, packSize, prepayment } = props.terms ?? {};
  // A deadline begins with its saved value or, in a new purchase, with a day that is `usualDays` from today.
  const buildDeadlineProps = (value: string | undefined, usualDays: number) =>
    value ? { value } : { text: format.fieldInDays(usualDays) };
  return (
    <>
      <TaxRateFields prefix="terms." rates={props.terms} />
      <MinimumFields {...props} />
      <FieldGroup label={t('purchase.open.deadlines')}>
        <Input
          name="terms.demandClosesAt"
          day="end"
          label={t('purchase.open.demandUntil')}
          {...buildDeadlineProps(demandClosesAt, 14)}
        />
        <Input
          name="terms.commitmentsCloseAt"
          day="end"
          label={t('purchase.open.orderUntil')}
          {...buildDeadlineProps(commitmentsCloseAt, 28)}
        />
      </FieldGroup>
      <Input
        name="terms.packSize"
        label={t('purchase.open.packSize')}
        hint={t('purchase.open.packSizeHint')}
        value={packSize}
        expected={null}
      />
      <FieldGroup label={t('purchase.open.prepayment')}>
        <Input name="terms.prepayment.share" label={t('purchase.open.prepaymentShare')} value={prepayment?.share} />
        <Input
          name="terms.prepayment.dueAt"
          day="end"
          label={t('purchase.open.prepaymentUntil')}
          value={prepayment?.dueAt}
        />
      </FieldGroup>
      <Checkbox name="terms.prepayment.waivedForGoodRecord" checked={prepayment?.waivedForGoodRecord ?? false}>
        {t('purchase.open.waivedForGoodRecord')}
      </Checkbox>
    </>
  );
}
