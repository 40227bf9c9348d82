// The secrets in what members start themselves: suggestions, and an expense that they split.
import { proposals, verdict } from '../../support/harness/client';
import { birr, evidence, kg, type Village } from '../../support/scenes/village';
import { markers } from './markers';

/** @param receipt the paper of the split, which the first member has uploaded */
export async function hideInMembersOwnActions(village: Village, receipt: object) {
  await village.by.coordinator.doesApproved('changeRules', { membersMayStart: true, splitsAtOnce: true });
  await suggestSugar(village);
  return { knownPriceId: await buySuggestedRice(village), splitId: await splitExpense(village, receipt) };
}

/** The first member suggests it, and the fifth answers. */
async function suggestSugar({ members }: Village): Promise<void> {
  const { by: owner, enterpriseId } = members[0]!;
  const text = markers['the text of a suggestion'];
  const sugar = {
    enterpriseId,
    kind: 'PURCHASE',
    text,
    quantity: kg(markers['the quantity that a suggestion asks for']),
  };
  const { suggestionId } = await owner.does('suggestJointAction', sugar, 'suggestionId');
  const { by: answerer, enterpriseId: answererId } = members[4]!;
  const quantity = markers['an answer to a suggestion'];
  await answerer.does('answerSuggestion', { suggestionId, enterpriseId: answererId, quantity });
}

/** Officers open a purchase for a second suggestion. A rival orders too, since otherwise the total would be the marker. */
async function buySuggestedRice({ by: { coordinator, approver }, members, supplierId }: Village): Promise<string> {
  const { by: owner, enterpriseId } = members[0]!;
  const rice = { enterpriseId, kind: 'PURCHASE', text: 'rice', quantity: kg(30) };
  const { suggestionId } = await owner.does('suggestJointAction', rice, 'suggestionId');
  const goods = { item: { name: 'Rice', unit: 'kg', unitDecimals: 0 }, tiers: [{ from: '1', unitPrice: birr(8) }] };
  const terms = { minimumQuantity: kg(2), maximumQuantity: kg(9_000), commitmentsCloseAt: '2026-02-01T00:00:00Z' };
  const purchase = { suggestionId, supplierId, evidence, ...goods, ...terms };
  const proposed = await coordinator.does('buyAtKnownPrice', purchase, `purchaseId ${proposals}`);
  await approver.does('decide', verdict(proposed));
  const order = { purchaseId: proposed['purchaseId'], termsVersion: 1, maximumLandedUnitPrice: birr(9) };
  await owner.does('makeCommitment', { ...order, enterpriseId, quantity: kg(markers['a commitment']) });
  await members[1]!.by.does('makeCommitment', { ...order, enterpriseId: members[1]!.enterpriseId, quantity: kg(50) });
  return proposed['purchaseId'];
}

/** The first member has paid. The second confirms its share, the fifth objects, and the third has no part in it. */
async function splitExpense({ by: { treasurer, coordinator }, members }: Village, receipt: object): Promise<string> {
  const author = members[0]!;
  const partner = members[1]!;
  const objector = members[4]!;
  const split = {
    enterpriseId: author.enterpriseId,
    title: markers['the title of a split'],
    partyName: markers['the shop of a split'],
    payTo: markers['the account that a split is paid to'],
    paid: birr(markers['the total of a split']),
    shopPrice: birr('1746.38'),
    rows: [
      { enterpriseId: author.enterpriseId },
      { enterpriseId: partner.enterpriseId },
      { enterpriseId: objector.enterpriseId, amount: birr(markers['a third member’s share of a split']) },
    ],
    evidence: receipt,
  };
  // Without free text about where to pay, the same split needs no approval, and waits for its check.
  const atOnce = await author.by.does(
    'splitExpense',
    { ...split, payTo: undefined, allowsDuplicate: true },
    'recordId',
  );
  await partner.by.does('confirmRecordedAction', { recordId: atOnce['recordId'], enterpriseId: partner.enterpriseId });
  const entered = await author.by.does('splitExpense', { ...split, allowsDuplicate: true }, `recordId ${proposals}`);
  const { recordId } = entered;
  for (const officer of [treasurer, coordinator]) await officer.does('decide', verdict(entered));
  await partner.by.does('confirmRecordedAction', { recordId, enterpriseId: partner.enterpriseId });
  const reason = markers['an objection to a split'];
  await objector.by.does('objectToRecordedAction', { recordId, enterpriseId: objector.enterpriseId, reason });
  return recordId;
}
