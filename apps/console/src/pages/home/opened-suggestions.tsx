// A member can suggest a joint action, such as "Who else needs sugar?", and others answer "Me too". Officers then open
// the joint action. This file shows it on the Home of those who answered, by its status:
// - READY: a card invites the member to take part, with the form that does so.
// - SENT: a line says what the member has ordered, promised or pledged.
// - PREPARING or CALLED_OFF: a line says why the member can't take part now.
import { withQuery } from '../../address/with-query';
import { nullIfUnavailable } from '../../api/unavailable';
import { unlessWithheld } from '../../api/withheld';
import { Card, MenuForm, RowMenu, Task, TaskCard } from '../../components';
import { folders } from '../../parts/joint-actions/folders';
import { openedDocument, type Opened, type SuggestedForms } from '../../parts/suggestions/opened.query';
import type { Waiting } from '../../parts/tasks/to-do.query';
import { useMemberVisit, type Firm, type MemberVisit } from '../../visit';
import { mayMembersStart } from './start-together';
import { mostSuggestionButtons } from './suggestions';

/** Without `firm`, as on the officers' Home, it shows the cards of all firms that the viewer acts for. */
export async function loadOpenedSuggestions(visit: MemberVisit, forms: SuggestedForms, firm?: Firm) {
  const data = mayMembersStart(visit) ? await visit.query(openedDocument, {}).catch(nullIfUnavailable) : null;
  const all = unlessWithheld(() => data?.openedSuggestions) ?? [];
  const shown = all.filter(({ enterprise }) => !firm || enterprise?.id === firm.id);
  const invitations = shown.filter(({ status }) => status === 'READY').slice(0, mostSuggestionButtons);
  const others = shown.filter(({ status }) => status !== 'READY');
  const cards = (
    <>
      {await Promise.all(invitations.map((opened) => buildCard(visit, forms, opened)))}
      <TaskCard title={visit.t('suggestion.opened.title')} empty={false}>
        {others.map((opened) =>
          opened.status === 'SENT' ? <SentAnswer {...opened} /> : <WaitingAction {...opened} />,
        )}
      </TaskCard>
    </>
  );
  return { cards, invitations };
}

/** Whether a task asks for the same thing as this card. */
export const isInvitationTo = ({ action, enterprise, command }: Opened, task: Waiting): boolean =>
  task.command === command && task.subject?.id === action?.id && task.enterprise?.id === enterprise?.id;

async function buildCard(visit: MemberVisit, forms: SuggestedForms, opened: Opened) {
  const { t, linkAs, format } = visit;
  const { action, enterprise, suggestion } = opened;
  if (!action || !enterprise) return null;
  const firm = { id: enterprise.id, name: format.name(enterprise) };
  // A purchase is declined on its own page, which asks for the reason.
  const isPurchase = action.__typename === 'BulkPurchase';
  const quantity = opened.quantity ? format.typed(opened.quantity.value) : undefined;
  const link = (
    <a href={withQuery(linkAs(firm.id, folders[action.__typename], action.id), { quantity })}>
      {t(isPurchase ? 'suggestion.opened.changeOrDecline' : 'suggestion.opened.change')}
    </a>
  );
  const menu = suggestion && !isPurchase && (
    <RowMenu about={action.title}>
      <MenuForm
        title={t('purchase.answer.decline')}
        mutation="answerSuggestion"
        values={{ suggestionId: suggestion.id, enterpriseId: firm.id, quantity: '0' }}
        done={t('suggestion.opened.declined')}
      />
    </RowMenu>
  );
  return (
    <Card title={action.title} note={t('suggestion.opened.ready', { firm: firm.name })} action={menu} footer={link}>
      {await forms[action.__typename]?.(visit, firm, action.id, opened)}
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
