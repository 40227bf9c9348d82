// Plays what the demo's oil pressers start without their officers: they split a receipt, and suggest a purchase. One
// member stays silent in both, so that a visitor can answer in its place.
import { proposalSelection, type Proposing } from '../actor';
import type { ServerClock } from '../clock';
import { paper } from '../evidence';
import { requireMember, type Cast, type Member } from '../founding';
import { causticSoda, truck } from '../story/started-by-members';

export interface Split {
  readonly recordId: string;
  readonly payer: Member;
  /** The member that has confirmed its share, and not repaid it yet. */
  readonly debtor: Member;
}

/** One member paid for four. Two others confirm their shares, and one of them repays. */
export async function splitReceipt(cast: Cast, clock: ServerClock, silent: Member): Promise<Split> {
  const payer = requireMember(cast, 0);
  const repayer = requireMember(cast, 1);
  const debtor = requireMember(cast, 3);
  const { share, ...expense } = truck;
  const input = {
    ...expense,
    enterpriseId: payer.enterpriseId,
    happenedAt: clock.in(-3),
    rows: [payer, repayer, debtor, silent].map(({ enterpriseId }) => ({ enterpriseId })),
    evidence: paper(`Receipt of ${truck.partyName}`, `${truck.title}: ${truck.paid.amount} birr`),
  };
  const sent = await payer.by.do<Proposing & Pick<Split, 'recordId'>>(
    'splitExpense',
    input,
    `recordId ${proposalSelection}`,
  );
  await cast.by.treasurer.decide(sent);

  const { recordId } = sent;
  for (const { by, enterpriseId } of [repayer, debtor])
    await by.do('confirmRecordedAction', { recordId, enterpriseId });
  const repayments = [{ debtorId: repayer.enterpriseId, total: share }];
  await payer.by.do('markRepaid', { recordId, enterpriseId: payer.enterpriseId, repayments });
  return { recordId, payer, debtor };
}

/** The first member asks who else needs something, and the next ones answer. Returns the suggestion's id. */
export async function suggestPurchase(cast: Cast): Promise<string> {
  const author = requireMember(cast, 0);
  const { answers, ...question } = causticSoda;
  const input = { ...question, enterpriseId: author.enterpriseId };
  const suggestionId = await author.by.create('suggestJointAction', input, 'suggestionId');
  for (const [index, quantity] of answers.entries()) {
    const { by, enterpriseId } = requireMember(cast, index + 1);
    await by.do('answerSuggestion', { suggestionId, enterpriseId, quantity });
  }
  return suggestionId;
}
