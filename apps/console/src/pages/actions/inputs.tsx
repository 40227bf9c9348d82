// The fields of a form, made from the input type of its mutation.
import { sortBy } from 'es-toolkit';
import type { InputField } from '../../api/input-field';
import { CheckboxList, FieldGroup, findLabel, Input, showsNextRow, Stack, type InputProps } from '../../components';
import type { Money } from '../../texts/formatter';
import { useVisit, type Visit } from '../../visit';

interface Known {
  readonly currency: string;
  /** The options of each field that takes an id. */
  readonly choices: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

export const codeInWords = ({ t }: Pick<Visit, 't'>, code: string): string | undefined =>
  t.optional(`choice.${code}`) ?? t.optional(`code.${code}`);

/** These required fields come first, in this order. */
const leadingNames = ['title', 'start', 'end'];

/** What a command is about comes first, then what is required, and its paper last. */
function rank({ name, type, isRequired }: InputField): number {
  if (type === 'EvidenceInput') return 6;
  if (!isRequired) return 5;
  if (type === 'ID') return 0;
  return leadingNames.indexOf(name) + 1 || 4;
}

type Values = Readonly<Record<string, unknown>>;

interface InputsProps extends Known {
  readonly inputs: readonly InputField[];
  /** The present values. The form shows all of them, so that it changes only what the person changes. */
  readonly values: Values | null | undefined;
  /** The path of the object that has these fields, with its dot. */
  readonly within?: string;
  /** The object can be left out as a whole, so the browser must not insist on its fields. */
  readonly isOptional?: boolean;
  readonly isRow?: boolean;
}

export function Inputs({ inputs, values, within = '', isOptional = false, isRow, currency, choices }: InputsProps) {
  const { t } = useVisit();
  return sortBy(inputs, [rank]).map((input, place) => {
    const label = findLabel(t, input.name) ?? input.name;
    const isMarked = !input.isRequired && input.defaultValue === undefined;
    const field = {
      name: within + input.name,
      label: isMarked ? t('actions.optional', { label }) : label,
      required: Boolean(input.isRequired) && !isOptional,
      placeholder: isRow && place === 0 ? showsNextRow : undefined,
    } as const;
    const value = values?.[input.name] ?? (isOptional ? undefined : input.defaultValue);
    const Part = input.isList ? List : isGroup(input) ? Group : Single;
    return <Part {...{ input, field, value, currency, choices }} />;
  });
}

interface PartProps extends Known {
  readonly input: InputField;
  readonly field: Pick<InputProps, 'name' | 'required' | 'placeholder'> & { readonly label: string };
  readonly value: unknown;
}

const isMoney = ({ type }: InputField): boolean => type === 'MoneyInput' || type === 'UnitPriceInput';

/** Money and a paper are objects in the API, but one field in a form. */
const isGroup = (input: InputField): boolean =>
  Boolean(input.fields) && !isMoney(input) && input.type !== 'EvidenceInput';

function findOptions(visit: Visit, { input: { name, type, codes }, choices }: PartProps) {
  const all = type === 'Boolean' ? ['true', 'false'] : codes;
  return all ? Object.fromEntries(all.map((code) => [code, codeInWords(visit, code) ?? code])) : choices[name];
}

const longTexts = ['requirements', 'summary', 'note'];

function Single(props: PartProps) {
  const visit = useVisit();
  const { input, field, currency } = props;
  if (isMoney(input))
    return <Input {...field} label={`${field.label}, ${currency}`} currency={currency} value={props.value as Money} />;
  const options = findOptions(visit, props);
  return (
    <Input
      {...field}
      value={(props.value as string | number | boolean | undefined)?.toString()}
      {...(options && { options, blank: '' })}
      {...(input.isShare && { hint: visit.t('actions.inPercent') })}
      {...(longTexts.includes(input.name) && { type: 'textarea' })}
    />
  );
}

function Group({ input: { type, fields = [] }, field, value, ...known }: PartProps) {
  const inputs = type === 'QuantityInput' ? fields.toReversed() : fields;
  const parts = (
    <Inputs
      {...known}
      inputs={inputs}
      values={value as Values}
      within={`${field.name}.`}
      isOptional={!field.required}
    />
  );
  // An object with objects in it, such as all terms of a purchase, is the form itself.
  return inputs.some((one) => one.fields) ? parts : <FieldGroup label={field.label}>{parts}</FieldGroup>;
}

/** Each empty row appears once the row before it is filled in. */
const emptyRows = 8;

function List(props: PartProps) {
  const visit = useVisit();
  const {
    input: { fields },
    field,
    value,
    ...known
  } = props;
  const present = (value ?? []) as readonly unknown[];
  if (!fields)
    return (
      <CheckboxList
        name={field.name}
        label={field.label}
        options={findOptions(visit, props) ?? {}}
        ticked={present as string[]}
      />
    );
  return (
    <Stack isTight>
      {Array.from({ length: present.length + emptyRows }, (_, row) => (
        <FieldGroup label={`${field.label} ${row + 1}`}>
          <Inputs
            {...known}
            inputs={fields}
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
