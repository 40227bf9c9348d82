// Fills the form with the record that is corrected, and notices if that record changes while the form is open.
// A record is a joint action that was entered after it happened. Its statement is all that was entered about it.
import { differenceBy } from 'es-toolkit';
import { graphql } from '../../../api/graphql';
import type { Ask } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { question } from '../../../forms/questions';
import { toForm } from '../../../forms/requests';
import { shortHash } from '../../../forms/sent-before';
import { earlierPaperFields } from '../../../parts/corrections/earlier-paper';
import type { MemberVisit } from '../../../visit';
import { loadChoices, type Choices } from './choices';
import { presetTerms } from './terms';
import { withRows } from './typed';
import { withPayers } from './typed-payers';

/** A record and its waiting correction have the same fields, but share no GraphQL type. */
const statementFields = `
  kind title happenedAt partyName reference unit comparedAt settlement hasAgentHelped
  purchaseFee salesTax isTurnover isRepaid isDebtOnly tieBreakAt commission { amount }
  cluster { id } supplier { id } partyMember { id } machine { id }
  amount { amount } costs { amount } tax { amount } grant { amount } priceAlone { amount }
  evidence { ...EarlierPaperFields } comparisonEvidence { ...EarlierPaperFields }
  paidBy { enterprise { id } amount { amount } }
  rows { enterprise { id } usedAt taxRate quantity amount { amount } alone { amount } }
`;

const source = `
  query RecordToCorrect($id: ID!) {
    recordedAction(id: $id) {
      ${statementFields}
      correction { ${statementFields} }
      phase splitBy
      proposals { changes { field after { subject { id } } } }
      parts { enterprise { id name } answer objection hasConfirmedDebt }
    }
  }
` as const;
const document = graphql(source, [earlierPaperFields]);

/** Loads the latest version, which may still wait for approval. */
export async function loadCorrected(visit: MemberVisit, id: string) {
  const { recordedAction } = await visit.query(document, { id });
  if (!recordedAction) return undefined;
  const { correction, phase, splitBy, parts, proposals, ...ownStatement } = recordedAction;
  const statement = correction ?? ownStatement;
  const objections = phase === 'RECORDED' ? parts.filter(({ answer }) => answer === 'OBJECTED') : [];
  const version = shortHash([statement, objections, phase === 'WITHDRAWN']);
  // To uphold a member's part is to end its objection. The waiting correction does that for these members.
  const upheldIds = proposals
    .flatMap(({ changes }) => changes ?? [])
    .filter(({ field }) => field === 'upholds')
    .flatMap(({ after }) => after.flatMap(({ subject }) => subject?.id ?? []));
  // In an expense that a member has split (`splitBy`), only a part whose debt was once confirmed can be upheld.
  const upholdable = objections.filter(({ hasConfirmedDebt }) => !splitBy || hasConfirmedDebt);
  return { ...statement, id, splitBy, objections, upholdable, upheldIds, version };
}
export type Corrected = NonNullable<Awaited<ReturnType<typeof loadCorrected>>>;

export function toTypedForm({ format }: MemberVisit, record: Corrected, { members, suppliers }: Choices): FormData {
  const figure = (value: string | null | undefined) => (value ? format.typed(value) : '');
  const day = (at: string | null) => (at ? format.field(at) : '');
  const fields = {
    corrects: record.id,
    seenVersion: record.version,
    kind: record.kind,
    title: record.title,
    reference: record.reference,
    unit: record.unit,
    // REPAID exists only in the form: members will repay the payer. `isRepaid` means that they did before the entry.
    settlement:
      record.settlement === 'OUTSIDE' && record.paidBy?.length && !record.isRepaid ? 'REPAID' : record.settlement,
    // This day decides who gets an odd cent, so a correction keeps it.
    tieBreakAt: record.tieBreakAt ?? record.happenedAt,
    clusterId: record.cluster?.id,
    machineId: record.machine?.id,
    partyName: suppliers.findName(record.supplier?.id) ?? record.partyName,
    partyMember: members.findName(record.partyMember?.id),
    'happenedAt.start': day(record.happenedAt),
    'comparedAt.start': day(record.comparedAt),
  };
  const form = toForm(Object.entries(fields).map(([name, text]) => [name, text ?? '']));
  for (const name of ['amount', 'costs', 'tax', 'grant', 'commission', 'priceAlone'] as const)
    form.set(`${name}.amount`, figure(record[name]?.amount));
  if (record.hasAgentHelped) form.set('hasAgentHelped', 'true');
  for (const id of record.upheldIds) form.append('upholds', id);
  const rows = record.rows.map((row) => ({
    enterpriseId: row.enterprise?.id ?? '',
    name: '',
    day: day(row.usedAt),
    quantity: figure(row.quantity),
    amount: figure(row.amount?.amount),
    alone: figure(row.alone?.amount),
    taxRate: row.taxRate ? format.typedPercent(row.taxRate) : '',
  }));
  const payers = (record.paidBy ?? []).map(({ enterprise, amount }, _index, { length: payerCount }) => ({
    name: members.findName(enterprise?.id) ?? format.name(null),
    amount: payerCount > 1 ? figure(amount.amount) : '',
  }));
  return withRows(withPayers(form, payers), rows);
}

/** A correction is not asked about figures that it leaves as they are. */
export const unlessUnchanged =
  (ask: Ask): Ask =>
  async (form, visit) => {
    const questions = await ask(form, visit);
    const id = readText(form, 'corrects');
    const record = id && questions.length > 0 && (await loadCorrected(visit, id));
    if (!record) return questions;
    const earlierForm = toTypedForm(visit, record, await loadChoices(visit));
    presetTerms(visit, earlierForm, record);
    // A question's `answer` is the value that confirms it, and contains the doubted figure.
    return differenceBy(questions, await ask(earlierForm, visit), ({ answer }) => answer);
  };

/** A record is one statement whose figures depend on each other. So two people's corrections are not merged. */
export const askAboutNewerVersion: Ask = async (form, visit) => {
  const seenVersion = readText(form, 'seenVersion');
  const record = seenVersion && (await loadCorrected(visit, readText(form, 'corrects')));
  return record && record.version !== seenVersion ? [question('RECORD_CHANGED', record.version, {})] : [];
};
