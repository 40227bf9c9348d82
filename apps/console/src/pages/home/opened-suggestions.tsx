// A member can suggest a joint action, such as "Who else needs sugar?", and others answer "Me too". Officers then open
// the joint action. This file shows it on the Home of those who answered, by its status:
// - READY: a card invites the member to take part, with the form that does so.
// - SENT: a line says what the member has ordered, promised or pledged.
// - PREPARING or CALLED_OFF: a line says why the member can't take part now.
import { Card, MenuForm, RowMenu, Task } from '../../components';
import { folders } from '../../parts/joint-actions/folders';
import { loadOpened, type Opened, type SuggestedForms } from '../../parts/suggestions/opened.query';
import { loadOwnTasks } from '../../parts/tasks/own';
import type { Waiting } from '../../parts/tasks/to-do.query';
import { hasRole, useMemberVisit, type Firm, type MemberVisit } from '../../visit';

/**
 * Only the most urgent invitation gets a card. The others stay among the tasks, and their pages have the same answer.
 * Without `firm`, as on the officers' Home, there is no card, and `others` covers all of the viewer's firms.
 */
export async function loadOpenedSuggestions(visit: MemberVisit, forms: SuggestedForms, firm?: Firm) {
  const shown = (await loadOpened(visit)).filter(({ enterprise }) => !firm || enterprise?.id === firm.id);
  const { waiting } = await loadOwnTasks(visit, () => false);
  const findInvitation = (task: Waiting) =>
    shown.find((opened) => opened.status === 'READY' && isInvitationTo(opened, task));
  const task = waiting.find(findInvitation);
  const invitation = firm && task && findInvitation(task);
  return {
    task: invitation && task,
    card: invitation && (await buildCard(visit, forms, invitation, task)),
    others: shown.filter(({ status }) => status !== 'READY'),
  };
}

export const OpenedLine = (opened: Opened) =>
  opened.status === 'SENT' ? <SentAnswer {...opened} /> : <WaitingAction {...opened} />;

/** Whether a task asks for the same thing as this card. */
const isInvitationTo = ({ action, enterprise, command }: Opened, task: Waiting): boolean =>
  task.command === command && task.subject?.id === action?.id && task.enterprise?.id === enterprise?.id;

async function buildCard(visit: MemberVisit, forms: SuggestedForms, opened: Opened, { dismissalId }: Waiting) {
  const { t, linkAs, format } = visit;
  const { action, enterprise } = opened;
  if (!action || !enterprise) return null;
  const firm = { id: enterprise.id, name: format.name(enterprise) };
  // A purchase is declined on its own page, which asks for the reason.
  const link = (
    <a href={linkAs(firm.id, folders[action.__typename], action.id)}>
      {t(dismissalId ? 'suggestion.opened.change' : 'suggestion.opened.changeOrDecline')}
    </a>
  );
  const menu = dismissalId && (
    <RowMenu about={action.title}>
      <MenuForm
        title={t('reminder.invitation.dismiss')}
        mutation="setReminder"
        values={{ enterpriseId: firm.id, subjectId: dismissalId, isDismissed: 'true' }}
        done={t('reminder.invitation.dismissed')}
      />
    </RowMenu>
  );
  const isOnlyFirm = visit.who.me?.enterprises.length === 1 && !hasRole(visit);
  const note = !isOnlyFirm && t('suggestion.opened.ready', { firm: firm.name });
  return (
    <Card title={action.title} note={note} action={menu}>
      {await forms[action.__typename]?.(visit, firm, action.id, opened)}
      {link}
    </Card>
  );
}

const sentTexts = {
  registerDemand: 'purchase.answer.currentDemand',
  makeCommitment: 'purchase.answer.currentOrder',
  promiseToSell: 'suggestion.opened.promised',
  pledge: 'suggestion.opened.pledged',
} as const;

function SentAnswer({ action, enterprise, command, quantity, maximumTotal }: Opened) {
  const { t, format, linkAs } = useMemberVisit();
  const amount = quantity ? format.quantity(quantity) : maximumTotal && format.money(maximumTotal);
  if (!action || !amount) return null;
  const note = t(sentTexts[command as keyof typeof sentTexts], { amount });
  return <Task title={action.title} href={linkAs(enterprise?.id, folders[action.__typename], action.id)} note={note} />;
}

function WaitingAction({ action, status, suggestion }: Opened) {
  const { t, linkTo } = useMemberVisit();
  if (!action || !suggestion) return null;
  const note = t(status === 'PREPARING' ? 'suggestion.opened.preparing' : 'suggestion.opened.calledOff');
  return <Task title={action.title} href={linkTo('suggestions', suggestion.id)} note={note} />;
}
