// The fields of a form, made from the declaration of a command.
import {
  Checkbox,
  DateTimeField,
  EvidenceField,
  Field,
  FieldGroup,
  LongTextField,
  MoneyField,
  NumberField,
  PercentField,
  SelectField,
  showsNextRow,
  Stack,
} from '../../components';
import { useVisit, type Visit } from '../../visit';
import type { Input } from './declaration';

export interface Known {
  readonly currency: string;
  /** The options of each field that takes an id. */
  readonly choices: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** Approvals have labels for most fields already. */
export const labelOf = ({ t }: Pick<Visit, 't'>, { name }: Input): string | undefined =>
  t.optional(`field.${name}`) ?? t.optional(`change.field.${name}`) ?? t.optional(`code.${name}`);

export const codeInWords = ({ t }: Pick<Visit, 't'>, code: string): string | undefined =>
  t.optional(`choice.${code}`) ?? t.optional(`code.${code}`);

/** What a command is about comes first, and its paper last. Periods begin before they end. */
const placeOf = ({ name, type, isRequired }: Input): number =>
  type === 'EvidenceInput'
    ? 5
    : !isRequired
      ? 4
      : type === 'ID'
        ? 0
        : name === 'title'
          ? 1
          : name === 'start'
            ? 2
            : name === 'end'
              ? 2.5
              : 3;

type Values = Readonly<Record<string, unknown>>;

interface InputsProps extends Known {
  readonly inputs: readonly Input[];
  /** The present values. The form shows all of them, so that it changes only what the person changes. */
  readonly values: Values | null | undefined;
  /** The path of the object that has these fields, with its dot. */
  readonly within?: string;
  /** The object can be left out as a whole, so the browser must not insist on its fields. */
  readonly isOptional?: boolean;
  readonly isRow?: boolean;
}

export function Inputs({ inputs, values, within = '', isOptional = false, isRow, currency, choices }: InputsProps) {
  const visit = useVisit();
  return inputs
    .toSorted((a, b) => placeOf(a) - placeOf(b))
    .map((input, place) => {
      const label = labelOf(visit, input) ?? input.name;
      const isMarked = !input.isRequired && input.defaultValue === undefined;
      const field = {
        name: within + input.name,
        label: isMarked ? visit.t('actions.optional', { label }) : label,
        required: input.isRequired && !isOptional,
        ...(isRow && place === 0 && ({ placeholder: showsNextRow } as const)),
      };
      const value = values?.[input.name] ?? (isOptional ? undefined : input.defaultValue);
      const Kind = input.isList ? Several : input.fields.length > 0 ? Composed : Single;
      return <Kind {...{ input, field, value, currency, choices }} />;
    });
}

interface InputProps extends Known {
  readonly input: Input;
  readonly field: { name: string; label: string; required: boolean; placeholder?: typeof showsNextRow };
  readonly value: unknown;
}

function optionsOf(visit: Visit, { input: { name, type, codes }, choices }: InputProps) {
  const all = type === 'Boolean' ? ['true', 'false'] : codes;
  return all.length > 0
    ? Object.fromEntries(all.map((code) => [code, codeInWords(visit, code) ?? code]))
    : choices[name];
}

const longTexts = ['requirements', 'summary', 'note'];

function Single(props: InputProps) {
  const visit = useVisit();
  const { input, field } = props;
  const value = (props.value as string | number | boolean | undefined)?.toString();
  const options = optionsOf(visit, props);
  if (options) return <SelectField {...field} value={value} options={{ '': '', ...options }} />;
  if (input.isShare) return <PercentField {...field} value={value} hint={visit.t('actions.inPercent')} />;
  if (input.type === 'DateTime') return <DateTimeField {...field} value={value && visit.format.timeField(value)} />;
  if (input.type === 'Decimal' || input.type === 'Int')
    return <NumberField {...field} value={value && visit.format.typed(value)} />;
  return longTexts.includes(input.name) ? (
    <LongTextField {...field} value={value} />
  ) : (
    <Field {...field} value={value} />
  );
}

function Composed({ input, field, value, ...known }: InputProps) {
  const { format } = useVisit();
  const values = value as Values | undefined;
  if (input.type === 'EvidenceInput') return <EvidenceField {...field} />;
  if (input.type === 'MoneyInput' || input.type === 'UnitPriceInput') {
    const amount = values && format.typed(values['amount'] as string);
    return (
      <MoneyField {...field} label={`${field.label}, ${known.currency}`} currency={known.currency} value={amount} />
    );
  }
  const inputs = input.type === 'QuantityInput' ? input.fields.toReversed() : input.fields;
  const fields = (
    <Inputs {...known} inputs={inputs} values={values} within={`${field.name}.`} isOptional={!field.required} />
  );
  // An object with objects in it, such as all terms of a purchase, is the form itself.
  return inputs.some((one) => one.fields.length > 0) ? fields : <FieldGroup label={field.label}>{fields}</FieldGroup>;
}

/** Each empty row appears once the row before it is filled in. */
const emptyRows = 8;

function Several(props: InputProps) {
  const visit = useVisit();
  const { input, field, value, ...known } = props;
  const present = (value ?? []) as readonly unknown[];
  if (input.fields.length === 0)
    return (
      <fieldset>
        <legend>{field.label}</legend>
        {Object.entries(optionsOf(visit, props) ?? {}).map(([key, text]) => (
          <Checkbox name={field.name} value={key} checked={present.includes(key)}>
            {text}
          </Checkbox>
        ))}
      </fieldset>
    );
  return (
    <Stack isTight>
      {Array.from({ length: present.length + emptyRows }, (_, row) => (
        <FieldGroup label={`${field.label} ${row + 1}`}>
          <Inputs
            {...known}
            inputs={input.fields}
            values={present[row] as Values}
            within={`${field.name}.${row}.`}
            isOptional
            isRow
          />
        </FieldGroup>
      ))}
    </Stack>
  );
}
