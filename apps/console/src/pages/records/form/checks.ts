// Turns the typed form into the request for `recordJointAction`: names become ids, and what does not apply is left out.
// A record's settlement is BILLED if its money goes through the association's books, and OUTSIDE if it does not. Its
// papers are the invoice (`evidence`) and the proof of the price alone (`comparisonEvidence`).
import type { Refusal } from '@jointly/console-contract';
import type { Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { listAttached } from '../../../forms/kept-values';
import { refuse } from '../../../forms/refuse';
import { citeEarlierPaper, citingEarlierPaper } from '../../../parts/corrections/earlier-paper';
import { loadSupplierNames } from './choices';
import { namePayers } from './payer-checks';
import { refuseMember, refuseShared } from './refusals';
import type { Names } from '../../../parts/pickers/names';
import {
  hasFigures,
  listUnsentFields,
  mostRows,
  readKind,
  readRows,
  readUnit,
  toSentRows,
  withMemberIds,
  withRows,
  type Kind,
  type TypedRow,
} from './typed';
import { loadMemberNames } from '../../../parts/pickers/member-names';

export const listUnknownMembers = (rows: readonly TypedRow[], members: Names): Refusal[] =>
  rows.flatMap((row, index) =>
    !row.enterpriseId && (row.name || hasFigures(row)) ? refuseMember(row.name, `rows.${index}.name`, members) : [],
  );

function rowsRefusal(rows: readonly TypedRow[], kind: Kind): Refusal | undefined {
  const isBegun = ({ name, day }: TypedRow) => name || (kind === 'MACHINE' && day);
  const unfinished = rows.findIndex((row) => isBegun(row) && !row.quantity && !hasFigures(row));
  if (unfinished >= 0) return refuse('ROW_WITHOUT_FIGURE', `rows.${unfinished}.quantity`);
  const count = rows.filter(hasFigures).length;
  if (count > mostRows) return refuse('RECORD_TOO_MANY_ROWS', null, { most: String(mostRows) });
  return count === 0 ? refuse('NO_QUANTITY', 'rows.0.quantity') : undefined;
}

/** Returns a copy, so that a refused form comes back as it was typed. The later checks change that copy. */
const nameMembers: Check = async (form, visit) => {
  if (readText(form, 'pasted').trim()) return refuse('PASTE_NOT_CHECKED', null);
  const { members } = await loadMemberNames(visit);
  const kind = readKind(form);
  const rows = withMemberIds(readRows(form), members);
  const refusal = listUnknownMembers(rows, members)[0] ?? rowsRefusal(rows, kind);
  if (refusal) return refusal;
  const partyMember = readText(form, 'partyMember').trim();
  const partyMemberId = partyMember && members.findId(partyMember);
  if (partyMemberId === undefined) return refuseMember(partyMember, 'partyMember', members);
  const request = withRows(form, toSentRows(rows, kind));
  const unit = readUnit(form);
  const currency = readText(form, 'amount.currency');
  for (const field of listUnsentFields(form)) request.delete(field);
  for (const field of ['title', 'partyName', 'reference']) request.set(field, readText(form, field).trim());
  request.set('unit', unit);
  request.set('partyMemberId', partyMemberId);
  for (const [index, { enterpriseId }] of rows.entries()) {
    const about = visit.format.name(members.findName(enterpriseId));
    const added = { about, unit, 'amount.currency': currency, 'alone.currency': currency };
    for (const [field, value] of Object.entries(added)) request.append(`rows.${index}.${field}`, value);
  }
  return request;
};

const recogniseSupplier: Check = async (request, visit) => {
  const typed = readText(request, 'partyName');
  const suppliers = await loadSupplierNames(visit);
  if (suppliers.isShared(typed)) return refuseShared(typed, 'partyName', suppliers);
  const supplierId = suppliers.findId(typed);
  if (!supplierId) return request;
  request.set('supplierId', supplierId);
  request.delete('partyName');
  return request;
};

const requireDateOfComparison: Check = (request) => {
  const isUndated = listAttached(request, 'comparisonEvidence').length > 0 && !request.get('comparedAt.start');
  return isUndated ? refuse('COMPARISON_NEEDS_DATE', 'comparedAt') : request;
};

const hasPaper = (request: FormData, name: string): boolean =>
  request.has(`${name}.uri`) || listAttached(request, name).length > 0;

/** A record without bills and papers is an estimate. Two officers are enough for it, even if their firms took part. */
const markEstimate: Check = (request) => {
  const hasPapers = hasPaper(request, 'evidence') || hasPaper(request, 'comparisonEvidence');
  if (request.get('settlement') === 'OUTSIDE' && !hasPapers) request.set('isEstimate', 'true');
  return request;
};

/** The API refuses the same, but in the words of its fields. */
const explainBilling: Check = (request) => {
  if (request.get('settlement') !== 'BILLED')
    return request.get('commission.amount') ? refuse('COMMISSION_NEEDS_BILL', 'commission.amount') : request;
  if (request.get('machineId')) return refuse('BILL_ON_MACHINE_PAGE', 'settlement');
  if (!request.has('supplierId') && !request.has('paidBy.0.enterpriseId'))
    return refuse('BILL_NEEDS_PARTY', 'partyName');
  return hasPaper(request, 'evidence') ? request : refuse('BILL_NEEDS_PAPER', 'evidence');
};

/** Only the typed form has `rowCount`. Other forms send the mutation's own fields, and pass unchanged. */
export const recordChecks = [
  nameMembers,
  namePayers,
  recogniseSupplier,
  citeEarlierPaper,
  citingEarlierPaper('comparisonEvidence'),
  requireDateOfComparison,
  explainBilling,
  markEstimate,
].map(
  (check): Check =>
    (form, visit) =>
      form.has('rowCount') ? check(form, visit) : form,
);
