// The fields of a mutation's form. The API's schema says what each one takes, and whether it is required.
import { useContext } from 'preact/hooks';
import type { InputField } from '../api/input-field';
import { findField } from '../api/mutations';
import { keepAttached, listAttached } from '../forms/kept-values';
import { pathInRequest } from '../forms/requests';
import type { Formatter } from '../texts/formatter';
import { lastMomentBefore } from '../texts/moments';
import { useVisit, type Visit } from '../visit';
import { draftValue } from './draft';
import { Expected, toDecimal, type ExpectedFigure, type GivenFigure } from './expected';
import { Field, MutationContext, type FieldProps } from './fields';
import { Hidden } from './hidden';

export interface InputProps extends Omit<FieldProps, 'label' | 'value'> {
  /** Without a label, the field gets the usual one for its name. The usual label for money names the currency. */
  readonly label?: FieldProps['label'];
  /** The value to begin with, as the API gives it. */
  readonly value?: GivenFigure;
  /** The person has to confirm a figure that is far from this one. The default is `value`, and null turns this off. */
  readonly expected?: ExpectedFigure;
  /** In place of `value`: the text to begin with, as a person would type it. */
  readonly text?: string | undefined;
  /** For money and prices. */
  readonly currency?: string;
  /** For money that can be below zero, such as an overdraft. */
  readonly isSigned?: boolean | undefined;
  /** The unit of a quantity. */
  readonly unit?: string | undefined;
  /** In place of `unit`: the name of the field in which the person enters the unit. */
  readonly unitFrom?: string | undefined;
  /** For a moment: people enter only a day, and the form sends its start or its end. */
  readonly day?: 'start' | 'end';
}

/**
 * A field of the form's mutation. `name` is its path in the mutation's input, and its type in the schema decides which
 * control is shown. A field with `options` is required only if the page says so, since most such fields begin with an
 * option chosen.
 */
export function Input({
  name,
  label,
  required,
  value,
  expected = value,
  text,
  currency,
  isSigned,
  unit,
  unitFrom,
  day,
  ...rest
}: InputProps) {
  const { t, format } = useVisit();
  const declaredField = useDeclaredField(name);
  const findUsualLabel = () => (currency ? t('common.amountIn', { currency }) : findLabel(t, declaredField.name));
  const isRequiredByDefault = declaredField.isRequired && !rest.options;
  const field = {
    name,
    label: label ?? findUsualLabel(),
    required: required ?? isRequiredByDefault,
    ...rest,
  };
  // A draft is an earlier entry that the person enters again. Its value is preferred to both `value` and `text`.
  const draftedValue = draftValue(useVisit(), name, currency ?? unit);
  const writeTexts = (write = (given: string) => given) => ({
    value: text ?? writeGiven(value, write),
    drafted: writeGiven(draftedValue, write),
  });
  const renderFigure = (path: string) => (
    <>
      <Field
        // The keypad for decimals has no minus on some phones.
        type={isSigned ? undefined : 'decimal'}
        {...field}
        name={path}
        value={text ?? writeFigure(format, value)}
        drafted={writeFigure(format, draftedValue)}
      />
      {declaredField.type !== 'Int' && (
        <Expected
          name={path}
          label={typeof field.label === 'string' ? field.label : t('common.quantity')}
          unit={currency ?? unit}
          figure={expected}
          form={rest.form}
        />
      )}
    </>
  );
  if (rest.options) return <Field {...field} {...writeTexts()} />;
  // The server converts fields whose names end in `.percent`, `.start`, `.end` or `.at` into the API's values.
  if (declaredField.isShare)
    return (
      <Field
        type="decimal"
        {...field}
        name={`${name}.percent`}
        {...writeTexts((share) => format.typedPercent(share))}
      />
    );
  switch (declaredField.type) {
    case 'Decimal':
    case 'Int':
      return renderFigure(name);
    case 'MoneyInput':
    case 'UnitPriceInput':
      return (
        <>
          {renderFigure(`${name}.amount`)}
          <Hidden values={{ [`${name}.currency`]: currency, [`${name}.isSigned`]: isSigned ? 'true' : undefined }} />
        </>
      );
    case 'QuantityInput':
      return (
        <>
          {renderFigure(`${name}.value`)}
          {/* The prefix `same.` copies the value of another field. See forms/requests.ts. */}
          <Hidden values={{ [unitFrom ? `same.${name}.unit` : `${name}.unit`]: unit ?? unitFrom }} />
        </>
      );
    case 'DateTime':
      return <Moment {...field} day={day} {...writeTexts((at) => writeMoment(format, at, day))} />;
    case 'EvidenceInput':
      return <Evidence {...field} label={label} />;
    default:
      return <Field {...field} {...writeTexts()} />;
  }
}

function useDeclaredField(name: string): InputField {
  const mutation = useContext(MutationContext);
  const field = mutation && findField(mutation, pathInRequest(name));
  if (!field) throw new Error(`The mutation ${mutation} has no field ${name}.`);
  return field;
}

/** The usual label of a field. Approvals have labels for most fields already. */
export const findLabel = (t: Visit['t'], name: string): string | undefined =>
  t.optional(`field.${name}`) ?? t.optional(`change.field.${name}`) ?? t.optional(`code.${name}`);

/** Writes a value that the API gives as a text, such as a name, a share or a moment. */
function writeGiven(value: GivenFigure, write: (given: string) => string): string | undefined {
  const given = (value ?? undefined) as string | undefined;
  return given && write(given);
}

function writeFigure(format: Formatter, value: GivenFigure): string | undefined {
  if (typeof value === 'number') return String(value);
  const decimal = toDecimal(value);
  return decimal && format.typed(decimal);
}

/**
 * Writes a time for a field of a date, or of a date and time. The API gives the end of a day as the first moment of the
 * next day, so the field shows the day before that moment.
 */
function writeMoment(format: Formatter, at: string, day: InputProps['day']): string {
  if (!day) return format.timeField(at);
  return format.field(day === 'end' ? lastMomentBefore(at) : at);
}

/** A day, or a date and time in the association's time zone. Without `max`, browsers accept years with six digits. */
const Moment = ({ name, day, ...field }: FieldProps & { readonly day: InputProps['day'] }) =>
  day ? (
    <Field type="date" max="9999-12-31" name={`${name}.${day}`} {...field} />
  ) : (
    <Field type="datetime-local" max="9999-12-31T23:59" name={`${name}.at`} {...field} />
  );

/** A paper that supports a claim: a PDF, or a photo of each page. The server joins several photos into one PDF. */
function Evidence({ label, required, ...field }: FieldProps) {
  const { t, refused } = useVisit();
  const attachedFiles = refused ? listAttached(refused.form, field.name) : [];
  const isRequired = required && attachedFiles.length === 0;
  return (
    <>
      <Field
        type="file"
        label={label ?? t('purchase.fields.paper')}
        // People expect that an attachment can be left out.
        hint={isRequired && t('common.required')}
        required={isRequired}
        accept="image/*,application/pdf"
        multiple
        {...field}
      />
      {refused && attachedFiles.length > 0 && (
        <label class="choice">
          <input
            type="checkbox"
            name={`keptFiles.${field.name}`}
            value={keepAttached(refused.form, field.name)}
            form={field.form}
            checked
          />{' '}
          <span>{t('frame.keepAttached', { names: attachedFiles.map(({ name }) => name).join(', ') })}</span>
        </label>
      )}
    </>
  );
}

/** Asks for the reason of an action. */
export const ReasonField = () => <Input name="reason" label={useVisit().t('common.reason')} size={32} required />;

/** Asks for the paper that a member signed, where an officer acts for it. */
export const SignedPaperInput = () => (
  <Input name="evidence" label={useVisit().t('equipment.onBehalf.paper')} required />
);
