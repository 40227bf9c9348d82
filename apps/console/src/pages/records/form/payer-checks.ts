// Checks the members that were typed as having paid the supplier, and turns them into the API's `paidBy`. The form
// offers three settlements: BILLED through the books, REPAID (members will repay the payer), and OUTSIDE (nothing is
// owed). The API takes REPAID as OUTSIDE with payers.
import type { Refusal } from '@jointly/console-contract';
import type { Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { refuse } from '../../../forms/refuse';
import { loadMemberNames } from '../../../parts/pickers/member-names';
import type { Names } from '../../../parts/pickers/names';
import { loadCorrected } from './correction';
import { refuseMember } from './refusals';
import { loadPaidAmounts } from './shares';
import { readSentPayers, withPayers, type TypedPayer } from './typed-payers';

function settlementRefusal(form: FormData, hasPayers: boolean): Refusal | undefined {
  const settlement = form.get('settlement');
  if (settlement === 'OUTSIDE' && hasPayers) return refuse('PAYER_NOT_REPAID', 'settlement');
  if (settlement !== 'REPAID') return undefined;
  if (!hasPayers) return refuse('PAYER_MISSING', 'paidBy.0.name');
  return /[1-9]/.test(readText(form, 'grant.amount')) ? refuse('GRANT_NEEDS_BILL', 'settlement') : undefined;
}

function listPayerRefusals(payers: readonly TypedPayer[], members: Names): Refusal[] {
  const ids = payers.map(({ name }) => members.findId(name));
  return payers.flatMap(({ name, amount }, index) => {
    const path = `paidBy.${index}`;
    if (!ids[index]) return refuseMember(name, `${path}.name`, members);
    if (ids.indexOf(ids[index]) < index) return refuse('PAYER_TWICE', `${path}.name`);
    return !amount && payers.length > 1 ? refuse('PAYER_WITHOUT_AMOUNT', `${path}.amount.amount`) : [];
  });
}

export const namePayers: Check = async (form, visit) => {
  const payers = readSentPayers(form);
  const request = withPayers(form, []);
  if (payers.length === 0) return settlementRefusal(form, false) ?? request;
  const { members } = await loadMemberNames(visit);
  const corrects = readText(form, 'corrects');
  // An imported record can name payers that have their money back. Its correction may keep them under OUTSIDE.
  const staysRepaid =
    corrects && form.get('settlement') === 'OUTSIDE' && (await loadCorrected(visit, corrects))?.isRepaid;
  const refusal = listPayerRefusals(payers, members)[0] ?? (staysRepaid ? undefined : settlementRefusal(form, true));
  if (refusal) return refusal;
  if (staysRepaid) request.set('isRepaid', 'true');
  if (form.get('settlement') === 'REPAID') request.set('settlement', 'OUTSIDE');
  for (const [index, { name, amount }] of (await loadPaidAmounts(visit, form)).entries()) {
    request.set(`paidBy.${index}.enterpriseId`, members.findId(name) ?? '');
    request.set(`paidBy.${index}.amount.amount`, amount);
    request.set(`paidBy.${index}.amount.currency`, readText(form, 'amount.currency'));
  }
  return request;
};
