// What members pay for each other and start themselves, at the end of September 2026.
import { proposals, verdict } from '../../../support/harness/client';
import { flour } from '../../../support/scenes/flour';
import { birr, evidence, kg, type Village } from '../../../support/scenes/village';
import type { Subjects } from './joint-actions';

const happenedAt = '2026-09-25T09:00:00Z';

/** The first member paid 120 for all four. Two others confirm their shares, and one of them repays. */
async function splitBoxes({ by, members }: Village, receipt: object): Promise<string> {
  const payer = members[0]!;
  const rows = members.map(({ enterpriseId }) => ({ enterpriseId }));
  const expense = { title: 'Boxes', paid: birr(120), shopPrice: birr(160), payTo: 'Cash', happenedAt, rows };
  const input = { ...expense, enterpriseId: payer.enterpriseId, evidence: receipt };
  const split = await payer.by.does('splitExpense', input, `recordId ${proposals}`);
  // A split with a shop price takes two officers.
  for (const officer of [by.treasurer, by.coordinator]) await officer.does('decide', verdict(split));
  const { recordId } = split;
  for (const debtor of members.slice(1, 3))
    await debtor.by.does('confirmRecordedAction', { recordId, enterpriseId: debtor.enterpriseId });
  const repayments = [{ debtorId: members[1]!.enterpriseId, total: birr(30) }];
  await payer.by.does('markRepaid', { recordId, enterpriseId: payer.enterpriseId, repayments });
  return recordId;
}

/** The second member paid for the flour of three. The association bills them, and owes the payer a refund. */
async function recordFlour(village: Village): Promise<string> {
  const paidBy = [{ enterpriseId: village.members[1]!.enterpriseId, amount: birr(510) }];
  const record = flour(village, { happenedAt, comparedAt: happenedAt, settlement: 'BILLED', paidBy });
  const recorded = await village.by.coordinator.does('recordJointAction', record, `recordId ${proposals}`);
  await village.by.treasurer.does('decide', verdict(recorded));
  return recorded['recordId'];
}

/** The first member asks who else wants something, and the next two answer. */
async function suggest({ members }: Village, suggestion: object, answer: object): Promise<string> {
  const author = members[0]!;
  const input = { ...suggestion, enterpriseId: author.enterpriseId };
  const { suggestionId } = await author.by.does('suggestJointAction', input, 'suggestionId');
  for (const { by, enterpriseId } of members.slice(1, 3))
    await by.does('answerSuggestion', { suggestionId, enterpriseId, ...answer });
  return suggestionId;
}

/** The coordinator takes up a suggestion. */
async function openFair(village: Village): Promise<string> {
  const suggestionId = await suggest(village, { kind: 'FAIR', text: 'Who comes to the oil fair?' }, {});
  const dates = { closesAt: '2026-11-01T00:00:00Z', heldAt: '2026-12-01T08:00:00Z' };
  const lines = [{ name: 'Stand', amount: birr(400), alone: birr(300) }];
  const fair = { title: 'Oil fair', place: 'Adama', minimumMembers: 2, ...dates, lines, suggestionId, evidence };
  const opened = await village.by.coordinator.does('openFair', fair, `campaignId ${proposals}`);
  await village.by.treasurer.does('decide', verdict(opened));
  return opened['campaignId'];
}

export async function playMembersAffairs(village: Village, receipt: object): Promise<Subjects> {
  const interest = { supplierId: village.supplierId, reason: 'My brother works there.' };
  await village.by.approver.does('recordPartyInterest', interest);
  const soda = { kind: 'PURCHASE', text: 'Who needs caustic soda?', quantity: kg(20) };
  return {
    split: { query: 'recordedAction', id: await splitBoxes(village, receipt) },
    'record with a payer': { query: 'recordedAction', id: await recordFlour(village) },
    'open suggestion': { query: 'suggestion', id: await suggest(village, soda, { quantity: '10' }) },
    fair: { query: 'campaign', id: await openFair(village) },
    'first member': { query: 'enterprise', id: village.members[0]!.enterpriseId },
  };
}
