// The fields of a run of dues: what they contain at first, and what they mean.
import { mapKeys } from 'es-toolkit';
import { Temporal } from 'temporal-polyfill';
import { Field, FieldGroup } from '../../../components';
import { lastMomentBefore } from '../../../texts/moments';
import { useVisit, type MemberVisit } from '../../../visit';
import type { Batch } from './batch.query';
import type { Typed } from './typed';

type Texts = Readonly<Record<string, string>>;
type Run = NonNullable<Batch['dues']>;

/** The classes that can have an amount of their own. Of two that fit a member, the earlier one here counts. */
export const listClasses = (
  { t }: MemberVisit,
  clusters: readonly { readonly id: string; readonly name: string }[],
) => ({
  kind: t.labels('dues.kinds', ['FIRM', 'ARTISAN', 'FAMILY', 'CONSORTIUM'] as const),
  size: t.labels('code.size', ['MICRO', 'SMALL', 'MEDIUM'] as const),
  clusterId: Object.fromEntries(clusters.length > 1 ? clusters.map(({ id, name }) => [id, name]) : []),
});
export type Classes = ReturnType<typeof listClasses>;

const eachClass = (classes: Classes) =>
  Object.entries(classes).flatMap(([by, names]) =>
    Object.keys(names).map((value) => ({ by, value, field: `run.rate.${value}` })),
  );

/** The texts of the fields that repeat a run, to charge members who joined since. */
export function textsLike({ format }: MemberVisit, run: Run): Texts {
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

/** The texts of the fields for the period after the last run, with its amounts. Without a run, for this year. */
export function textsAfter(visit: MemberVisit, lastRun: Run | undefined): Texts {
  const { t, format } = visit;
  const day = (at: string) => Temporal.PlainDate.from(format.field(at));
  const first = lastRun ? day(lastRun.periodEndsAt) : day(format.now).with({ month: 1, day: 1 });
  const length = lastRun ? day(lastRun.periodStartsAt).until(first, { largestUnit: 'months' }) : { years: 1 };
  const lastDay = first.add(length).subtract({ days: 1 });
  const isYear = first.dayOfYear === 1 && lastDay.dayOfYear === lastDay.daysInYear;
  return {
    ...(lastRun && textsLike(visit, lastRun)),
    'run.title': isYear ? t('dues.titleOfYear', { year: `${first.year}` }) : '',
    'run.periodStartsAt.start': first.toString(),
    'run.periodEndsAt.end': lastDay.toString(),
    'run.dueAt.end': inAMonth(format),
  };
}

/** The run for the API; undefined if a required field is empty or can't be read. */
export function readTerms(typed: Typed, classes: Classes) {
  const classRates = eachClass(classes).map(({ by, value, field }) => ({ [by]: value, amount: typed.money(field) }));
  const rates = [...classRates, { amount: typed.money('run.amount') }].flatMap(({ amount, ...of }) =>
    amount ? [{ ...of, amount }] : [],
  );
  const periodStartsAt = typed.moment('run.periodStartsAt.start', 'start');
  const periodEndsAt = typed.moment('run.periodEndsAt.end', 'end');
  const title = typed.text('run.title');
  const dueAt = typed.moment('run.dueAt.end', 'end');
  const fee = {
    joiningFee: typed.money('run.joiningFee.amount') ?? null,
    joinedSinceAt: typed.moment('run.joinedSinceAt.start', 'start') ?? null,
  };
  const isComplete = title && periodStartsAt && periodEndsAt && dueAt && typed.refused.reasons.length === 0;
  return isComplete ? { title, periodStartsAt, periodEndsAt, dueAt, rates, ...fee } : undefined;
}
type Terms = NonNullable<ReturnType<typeof readTerms>>;

/** The run as the fields of the form that proposes it. Without `run.`, most names are paths in its input. */
export function toInputFields({ format }: MemberVisit, typed: Typed, { rates, joiningFee }: Terms) {
  const rows = rates.map(({ amount: { amount, currency }, ...of }) => ({
    ...of,
    'amount.amount': format.typed(amount),
    'amount.currency': currency,
  }));
  const fields = typed.fields('run.');
  return {
    ...fields,
    ...mapKeys(fields, (_text, name) => name.replace('run.', '')),
    'joiningFee.currency': joiningFee?.currency,
    'packed.rates': JSON.stringify(rows),
  };
}

const day = { type: 'date', max: '9999-12-31', required: true } as const;

/** The title, the period and the due date, which dues and other charges have alike. */
export function RunFields({ texts, prefix = '' }: { readonly texts: Texts; readonly prefix?: string }) {
  const { t } = useVisit();
  const of = (name: string) => ({ name: prefix + name, value: texts[`run.${name}`] });
  return (
    <>
      <Field {...of('title')} label={t('common.title')} hint={t('dues.titleHelp')} required />
      <FieldGroup label={t('dues.periodLabel')}>
        <Field {...of('periodStartsAt.start')} {...day} label={t('dues.firstDay')} />
        <Field {...of('periodEndsAt.end')} {...day} label={t('dues.lastDay')} />
      </FieldGroup>
      <Field {...of('dueAt.end')} {...day} label={t('dues.dueOn')} />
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
  const of = (name: string) => ({ name, value: texts[name] });
  return (
    <>
      <RunFields texts={texts} prefix="run." />
      <Field {...of('run.amount')} type="decimal" label={t('dues.amount', { currency })} size={14} />
      <details open={eachClass(classes).some(({ field }) => texts[field])}>
        <summary>{t('dues.byClass')}</summary>
        <p>{t('dues.byClassHelp')}</p>
        {(['kind', 'size', 'clusterId'] as const)
          .filter((by) => Object.keys(classes[by]).length > 0)
          .map((by) => (
            <FieldGroup label={t(`dues.classes.${by}`)}>
              {Object.entries(classes[by]).map(([value, label]) => (
                <Field {...of(`run.rate.${value}`)} type="decimal" label={label} />
              ))}
            </FieldGroup>
          ))}
      </details>
      <details open={Boolean(texts['run.joiningFee.amount'])}>
        <summary>{t('dues.addFee')}</summary>
        <Field {...of('run.joiningFee.amount')} type="decimal" label={t('dues.fee', { currency })} size={14} />
        <Field
          {...of('run.joinedSinceAt.start')}
          {...day}
          label={t('dues.since')}
          hint={t('dues.sinceHelp')}
          required={false}
        />
      </details>
    </>
  );
}
