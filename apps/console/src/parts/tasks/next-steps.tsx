import { orThrow } from '@jointly/kernel';
import type { NameIn } from '@jointly/languages';
import type { ComponentChildren, ComponentProps } from 'preact';
import type { Mutation } from '../../api/mutations';
import { Badge, Card, FoldedForm, Form, Stack } from '../../components';
import { useVisit } from '../../visit';

type Titled<Name> = Name extends `${infer Step extends Mutation}.title` ? Step : never;

/**
 * A mutation that has the text `step.<mutation>.title`. It can also have the texts `step.<mutation>.help` and
 * `step.<mutation>.submit`. Without the latter, its button says "Save".
 */
export type TitledStep = Titled<NameIn<'step'>>;

interface NextStepsProps<Step> {
  /** What the viewer can do now, the next step first. */
  readonly steps?: readonly Step[];
  /** Other possible actions, which are never the next step. */
  readonly also?: readonly Step[];
  /** Overrides a step's text on this page. `name` is "title", "help", "submit" or "done". */
  readonly textOf?: (step: Step, name: string) => string | undefined;
  /** Values that every form sends. */
  readonly values: Readonly<Record<string, string>>;
  /** The fields of a step. A step without fields is only a button. */
  readonly fieldsOf: (step: Step) => ComponentChildren;
}

export const NextStepCard = (props: ComponentProps<typeof Card>) => (
  <Card {...props} action={<Badge tone="wait">{useVisit().t('common.nextStep')}</Badge>} />
);

/**
 * The forms for the viewer's next steps. The first is open, and the others are folded. A form that was refused is open
 * too.
 */
export function NextSteps<Step extends TitledStep>({
  steps = [],
  also = [],
  textOf,
  values,
  fieldsOf,
}: NextStepsProps<Step>) {
  const { t } = useVisit();
  const [nextStep, ...laterSteps] = steps;
  const foldedSteps = [...laterSteps, ...also];
  const text = (step: Step, name: string) => textOf?.(step, name) ?? t.optional(`step.${step}.${name}`);
  const buildFormProps = (step: Step) => ({
    mutation: step,
    values,
    submit: text(step, 'submit') ?? t('common.save'),
    done: textOf?.(step, 'done'),
  });
  return (
    <>
      {nextStep && (
        <NextStepCard title={text(nextStep, 'title')} note={text(nextStep, 'help')}>
          <Form {...buildFormProps(nextStep)}>{fieldsOf(nextStep)}</Form>
        </NextStepCard>
      )}
      {foldedSteps.length > 0 && (
        <Stack isTight>
          {foldedSteps.map((step) => (
            <FoldedForm
              title={orThrow(text(step, 'title'), `the title of the step ${step}`)}
              look="plain"
              {...buildFormProps(step)}
            >
              {text(step, 'help') && <small>{text(step, 'help')}</small>}
              {fieldsOf(step)}
            </FoldedForm>
          ))}
        </Stack>
      )}
    </>
  );
}
