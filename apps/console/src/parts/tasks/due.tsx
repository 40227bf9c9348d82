// What is due in a joint action: the viewer's steps, and whom the others wait for.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { LinkButton, MenuLink, Notice, Row } from '../../components';
import { isViewer, useMemberVisit, type MemberVisit } from '../../visit';
import { nameSome } from './approvers';
import { NextStepCard } from './next-steps';

export const dueFields = graphql(`
  fragment DueFields on JointAction {
    id
    dueSteps {
      command
      isPayout
      approvers: approvableBy {
        id
        name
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

interface Props {
  readonly of: WithDueSteps;
}

/**
 * Shows a notice for each due step that is not the viewer's, with the names of the people who can take it. If nobody
 * is named, the notice has the text `step.<mutation>.waits`. The payments come last.
 */
export function Waiting({ of: action }: Props) {
  const visit = useMemberVisit();
  const viewerSteps = listViewerSteps(visit, action);
  return action.dueSteps.map((step) => {
    if (step.command === 'enterPayments') return <PaymentStep of={action} />;
    const text = describeWait(visit, step, visit.t.optional(`step.${step.command}.title`));
    return text && !viewerSteps.includes(step) && <Notice tone="wait">{text}</Notice>;
  });
}

/** The notice for one step, on a page that shows the other steps in its own way. */
export function WaitingFor({ of: { dueSteps }, command }: Props & { readonly command: string }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const step = dueSteps.find((dueStep) => dueStep.command === command);
  const text = step
    ? describeWait(visit, step, t.optional(`step.${command}.title`))
    : t.optional(`step.${command}.waits`);
  return <Notice tone="wait">{text}</Notice>;
}

const LinkCard = ({ title, note, href }: Readonly<Record<'title' | 'note' | 'href', string>>) => (
  <NextStepCard title={title} note={note}>
    <Row>
      <LinkButton href={href} look="primary">
        {title}
      </LinkButton>
    </Row>
  </NextStepCard>
);

/**
 * Leads to the form that approves a joint action's payments, or to the one that enters them, or says who has to.
 * With `isRoutine`, entering is only in the menu. That suits a machine, which nearly always has open bills.
 */
export function PaymentStep({ of: action, isRoutine }: Props & { readonly isRoutine?: boolean }) {
  const visit = useMemberVisit();
  const { t, linkTo, who } = visit;
  const step = action.dueSteps.find(({ command }) => command === 'enterPayments');
  if (!step) return null;
  // There may be nothing to pay until another step is taken, such as the approval of an invoice.
  const isNobodysTurn = step.persons.length === 0 && step.approvers.length === 0;
  if (isNobodysTurn && action.dueSteps.some(({ persons }) => persons.length > 0)) return null;
  const viewerSteps = listViewerSteps(visit, action);
  const title = t(step.isPayout ? 'task.recordPayouts' : 'step.enterPayments.title');
  const help = t(step.isPayout ? 'task.payoutsHelp' : 'step.enterPayments.help');
  const href = linkTo('money', 'enter', action.id);
  const mayEnter = viewerSteps.includes(step);
  const mayApprove = step.approvers.some((person) => isViewer(who, person));
  const isNext = step === viewerSteps[0] && !mayApprove && !isRoutine;
  const names = nameSome(visit, step.approvers);
  const wait = names
    ? t('money.confirm.waitsFor', { names })
    : !mayEnter && !isRoutine && describeWait(visit, step, title);
  return (
    <>
      {mayApprove && (
        <LinkCard
          title={t('money.confirm.title')}
          note={t('money.confirm.next')}
          href={linkTo('money', 'confirm', action.id)}
        />
      )}
      {!mayApprove && wait && <Notice tone="wait">{wait}</Notice>}
      {isNext && <LinkCard title={title} note={help} href={href} />}
      {!isNext && mayEnter && <MenuLink href={href} label={title} />}
    </>
  );
}
