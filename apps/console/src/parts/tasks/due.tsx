// What is due in a joint action: the viewer's steps, and whom the others wait for.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { LinkButton, Notice } from '../../components';
import { isViewer, useMemberVisit, type MemberVisit } from '../../visit';
import { describePayments } from './describe-task';
import { NextStepCard } from './next-steps';

export const dueFields = graphql(`
  fragment DueFields on JointAction {
    dueSteps {
      command
      isPayout
      book {
        id
      }
      persons {
        id
        name
      }
    }
  }
`);

type WithDueSteps = ResultOf<typeof dueFields>;

const listOwn = ({ who }: MemberVisit, { dueSteps }: WithDueSteps) =>
  dueSteps.filter(({ persons }) => persons.some((person) => isViewer(who, person)));

/** The due steps that the viewer can take and that have a form among `fields`, the most urgent first. */
export const ownSteps = <Step extends string>(visit: MemberVisit, of: WithDueSteps, fields: Record<Step, unknown>) =>
  listOwn(visit, of).flatMap(({ command }) => (command! in fields ? [command as Step] : []));

/**
 * Names the people for whom each step of others waits. If there are none, it has the text `step.<mutation>.waits`.
 * Payments are recorded on other pages, so a link leads there once they are the viewer's next step.
 */
export function Waiting({ of }: { readonly of: WithDueSteps }) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const own = listOwn(visit, of);
  return of.dueSteps.map((step) => {
    const { command, persons } = step;
    const payments = command === 'enterPayments' && describePayments(visit, step);
    const title = payments ? payments.title : t.optional(`step.${command}.title`);
    if (payments && step === own[0])
      return (
        <NextStepCard title={title} note={t(step.isPayout ? 'task.payoutsHelp' : 'step.enterPayments.help')}>
          <LinkButton href={linkTo(...payments.path)}>{title}</LinkButton>
        </NextStepCard>
      );
    const names = format.either(persons.map(format.name));
    const text = names ? t('task.waitsFor', { step: title ?? command!, names }) : t.optional(`step.${command}.waits`);
    return text && !own.includes(step) && <Notice tone="wait">{text}</Notice>;
  });
}
