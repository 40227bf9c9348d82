import { Input } from '../../components';
import { RecordedFigure } from '../../parts/corrections/compared-figures';
import type { Quantity } from '../../texts/formatter';

interface CorrectedQuantityProps {
  readonly name: string;
  readonly label: string;
  readonly recorded: Quantity;
}

/**
 * The field that corrects a recorded quantity. `RecordedFigure` hides the old value in the form, so that the person is
 * shown the difference before it is saved. `expected={null}` turns off the general question about unusual figures.
 */
export function CorrectedQuantity({ name, label, recorded: { value, unit } }: CorrectedQuantityProps) {
  return (
    <>
      <Input name={name} label={label} unit={unit} value={value} expected={null} required />
      <RecordedFigure of={value} path={`${name}.value`} unit={unit} />
    </>
  );
}
