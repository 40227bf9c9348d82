// The forms of the console, with one field component for each kind of value.
import { randomUUID } from 'node:crypto';
import type { ComponentChildren } from 'preact';
import type { Mutation } from './api/mutations';
import { VisitContext, useVisit, type Visit } from './visit';

interface MutationFormProps {
  /** The mutation that it sends. */
  readonly mutation: Mutation;
  /** Values that the person does not fill in, by their paths in the mutation's input. */
  readonly values?: Readonly<Record<string, string | number | undefined>>;
  /** The page to show afterwards; absent for the same page. */
  readonly then?: string;
  readonly id?: string;
  readonly class?: string;
  readonly children: ComponentChildren;
}

/**
 * A form that sends one mutation, which is in the field `do`. The fields of the mutation's input are named by their
 * paths, so that refusals can be shown beside them.
 */
export function MutationForm({ mutation, values = {}, then, children, ...props }: MutationFormProps) {
  const visit = useVisit();
  // Fields show what was typed if the visit has a refused form. Those of the other forms on the page must not.
  const visitOfThisForm = isRefused(visit, { mutation, values }) ? visit : { ...visit, refused: undefined };
  return (
    <form method="post" encType="multipart/form-data" {...props}>
      <input type="hidden" name="do" value={mutation} />
      <input type="hidden" name="idempotencyKey" value={randomUUID()} />
      {then && <input type="hidden" name="then" value={then} />}
      {Object.entries(values).map(
        ([name, value]) => value !== undefined && <input type="hidden" {...{ name, value }} />,
      )}
      <VisitContext.Provider value={visitOfThisForm}>{children}</VisitContext.Provider>
    </form>
  );
}

/** Whether this form was refused. If a page has several forms for one mutation, their fixed values tell them apart. */
export function isRefused(
  { refused }: Visit,
  { mutation, values = {} }: Pick<MutationFormProps, 'mutation' | 'values'>,
): boolean {
  const refusedForm = refused?.form;
  return (
    refusedForm?.get('do') === mutation &&
    Object.entries(values).every(([name, value]) => value === undefined || refusedForm.get(name) === String(value))
  );
}

interface FoldedFormProps extends MutationFormProps {
  readonly title: string;
  readonly isOpen?: boolean;
}

/** A form of which only the title is shown until somebody needs it. A refused form is open. */
export function FoldedForm({ title, isOpen = false, ...form }: FoldedFormProps) {
  const wasRefused = isRefused(useVisit(), form);
  return (
    <details open={isOpen || wasRefused}>
      <summary>{title}</summary>
      <MutationForm {...form} />
    </details>
  );
}

/** A folded form that only asks for a reason, for example to take something back. */
export const FormWithReason = ({ title, ...form }: Omit<FoldedFormProps, 'children'>) => (
  <FoldedForm title={title} class="line" {...form}>
    <ReasonField />
    <button>{title}</button>
  </FoldedForm>
);

/**
 * The placeholder of the fields in a form with many rows. While the field of a row still shows it, the style sheet
 * hides the next row.
 */
export const showsNextRow = ' ';

interface InputProps {
  readonly name: string;
  readonly label: ComponentChildren;
  readonly value?: string | undefined;
  readonly type?: 'date' | 'datetime-local' | 'file' | 'tel';
  readonly required?: boolean | undefined;
  readonly size?: number;
  readonly max?: string;
  readonly class?: string;
  readonly placeholder?: typeof showsNextRow;
  readonly inputMode?: 'decimal' | 'numeric';
  readonly accept?: string;
  readonly autocomplete?: string;
  readonly autocapitalize?: 'characters';
  readonly spellcheck?: false;
}

/** An input field. After a refusal it still contains what the person typed. */
export function Field({ label, ...input }: InputProps) {
  const attributes: object = { ...input, ...useInputState(input.name, input.value) };
  return (
    <label>
      {label} <input {...attributes} />
    </label>
  );
}

/** A field for several lines of text. */
export function LongTextField({ name, label, value: initialValue }: Pick<InputProps, 'name' | 'label' | 'value'>) {
  const { value, ...aria } = useInputState(name, initialValue);
  return (
    <label class="wide">
      {label}
      <textarea name={name} rows={4} required {...aria}>
        {value}
      </textarea>
    </label>
  );
}

/** Asks for the reason of an action. */
export const ReasonField = () => <Field name="reason" label={useVisit().t('common.reason')} size={32} required />;

export const NumberField = (props: InputProps) => <Field inputMode="decimal" size={8} autocomplete="off" {...props} />;

type NumberProps = Omit<InputProps, 'type'>;

/** A quantity in the given unit, or in the unit that the person enters in the field `unitFrom`. */
export const QuantityField = ({
  name,
  unit,
  unitFrom,
  ...props
}: NumberProps &
  ({ readonly unit: string; readonly unitFrom?: never } | { readonly unit?: never; readonly unitFrom: string })) => (
  <>
    <NumberField name={`${name}.value`} {...props} />
    {/* Once the form is sent, a field named `same.…` gets the value of the field that it names. */}
    <input type="hidden" name={unitFrom ? `same.${name}.unit` : `${name}.unit`} value={unit ?? unitFrom} />
  </>
);

export const MoneyField = ({ name, currency, ...props }: NumberProps & { readonly currency: string }) => (
  <>
    <NumberField name={`${name}.amount`} {...props} />
    <input type="hidden" name={`${name}.currency`} value={currency} />
  </>
);

/**
 * A day. The form sends the moment at which it starts or ends. Without `max`, browsers accept years with six digits.
 */
export const DateField = ({ name, sentMoment, ...props }: InputProps & { readonly sentMoment: 'start' | 'end' }) => (
  <Field type="date" max="9999-12-31" name={`${name}.${sentMoment}`} {...props} />
);

/** A date and time in the association's time zone. */
export const DateTimeField = ({ name, ...props }: InputProps) => (
  <Field type="datetime-local" max="9999-12-31T23:59" name={`${name}.at`} {...props} />
);

/** A photo or a PDF that supports a claim. */
export const EvidenceField = (props: Partial<InputProps>) => (
  <Field
    type="file"
    name="evidence"
    label={useVisit().t('purchase.fields.paper')}
    accept="image/*,application/pdf"
    {...props}
  />
);

interface ChoiceProps {
  readonly name: string;
  readonly label: ComponentChildren;
  readonly options: Readonly<Record<string, string>>;
  readonly value?: string | undefined;
  readonly required?: boolean;
}

export function SelectField({ name, label, options, value, required }: ChoiceProps) {
  const { value: chosen, ...aria } = useInputState(name, value);
  return (
    <label>
      {label}{' '}
      <select name={name} required={required} {...aria}>
        {Object.entries(options).map(([key, word]) => (
          <option value={key} selected={key === chosen}>
            {word}
          </option>
        ))}
      </select>
    </label>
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
    <label>
      <input
        type="checkbox"
        name={name}
        value={value}
        checked={refused ? refused.form.getAll(name).includes(value) : checked}
      />{' '}
      {children}
    </label>
  );
}

type Things = readonly { readonly id: string; readonly name: string | null }[] | undefined;

/** A list to choose one thing from, by its name. */
export function SelectByName({
  name,
  label,
  of,
  value,
}: {
  readonly name: string;
  readonly label: string;
  readonly of: Things;
  readonly value?: string | undefined;
}) {
  const { t } = useVisit();
  const options = Object.fromEntries((of ?? []).map((one) => [one.id, one.name ?? t('common.erasedName')]));
  return <SelectField name={name} label={label} options={options} value={value} />;
}

/** The id of the box at the top of a page that says why a form was refused. */
export const reasonsId = 'why';

/** What the field contains after a refusal, and whether the refusal is about it. */
function useInputState(name: string, value: string | undefined) {
  const { refused } = useVisit();
  const typedValue = refused?.form.get(name);
  // A refusal about `quantity` is also shown beside its field `quantity.value`.
  const isWrong = refused?.reasons.some(({ path }) => path && `${name}.`.startsWith(`${path}.`));
  return {
    value: typeof typedValue === 'string' ? typedValue : value,
    ...(isWrong && { 'aria-invalid': true, 'aria-describedby': reasonsId }),
  };
}
