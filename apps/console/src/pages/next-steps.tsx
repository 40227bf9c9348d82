import type { NameIn } from '@jointly/languages';
import type { ComponentChildren } from 'preact';
import type { Mutation } from '../api/mutations';
import { isRefused, MutationForm } from '../forms';
import { useVisit } from '../visit';

/** The mutations that have a title after this prefix of keys. */
export type StepIn<Prefix extends string, Name = NameIn<Prefix>> = Name extends `${infer Step extends Mutation}.title`
  ? Step
  : never;

interface NextStepsProps<Prefix extends string, Step> {
  /** What the viewer can do now, the next step first. */
  readonly steps: readonly (Step & StepIn<Prefix>)[];
  /** Other possible actions, which are never the next step. */
  readonly also: readonly (Step & StepIn<Prefix>)[];
  /** After this prefix, each step has a `title`. It can have `help`, and `submit` for a button that does not say "Save". */
  readonly textsAt: Prefix;
  /** Values that every form sends. */
  readonly values: Readonly<Record<string, string>>;
  /** The fields of a step. A step without fields is only a button. */
  readonly fieldsOf: (step: Step) => ComponentChildren;
}

/**
 * The forms for the viewer's next steps. The first is open, and the others are folded. A form that was refused is open
 * too.
 */
export function NextSteps<Prefix extends string, Step extends Mutation>({
  steps,
  also,
  textsAt,
  values,
  fieldsOf,
}: NextStepsProps<Prefix, Step>) {
  const visit = useVisit();
  const { t } = visit;
  const [next, ...others]: readonly Step[] = steps;
  const folded: readonly Step[] = [...others, ...also];
  const text = (step: Step, name: string) => t.optional(`${textsAt}.${step}.${name}`);
  const form = (step: Step) => (
    <MutationForm mutation={step} values={values} class="line">
      {fieldsOf(step)}
      <button class={step === next ? 'do' : undefined}>{text(step, 'submit') ?? t('common.save')}</button>
      {text(step, 'help') && <p class="small wide">{text(step, 'help')}</p>}
    </MutationForm>
  );
  return (
    <>
      {next && (
        <section>
          <p class="small">{t('common.nextStep')}</p>
          <h2>{text(next, 'title')}</h2>
          {form(next)}
        </section>
      )}
      {folded.length > 0 && (
        <section>
          {folded.map((step) => (
            <details open={isRefused(visit, { mutation: step, values })}>
              <summary>{text(step, 'title')}</summary>
              {form(step)}
            </details>
          ))}
        </section>
      )}
    </>
  );
}
