// What is due in a joint action: the viewer's steps, and whom the others wait for.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { LinkButton, Notice, Row } from '../../components';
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

const listViewerSteps = ({ who }: MemberVisit, { dueSteps }: WithDueSteps) =>
  dueSteps.filter(({ persons }) => persons.some((person) => isViewer(who, person)));

/** The due steps that the viewer can take and that have a form among `fields`, the most urgent first. */
export function ownSteps<Step extends string>(visit: MemberVisit, action: WithDueSteps, fields: Record<Step, unknown>) {
  const commands = listViewerSteps(visit, action).map(({ command }) => command);
  return commands.filter((command): command is Step => command !== null && command in fields);
}

/** A step without a title is one for members. It names no officer, although officers could enter it from paper. */
function describeWait({ t, format }: MemberVisit, step: WithDueSteps['dueSteps'][number], title: string | undefined) {
  const names = format.either(step.persons.map(format.name));
  const stepName = step.command === 'decide' ? step.command : title;
  return names && stepName ? t('task.waitsFor', { step: stepName, names }) : t.optional(`step.${step.command}.waits`);
}

/**
 * Shows a notice for each due step that is not the viewer's, with the names of the people who can take it. If nobody
 * is named, the notice has the text `step.<mutation>.waits`.
 * If the viewer's own next step is to enter payments, it shows a link to the page on which payments are entered.
 */
export function Waiting({ of: action }: { readonly of: WithDueSteps }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const viewerSteps = listViewerSteps(visit, action);
  return action.dueSteps.map((step) => {
    const { command } = step;
    const paymentTask = command === 'enterPayments' && describePayments(visit, step);
    const title = paymentTask ? paymentTask.title : t.optional(`step.${command}.title`);
    const isViewersNextStep = step === viewerSteps[0];
    if (paymentTask && isViewersNextStep)
      return (
        <NextStepCard title={title} note={t(step.isPayout ? 'task.payoutsHelp' : 'step.enterPayments.help')}>
          <Row>
            <LinkButton href={linkTo(...paymentTask.path)} look="primary">
              {title}
            </LinkButton>
          </Row>
        </NextStepCard>
      );
    const text = describeWait(visit, step, title);
    const waitsForOthers = !viewerSteps.includes(step);
    return text && waitsForOthers && <Notice tone="wait">{text}</Notice>;
  });
}
