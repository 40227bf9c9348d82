// Some tasks have a card of their own at the top of Home: the invitation to a joint action that came of a suggestion,
// and what members paid for each other. The list of tasks below the cards leaves these out.
import { loadMemberDebtTotals } from '../../parts/member-debts/balances';
import { loadShareQuestion } from '../../parts/member-debts/question';
import type { SuggestedForms } from '../../parts/suggestions/opened.query';
import type { Waiting } from '../../parts/tasks/to-do.query';
import { firmShown, type MemberVisit } from '../../visit';
import { loadOpenedSuggestions } from './opened-suggestions';

export async function loadTaskCards(visit: MemberVisit, forms: SuggestedForms) {
  const { firm } = visit;
  const invitation = await loadOpenedSuggestions(visit, forms, firmShown(visit));
  // This card asks the member to confirm its share of what another member paid. It has no deadline, so it comes second.
  const shareQuestion = firm && !invitation.card ? await loadShareQuestion(visit, firm) : undefined;
  const debts = firm && (await loadMemberDebtTotals(visit, firm));
  const owesMembers = Boolean(shareQuestion ?? debts?.toPay);
  return {
    cards: [invitation.card, shareQuestion?.card, debts?.card],
    openedSuggestions: invitation.others,
    owesMembers,
    hasAnyTask: owesMembers || Boolean(invitation.card),
    // Whether one of the cards shows this task.
    shows: (task: Waiting) => task === shareQuestion?.task || task === invitation.task,
  };
}
