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
  const question = firm && (await loadShareQuestion(visit, firm));
  const debts = firm && (await loadMemberDebtTotals(visit, firm));
  const owesMembers = Boolean(question ?? debts?.toPay);
  return {
    cards: [cards, question?.card, debts?.card],
    invitationCount: invitations.length,
    owesMembers,
    hasAnyTask: owesMembers || invitations.length > 0,
    shows: (task: Waiting) => task === question?.task || invitations.some((opened) => isInvitationTo(opened, task)),
  };
}
