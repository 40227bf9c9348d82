import { difference } from 'es-toolkit';
import { orThrow } from '@jointly/kernel';
import type { NameIn } from '@jointly/languages';
import type { ComponentChildren, ComponentProps } from 'preact';
import type { Mutation } from '../../api/mutations';
import { Badge, Card, Form, MenuForm, Row } from '../../components';
import { useMemberVisit, useVisit } from '../../visit';
import { ownEntriesHere } from '../approvals/own-entries.query';

type Titled<Name> = Name extends `${infer Step extends Mutation}.title` ? Step : never;

/**
 * A mutation that has the text `step.<mutation>.title`. It can also have the texts `step.<mutation>.help` and
 * `step.<mutation>.submit`. Without the latter, its button says "Save".
 */
export type TitledStep = Titled<NameIn<'step'>>;

interface NextStepsProps<Step> {
  /** What the viewer can do now, the next step first. */
  readonly steps?: readonly Step[];
  /** Everyday actions that are not due. Each has a button that opens its form. */
  readonly buttons?: readonly Step[];
  /** Other possible actions, which are never the next step. They go into the page's menu. */
  readonly also?: readonly Step[];
  /** Overrides a step's text on this page. `name` is "title", "help", "submit" or "done". */
  readonly textOf?: (step: Step, name: string) => string | undefined;
  /** Values that every form sends. */
  readonly values: Readonly<Record<string, string>>;
  /** The fields of a step. A step without fields is only a button. */
  readonly fieldsOf: (step: Step) => ComponentChildren;
}

/** Matches the mutations that end or take back something. */
const endingStep = /^(abandon|callOff|cancel|retire|revoke|void|withdraw)/;

export const NextStepCard = (props: ComponentProps<typeof Card>) => (
  <Card {...props} action={<Badge tone="wait">{useVisit().t('common.nextStep')}</Badge>} />
);

/** A step that the viewer has sent stays due until it is approved. It moves to the menu, and none takes its place. */
function useSentSteps<Step extends TitledStep>(steps: readonly Step[]): Step[] {
  const entries = ownEntriesHere(useMemberVisit());
  return steps.filter((step) => entries.some(({ kind, mutation }) => kind === 'CHANGE' && mutation === step));
}

/** Shows the form of the viewer's next step, and a button for each further step that is due. */
export function NextSteps<Step extends TitledStep>({
  steps = [],
  buttons = [],
  also = [],
  textOf,
  values,
  fieldsOf,
}: NextStepsProps<Step>) {
  const { t } = useVisit();
  const sentSteps = useSentSteps(steps);
  const [nextStep] = difference(steps.slice(0, 1), sentSteps);
  const laterSteps = [...difference(steps.slice(1), sentSteps), ...buttons];
  const text = (step: Step, name: string) => textOf?.(step, name) ?? t.optional(`step.${step}.${name}`);
  const buildFormProps = (step: Step) => ({
    mutation: step,
    values,
    submit: text(step, 'submit') ?? t('common.save'),
    done: textOf?.(step, 'done'),
  });
  const buildEntryProps = (step: Step) => ({
    ...buildFormProps(step),
    title: orThrow(text(step, 'title'), `the title of the step ${step}`),
    note: text(step, 'help'),
    children: fieldsOf(step),
  });
  return (
    <>
      {nextStep && (
        <NextStepCard title={text(nextStep, 'title')} note={text(nextStep, 'help')}>
          <Form {...buildFormProps(nextStep)}>{fieldsOf(nextStep)}</Form>
        </NextStepCard>
      )}
      {laterSteps.length > 0 && (
        <Row>
          {laterSteps.map((step) => (
            <MenuForm {...buildEntryProps(step)} button="plain" />
          ))}
        </Row>
      )}
      {[...sentSteps, ...also].map((step) => (
        <MenuForm {...buildEntryProps(step)} isDangerous={endingStep.test(step)} />
      ))}
    </>
  );
}
