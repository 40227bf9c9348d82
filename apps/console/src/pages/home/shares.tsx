// The cards about what members paid for each other. They stand above the tasks, which leave out what has a card.
import { tellOfMemberDebts } from '../../parts/member-debts/balances';
import { loadShareQuestion } from '../../parts/member-debts/question';
import type { Waiting } from '../../parts/tasks/to-do.query';
import type { Firm, MemberVisit } from '../../visit';

export async function loadShares(visit: MemberVisit, firm: Firm | undefined) {
  const question = firm && (await loadShareQuestion(visit, firm));
  const debts = firm && (await tellOfMemberDebts(visit, firm));
  return {
    cards: [question?.card, debts?.card],
    hasTask: Boolean(question ?? debts?.toPay),
    keepsTask: (task: Waiting) => task !== question?.task,
  };
}
