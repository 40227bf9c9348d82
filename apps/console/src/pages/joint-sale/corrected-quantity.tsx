import { Input } from '../../components';
import { RecordedFigure } from '../../parts/corrections/compared-figures';
import type { Quantity } from '../../texts/formatter';

interface CorrectedQuantityProps {
  readonly name: string;
  readonly label: string;
  readonly recorded: Quantity;
}

/** The field of a recorded quantity. The question `showCorrection` shows the difference before it is saved. */
export function CorrectedQuantity({ name, label, recorded: { value, unit } }: CorrectedQuantityProps) {
  return (
    <>
      <Input name={name} label={label} unit={unit} value={value} expected={null} required />
      <RecordedFigure of={value} path={`${name}.value`} unit={unit} />
    </>
  );
}
