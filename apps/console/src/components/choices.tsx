// Checkboxes, and groups of fields.
import type { ComponentChildren } from 'preact';
import { useVisit } from '../visit';
import { listOptions, type Options } from './fields';
import { useFirstValues } from './first-values';

interface TickProps {
  readonly name: string;
  readonly value?: string;
  readonly checked?: boolean;
  readonly children: ComponentChildren;
}

/** A checkbox with its label. */
export function Checkbox({ name, value = 'true', checked, children }: TickProps) {
  const { refused } = useVisit();
  const label = typeof children === 'string' ? children : undefined;
  // A form that edits a record notes how each field began, so that the server can tell what the person changed.
  useFirstValues()({ name, value: checked ? value : undefined, kind: 'tick', label });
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

interface CheckboxListProps {
  readonly name: string;
  readonly label: string;
  readonly hint?: string;
  readonly options: Options;
  /** The codes or things that are ticked at first. */
  readonly ticked?: readonly (string | { readonly id: string })[] | undefined;
}

/** The field for a list of ids or codes: a checkbox for each option. */
export function CheckboxList({ name, label, hint, options, ticked = [] }: CheckboxListProps) {
  const tickedKeys = new Set(ticked.map((option) => (typeof option === 'string' ? option : option.id)));
  return (
    <fieldset>
      <legend>{label}</legend>
      {hint && <small>{hint}</small>}
      {listOptions(useVisit().format, options).map(([key, text]) => (
        <Checkbox name={name} value={key} checked={tickedKeys.has(key)}>
          {text}
        </Checkbox>
      ))}
    </fieldset>
  );
}

/** Fields that belong together, such as one row of a list. They stand side by side where there is room. */
export const FieldGroup = ({ label, children }: { readonly label: string; readonly children: ComponentChildren }) => (
  <fieldset class="group inline">
    <legend>{label}</legend>
    {children}
  </fieldset>
);

/** Says which choice the next fields depend on. It is shown only by a browser that can't hide them. */
export const Condition = ({ choice, isExcluded }: { readonly choice: string; readonly isExcluded?: boolean }) => (
  <b class="condition" hidden>
    {useVisit().t(isExcluded ? 'common.notFor' : 'common.onlyFor', { choice })}
  </b>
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
        <Condition choice={label} />
        {children}
      </div>
    )}
  </div>
);

/** Short fields in one row, as far as there is room. With `areWide`, a phone shows them below each other. */
export const FieldRow = ({
  areWide,
  children,
}: {
  readonly areWide?: boolean;
  readonly children: ComponentChildren;
}) => <div class={areWide ? 'fields wide' : 'fields'}>{children}</div>;

interface RareFieldsProps {
  readonly title: string;
  /** Set if one of them has an unusual value, which the person should see. */
  readonly isOpen?: boolean;
  readonly children: ComponentChildren;
}

/** Fields that the usual case does not need, folded under their name. A refused form shows them. */
export const FoldedFields = ({ title, isOpen = false, children }: RareFieldsProps) => (
  <details open={Boolean(useVisit().refused) || isOpen}>
    <summary>{title}</summary>
    <div class="stack">{children}</div>
  </details>
);
