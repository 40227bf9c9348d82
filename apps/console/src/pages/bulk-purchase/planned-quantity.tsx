// Catches mistyped quantities, such as 5000 for 500. `PlannedQuantity` puts the largest plausible quantity into hidden
// fields of a form. When the form is sent, `askAboutQuantities` asks the person to confirm a quantity above it.
import { Hidden } from '../../components';
import { Expected } from '../../components/expected';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import { useVisit, type Visit } from '../../visit';

interface Quantity {
  readonly value: string;
  readonly unit: string;
}
type Answer = { readonly quantity: Quantity } | null | undefined;

interface PlannedQuantityProps {
  /** What stands before `quantity.value` in the name of the field. */
  readonly row?: string;
  readonly label: string;
  readonly purchase: {
    readonly phase: string;
    readonly knownPrice?: { readonly maximumQuantity: { readonly value: string } } | null;
    readonly threshold: { readonly quantity: Quantity };
  };
  readonly member: { readonly demand: Answer; readonly commitment: Answer } | null;
}

/** One member rarely takes more than this multiple of the whole purchase's minimum. */
const usualMultiple = 2;

/** The hidden fields with which a member's quantity is checked. An order is also compared with the member's request. */
export function PlannedQuantity({
  row = '',
  label,
  purchase: { phase, threshold, knownPrice },
  member,
}: PlannedQuantityProps) {
  const { format } = useVisit();
  const usualMaximum = Number(knownPrice?.maximumQuantity.value ?? usualMultiple * Number(threshold.quantity.value));
  const requestedQuantity = Number(member?.demand?.quantity.value ?? 0);
  const orderedQuantity = Number(member?.commitment?.quantity.value ?? 0);
  const hiddenFields = {
    // A larger quantity that the member has answered before was confirmed then, so it is not asked about again.
    [`${row}plan.most`]: Math.max(usualMaximum, requestedQuantity, orderedQuantity),
    [`${row}plan.minimum`]: format.quantity(threshold.quantity),
    [`${row}plan.label`]: label,
  };
  // `Expected` makes the server also ask about an order that is far above or below the member's request.
  const isOrdering = phase === 'COMMITTING';
  const isRequestPlausible = requestedQuantity <= usualMaximum;
  const expectedQuantity = isOrdering && isRequestPlausible ? member?.demand?.quantity : null;
  return (
    <>
      <Hidden values={hiddenFields} />
      <Expected name={`${row}quantity.value`} label={label} unit={threshold.quantity.unit} figure={expectedQuantity} />
    </>
  );
}

/** Asks about each quantity of the form that is above the plausible maximum of its row. */
export const askAboutQuantities: Ask = (form, visit) => {
  const maximumFields = [...form.keys()].filter((name) => name.endsWith('plan.most'));
  const rows = maximumFields.map((name) => name.slice(0, -'plan.most'.length));
  return rows.flatMap((row) => askAboutRow(form, visit, row));
};

/** @param row what stands before the names of the row's fields */
function askAboutRow(form: FormData, { format }: Visit, row: string) {
  const readField = (field: string) => readText(form, `${row}${field}`);
  const unit = readField('quantity.unit');
  const value = format.read(readField('quantity.value'), { unit });
  const isAboveMaximum = typeof value === 'string' && Number(value) > Number(readField('plan.most'));
  if (!isAboveMaximum) return [];
  const values = {
    label: readField('plan.label'),
    figure: format.quantity({ value, unit }),
    minimum: readField('plan.minimum'),
  };
  return [question('ABOVE_PURCHASE_MINIMUM', `${row}quantity=${value}`, values, `${row}quantity.value`)];
}
