// Fields in which people choose.
import type { ComponentChildren } from 'preact';
import { useVisit } from '../visit';
import { Labelled, useField, type LabelProps } from './fields';

interface ChoiceProps extends LabelProps {
  /** The texts by the values that are sent. */
  readonly options: Readonly<Record<string, string>>;
}

export const SelectField = ({ options, ...props }: ChoiceProps) => (
  <Labelled
    {...props}
    control={(attributes, chosen) => (
      <select {...attributes}>
        {Object.entries(options).map(([key, word]) => (
          <option value={key} selected={key === chosen}>
            {word}
          </option>
        ))}
      </select>
    )}
  />
);

type Things = readonly { readonly id: string; readonly name: string | null }[] | undefined;

/** A list to choose one thing from, by its name. */
export function SelectByName({ of, ...props }: LabelProps & { readonly of: Things }) {
  const { format } = useVisit();
  const options = format.namesById(of ?? []);
  return <SelectField {...props} options={options} />;
}

/** A few options, all in view. */
export function RadioField({ options, ...props }: ChoiceProps) {
  const { notes, value } = useField(props);
  return (
    <fieldset>
      <legend>{props.label}</legend>
      {notes}
      {Object.entries(options).map(([key, word]) => (
        <label class="choice">
          <input type="radio" name={props.name} value={key} checked={key === value} required={props.required} /> {word}
        </label>
      ))}
    </fieldset>
  );
}

interface TickProps {
  readonly name: string;
  readonly value?: string;
  readonly checked?: boolean;
  readonly children: ComponentChildren;
}

/** A checkbox with its label. */
export function Checkbox({ name, value = 'true', checked, children }: TickProps) {
  const { refused } = useVisit();
  return (
    <label class="choice">
      <input
        type="checkbox"
        name={name}
        value={value}
        checked={refused ? refused.form.getAll(name).includes(value) : checked}
      />{' '}
      <span>{children}</span>
    </label>
  );
}

/** Fields that belong together, such as one row of a list. They stand side by side where there is room. */
export const FieldGroup = ({ label, children }: { readonly label: string; readonly children: ComponentChildren }) => (
  <fieldset class="group inline">
    <legend>{label}</legend>
    {children}
  </fieldset>
);

/** A checkbox with fields that are in view only while it is ticked. */
export const CheckboxWithFields = ({
  label,
  children,
  ...tick
}: Omit<TickProps, 'children'> & { readonly label: string; readonly children?: ComponentChildren }) => (
  <div class="unfolds">
    <Checkbox {...tick}>{label}</Checkbox>
    {children && (
      <div class="group inline" role="group" aria-label={label}>
        {children}
      </div>
    )}
  </div>
);
