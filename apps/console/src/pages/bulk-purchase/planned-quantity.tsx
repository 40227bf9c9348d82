// Compares the quantity that a member asks for or orders with the plan, and never with an answer that it corrects.
import { Hidden } from '../../components';
import { Expected } from '../../components/expected';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import { useVisit } from '../../visit';

interface Quantity {
  readonly value: string;
  readonly unit: string;
}
type Answer = { readonly quantity: Quantity } | null | undefined;

interface PlannedQuantityProps {
  /** What stands before `quantity.value` in the name of the field. */
  readonly row?: string;
  readonly label: string;
  readonly purchase: { readonly phase: string; readonly threshold: { readonly quantity: Quantity } };
  readonly member: { readonly demand: Answer; readonly commitment: Answer } | null;
}

/** One member rarely takes more than this multiple of what all need together. */
const usualMultiple = 2;

/** A quantity is unusual far above the purchase's minimum. An order is also compared with a usual request. */
export function PlannedQuantity({ row = '', label, purchase: { phase, threshold }, member }: PlannedQuantityProps) {
  const { format } = useVisit();
  const usual = usualMultiple * Number(threshold.quantity.value);
  const [requested = 0, ordered = 0] = [member?.demand, member?.commitment].map((answer) =>
    Number(answer?.quantity.value ?? 0),
  );
  // What the member has answered before was asked about then.
  const plan = { most: Math.max(usual, requested, ordered), minimum: format.quantity(threshold.quantity), label };
  const request = phase === 'COMMITTING' && requested <= usual ? member?.demand?.quantity : null;
  return (
    <>
      <Hidden values={Object.fromEntries(Object.entries(plan).map(([name, value]) => [`${row}plan.${name}`, value]))} />
      <Expected name={`${row}quantity.value`} label={label} unit={threshold.quantity.unit} figure={request} />
    </>
  );
}

export const askAboutQuantities: Ask = (form, { format }) =>
  [...form.keys()].flatMap((name) => {
    const row = /^(.*)plan\.most$/.exec(name)?.[1];
    if (row === undefined) return [];
    const read = (field: string) => readText(form, `${row}${field}`);
    const unit = read('quantity.unit');
    const value = format.read(read('quantity.value'), { unit });
    if (typeof value !== 'string' || !(Number(value) > Number(read('plan.most')))) return [];
    const values = {
      label: read('plan.label'),
      figure: format.quantity({ value, unit }),
      minimum: read('plan.minimum'),
    };
    return [question('ABOVE_PURCHASE_MINIMUM', `${row}quantity=${value}`, values, `${row}quantity.value`)];
  });
