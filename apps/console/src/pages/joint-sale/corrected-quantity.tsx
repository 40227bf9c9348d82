import { Hidden, Input } from '../../components';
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
      <Hidden values={{ recordedFigure: JSON.stringify({ path: `${name}.value`, figure: value, unit }) }} />
    </>
  );
}
