// A field with its label. After a refusal, it still contains what was typed, and says what is wrong.
import { createContext, type ComponentChildren } from 'preact';
import { useContext, useId } from 'preact/hooks';
import type { Mutation } from '../api/mutations';
import type { Formatter } from '../texts/formatter';
import { useVisit } from '../visit';
import { useFirstValues } from './first-values';

/** Tells each `Input` to which mutation its form belongs. Each `MutationForm` provides it. */
export const MutationContext = createContext<Mutation | undefined>(undefined);

/** The id of the box at the top of a page that says why a form was refused. */
export const reasonsId = 'why';

/**
 * A blank placeholder for the fields in a form with many rows. It lets the style sheet see that a row's field is still
 * empty, and hide the next row until something is typed.
 */
export const showsNextRow = ' ';

/** The texts by the values that are sent, or things that are chosen by their names. */
export type Options =
  | Readonly<Record<string, string>>
  | readonly { readonly id: string; readonly name: string | null }[];

export interface FieldProps {
  readonly name: string;
  readonly label: ComponentChildren;
  /** Below the label: what to enter, or what it is for. */
  readonly hint?: ComponentChildren;
  /** In a table, the heading says it already. */
  readonly isLabelHidden?: boolean;
  readonly value?: string | undefined;
  /** A text from a draft. It is shown in place of `value`, as if the person had typed it. */
  readonly drafted?: string | undefined;
  readonly required?: boolean | undefined;
  /** With options, the field is a drop-down list, or a group of radio buttons if its type is `radio`. */
  readonly options?: Options;
  /** The text of a first option that chooses nothing. */
  readonly blank?: string | undefined;
  readonly type?:
    | 'decimal'
    | 'text'
    | 'textarea'
    | 'radio'
    | 'date'
    | 'time'
    | 'datetime-local'
    | 'file'
    | 'tel'
    | undefined;
  readonly size?: number;
  readonly max?: string;
  readonly maxLength?: number;
  /** The id of a `datalist` with suggestions. */
  readonly list?: string;
  readonly class?: string;
  readonly placeholder?: typeof showsNextRow | undefined;
  readonly inputMode?: 'numeric' | 'email';
  /** With the script, the Enter key then goes to the next field and does not send the form. */
  readonly enterKeyHint?: 'next';
  readonly accept?: string;
  readonly pattern?: string;
  readonly multiple?: boolean;
  /** The id of its form, if it stands outside of it. */
  readonly form?: string;
  readonly autocomplete?: string;
  readonly autocapitalize?: 'characters';
  readonly spellcheck?: false;
}

/** Remembers for each refusal the field beside which it was shown, so that it is not repeated beside another field. */
const shownAt = new WeakMap<object, string>();

/** Whether a refusal belongs beside this field. One about `quantity` also belongs beside `quantity.value`. */
function belongsBeside(refusal: { readonly path?: string | null }, fieldName: string): boolean {
  if (!refusal.path) return false;
  const isAboutField = fieldName === refusal.path || fieldName.startsWith(`${refusal.path}.`);
  if (!isAboutField) return false;
  return !shownAt.has(refusal) || shownAt.get(refusal) === fieldName;
}

/**
 * A field with its label, hint and error. Pages use it directly only for what is no part of a mutation's input, such as
 * a search or a filter. For the fields of a mutation they use `Input`.
 */
export function Field({ label, hint, isLabelHidden, drafted, ...props }: FieldProps) {
  const { t, format, wrongValues, refused: refusedForm } = useVisit();
  const refused = wrongValues?.form.has(props.name) ? wrongValues : refusedForm;
  const id = useId();
  const typedValue = refused?.form.get(props.name) ?? drafted;
  useNoteFirstValue({ label, ...props });
  const reason = refused?.reasons.find((refusal) => belongsBeside(refusal, props.name));
  if (reason) shownAt.set(reason, props.name);
  const isChoiceGone = useIsChoiceGone({ ...props, drafted });
  const error = isChoiceGone ? t('formError.CHOICE_GONE') : reason && format.refusal(reason);
  const notes = (hint || error) && (
    <div id={`${id}-notes`}>
      {hint && <small>{hint}</small>}
      {error && <p class="error">{error}</p>}
    </div>
  );
  const control = { ...props, value: typeof typedValue === 'string' ? typedValue : props.value };
  if (props.type === 'radio')
    return (
      <fieldset>
        <legend>{label}</legend>
        {notes}
        <Radios {...control} />
      </fieldset>
    );
  return (
    <div class="field">
      <label for={id} class={isLabelHidden ? 'hide' : undefined}>
        {label}
      </label>
      {notes}
      <Control
        {...control}
        id={id}
        isChoiceGone={isChoiceGone}
        aria-describedby={notes ? `${id}-notes` : undefined}
        aria-invalid={error ? true : undefined}
      />
    </div>
  );
}

/** Whether a refused form or a draft has chosen an option that the field no longer offers. */
function useIsChoiceGone({ name, options, drafted }: Omit<FieldProps, 'label'>): boolean {
  const { format, refused } = useVisit();
  const mutation = useContext(MutationContext);
  const chosen = refused?.reasons.length ? refused.form.get(name) : drafted;
  if (!mutation || !options || !chosen) return false;
  return listOptions(format, options).every(([key]) => key !== chosen);
}

/**
 * Notes what a browser sends for the field if nobody touches it. In a form that edits a record, the server compares
 * this first value with the sent one to tell what the person changed.
 */
function useNoteFirstValue({ name, label, type, options, blank, value, required }: FieldProps): void {
  const { format } = useVisit();
  const noteFirstValue = useFirstValues();
  const choices = options && listOptions(format, options);
  const field = { name, kind: 'typed', label: typeof label === 'string' ? label : undefined } as const;
  if (type === 'file') return;
  if (!choices) return noteFirstValue({ ...field, value });
  // A list without a blank option begins with its first option, unless `value` names another.
  const showsBlankOption = blank !== undefined && !isOnlyChoice(choices, { blank, required });
  const hasPreset = type !== 'radio' && !showsBlankOption;
  const keys = choices.map(([key]) => key);
  const preset = hasPreset ? keys[0] : undefined;
  const chosen = keys.find((key) => key === value) ?? preset;
  noteFirstValue({
    ...field,
    value: chosen,
    options: Object.fromEntries(choices),
    isPreset: hasPreset && chosen !== value,
  });
}

/** Whether a list leaves nothing to choose. */
const isOnlyChoice = (choices: readonly unknown[], { blank, required }: Pick<FieldProps, 'blank' | 'required'>) =>
  choices.length === 1 && (blank === undefined || required === true);

const isIsoDay = (text: string): boolean => text >= '0001' && new Date(text).toJSON() === `${text}T00:00:00.000Z`;

type ControlProps = Omit<FieldProps, 'label'> & { readonly id?: string; readonly isChoiceGone?: boolean };

/** Renders the HTML element of a field. A list with only one choice is shown as a text that can't be changed. */
function Control({ name, type, options, blank, value, placeholder, list, isChoiceGone, ...attributes }: ControlProps) {
  const { format } = useVisit();
  const choices = options && listOptions(format, options);
  if (choices && !isChoiceGone && isOnlyChoice(choices, { blank, required: attributes.required }))
    return choices.map(([key, text]) => (
      <>
        <input readonly value={text} {...attributes} class="only" />
        <input type="hidden" name={name} value={key} form={attributes.form} />
      </>
    ));
  // Without a blank option, the browser would choose the first one in place of the option that is gone.
  const needsNewChoice = isChoiceGone && blank === undefined && !choices?.some(([key]) => key === '');
  if (choices)
    return (
      <select name={name} {...attributes} required={needsNewChoice || attributes.required}>
        {(blank !== undefined || needsNewChoice) && (
          <option value="" selected={value === ''}>
            {blank}
          </option>
        )}
        {choices.map(([key, text]) => (
          <option value={key} selected={key === value}>
            {text}
          </option>
        ))}
      </select>
    );
  if (type === 'textarea')
    return (
      <textarea rows={4} name={name} {...attributes}>
        {value}
      </textarea>
    );
  // A browser would empty a date field whose value is no date.
  const inputType = type === 'date' && value && !isIsoDay(value) ? 'text' : type;
  const kind: object =
    type === 'decimal' ? { inputMode: 'decimal', size: 8, autocomplete: 'off' } : { type: inputType, list };
  return <input {...kind} name={name} value={value} placeholder={placeholder} {...attributes} />;
}

function Radios({ name, options = {}, value, required }: ControlProps) {
  return listOptions(useVisit().format, options).map(([key, text]) => (
    <label class="choice">
      <input type="radio" name={name} value={key} checked={key === value} required={required} /> {text}
    </label>
  ));
}

const isList = (options: Options): options is Extract<Options, readonly unknown[]> => Array.isArray(options);

export const listOptions = (format: Formatter, options: Options): [key: string, text: string][] =>
  Object.entries(isList(options) ? format.namesById(options) : options);
