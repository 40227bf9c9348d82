// Some tasks have a card of their own at the top of Home: invitations to joint actions that came of a suggestion, and
// what members paid for each other. The list of tasks below the cards leaves these out.
import { loadMemberDebtTotals } from '../../parts/member-debts/balances';
import { loadShareQuestion } from '../../parts/member-debts/question';
import type { SuggestedForms } from '../../parts/suggestions/opened.query';
import type { Waiting } from '../../parts/tasks/to-do.query';
import { firmShown, type MemberVisit } from '../../visit';
import { isInvitationTo, loadOpenedSuggestions } from './opened-suggestions';

export async function loadTaskCards(visit: MemberVisit, forms: SuggestedForms) {
  const { firm } = visit;
  const { cards, invitations } = await loadOpenedSuggestions(visit, forms, firmShown(visit));
  // This card asks the member to confirm its share of what another member paid.
  const shareQuestion = firm && (await loadShareQuestion(visit, firm));
  const debts = firm && (await loadMemberDebtTotals(visit, firm));
  const owesMembers = Boolean(shareQuestion ?? debts?.toPay);
  return {
    cards: [cards, shareQuestion?.card, debts?.card],
    invitationCount: invitations.length,
    owesMembers,
    hasAnyTask: owesMembers || invitations.length > 0,
    // Whether one of the cards shows this task.
    shows: (task: Waiting) =>
      task === shareQuestion?.task || invitations.some((opened) => isInvitationTo(opened, task)),
  };
}
