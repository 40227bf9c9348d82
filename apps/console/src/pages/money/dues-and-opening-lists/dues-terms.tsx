// The fields for the terms of a run of dues, with the functions that fill them in and read them. A run charges all
// members for one period. A class of members, by kind, size or cluster, can have a rate of its own in place of the
// general amount.
import { mapKeys } from 'es-toolkit';
import { Temporal } from 'temporal-polyfill';
import { Field, FieldGroup } from '../../../components';
import { lastMomentBefore } from '../../../texts/moments';
import { useVisit, type MemberVisit } from '../../../visit';
import type { Batch } from './batch.query';
import type { Typed } from './typed';

/** What the form's fields contain, by their names. */
type Texts = Readonly<Record<string, string>>;
type Run = NonNullable<Batch['dues']>;

/** Lists the classes that can have their own rate. If a member is in two of them, the class listed first counts. */
export const listClasses = (
  { t }: MemberVisit,
  clusters: readonly { readonly id: string; readonly name: string }[],
) => ({
  kind: t.labels('dues.kinds', ['FIRM', 'ARTISAN', 'FAMILY', 'CONSORTIUM'] as const),
  size: t.labels('code.size', ['MICRO', 'SMALL', 'MEDIUM'] as const),
  clusterId: Object.fromEntries(clusters.length > 1 ? clusters.map(({ id, name }) => [id, name]) : []),
});
export type Classes = ReturnType<typeof listClasses>;

/** One field for each class, such as "run.rate.MICRO" for the criterion `size` with the value "MICRO". */
const listRateFields = (classes: Classes) =>
  Object.entries(classes).flatMap(([criterion, names]) =>
    Object.keys(names).map((value) => ({ criterion, value, field: `run.rate.${value}` })),
  );

/** The texts of the fields that repeat a run, to charge members who joined since. */
export function buildTextsRepeatingRun({ format }: MemberVisit, run: Run): Texts {
  const rates = run.rates.map(({ kind, size, cluster, amount }) => {
    const value = kind ?? size ?? cluster?.id;
    return [value ? `run.rate.${value}` : 'run.amount', format.typed(amount.amount)] as const;
  });
  return {
    ...Object.fromEntries(rates),
    'run.title': run.title,
    'run.periodStartsAt.start': format.field(run.periodStartsAt),
    'run.periodEndsAt.end': format.field(lastMomentBefore(run.periodEndsAt)),
    'run.dueAt.end': run.dueAt > format.now ? format.field(lastMomentBefore(run.dueAt)) : inAMonth(format),
    'run.joiningFee.amount': run.joiningFee ? format.typed(run.joiningFee.amount) : '',
    'run.joinedSinceAt.start': run.joinedSinceAt ? format.field(run.joinedSinceAt) : '',
  };
}

const inAMonth = (format: MemberVisit['format']): string =>
  Temporal.PlainDate.from(format.field(format.now)).add({ days: 30 }).toString();

/**
 * Returns the texts of the fields for the period after the last run, with the same length and the same amounts. Without
 * a last run, the period is the current calendar year.
 */
export function buildTextsForNextPeriod(visit: MemberVisit, lastRun: Run | undefined): Texts {
  const { t, format } = visit;
  const toDay = (at: string) => Temporal.PlainDate.from(format.field(at));
  const firstDay = lastRun ? toDay(lastRun.periodEndsAt) : toDay(format.now).with({ month: 1, day: 1 });
  const periodLength = lastRun
    ? toDay(lastRun.periodStartsAt).until(firstDay, { largestUnit: 'months' })
    : { years: 1 };
  const lastDay = firstDay.add(periodLength).subtract({ days: 1 });
  const isCalendarYear = firstDay.dayOfYear === 1 && lastDay.dayOfYear === lastDay.daysInYear;
  return {
    ...(lastRun && buildTextsRepeatingRun(visit, lastRun)),
    'run.title': isCalendarYear ? t('dues.titleOfYear', { year: `${firstDay.year}` }) : '',
    'run.periodStartsAt.start': firstDay.toString(),
    'run.periodEndsAt.end': lastDay.toString(),
    'run.dueAt.end': inAMonth(format),
  };
}

/** The rates of the classes whose fields are filled in, and then the general amount. */
function readRates(typedForm: Typed, classes: Classes) {
  const rates: { readonly amount: { readonly amount: string; readonly currency: string } }[] = [];
  for (const { criterion, value, field } of listRateFields(classes)) {
    const amount = typedForm.money(field);
    if (amount) rates.push({ [criterion]: value, amount });
  }
  const generalAmount = typedForm.money('run.amount');
  if (generalAmount) rates.push({ amount: generalAmount });
  return rates;
}

/** Reads the terms of the run as the API takes them. Returns undefined if a field is missing or can't be read. */
export function readTerms(typedForm: Typed, classes: Classes) {
  const rates = readRates(typedForm, classes);
  const periodStartsAt = typedForm.moment('run.periodStartsAt.start', 'start');
  const periodEndsAt = typedForm.moment('run.periodEndsAt.end', 'end');
  const title = typedForm.text('run.title');
  const dueAt = typedForm.moment('run.dueAt.end', 'end');
  const fee = {
    joiningFee: typedForm.money('run.joiningFee.amount') ?? null,
    joinedSinceAt: typedForm.moment('run.joinedSinceAt.start', 'start') ?? null,
  };
  const isComplete = title && periodStartsAt && periodEndsAt && dueAt && typedForm.refused.reasons.length === 0;
  return isComplete ? { title, periodStartsAt, periodEndsAt, dueAt, rates, ...fee } : undefined;
}
type Terms = NonNullable<ReturnType<typeof readTerms>>;

/**
 * Converts the terms into the hidden fields of the form that proposes the run. Each typed field is sent twice: as
 * `run.title`, so that the preview can be shown again, and as `title`, which is its path in the mutation's input. The
 * server unpacks the JSON in `packed.rates` into the list `rates`.
 */
export function toInputFields({ format }: MemberVisit, typedForm: Typed, { rates, joiningFee }: Terms) {
  const rows = rates.map(({ amount: { amount, currency }, ...memberClass }) => ({
    ...memberClass,
    'amount.amount': format.typed(amount),
    'amount.currency': currency,
  }));
  const fields = typedForm.fields('run.');
  return {
    ...fields,
    ...mapKeys(fields, (_text, name) => name.replace('run.', '')),
    'joiningFee.currency': joiningFee?.currency,
    'packed.rates': JSON.stringify(rows),
  };
}

const dateField = { type: 'date', max: '9999-12-31', required: true } as const;

/** The title, the period and the due date, which dues and other charges have alike. */
export function RunFields({ texts, prefix = '' }: { readonly texts: Texts; readonly prefix?: string }) {
  const { t } = useVisit();
  const nameAndValue = (name: string) => ({ name: prefix + name, value: texts[`run.${name}`] });
  return (
    <>
      <Field {...nameAndValue('title')} label={t('common.title')} hint={t('dues.titleHelp')} required />
      <FieldGroup label={t('dues.periodLabel')}>
        <Field {...nameAndValue('periodStartsAt.start')} {...dateField} label={t('dues.firstDay')} />
        <Field {...nameAndValue('periodEndsAt.end')} {...dateField} label={t('dues.lastDay')} />
      </FieldGroup>
      <Field {...nameAndValue('dueAt.end')} {...dateField} label={t('dues.dueOn')} />
    </>
  );
}

interface FieldsProps {
  readonly texts: Texts;
  readonly classes: Classes;
  readonly currency: string;
}

export function DuesFields({ texts, classes, currency }: FieldsProps) {
  const { t } = useVisit();
  const nameAndValue = (name: string) => ({ name, value: texts[name] });
  return (
    <>
      <RunFields texts={texts} prefix="run." />
      <Field {...nameAndValue('run.amount')} type="decimal" label={t('dues.amount', { currency })} size={14} />
      <details open={listRateFields(classes).some(({ field }) => texts[field])}>
        <summary>{t('dues.byClass')}</summary>
        <p>{t('dues.byClassHelp')}</p>
        {(['kind', 'size', 'clusterId'] as const)
          .filter((criterion) => Object.keys(classes[criterion]).length > 0)
          .map((criterion) => (
            <FieldGroup label={t(`dues.classes.${criterion}`)}>
              {Object.entries(classes[criterion]).map(([value, label]) => (
                <Field {...nameAndValue(`run.rate.${value}`)} type="decimal" label={label} />
              ))}
            </FieldGroup>
          ))}
      </details>
      <details open={Boolean(texts['run.joiningFee.amount'])}>
        <summary>{t('dues.addFee')}</summary>
        <Field
          {...nameAndValue('run.joiningFee.amount')}
          type="decimal"
          label={t('dues.fee', { currency })}
          size={14}
        />
        <Field
          {...nameAndValue('run.joinedSinceAt.start')}
          {...dateField}
          label={t('dues.since')}
          hint={t('dues.sinceHelp')}
          required={false}
        />
      </details>
    </>
  );
}
