// The fields of a motion, which is a question that a consortium decides, such as whether to borrow money. Its subject
// says what kind of question it is. The fields are used on a meeting's agenda, and where officers decide alone.
import { orThrow } from '@jointly/kernel';
import { compact } from 'es-toolkit';
import { Field, Input } from '../../components';
import { isAboveZero } from '../../parts/money/amounts';
import { onlyActive, type Named } from '../../parts/pickers/parties';
import { useVisit, type Visit } from '../../visit';
import { requireConsortium, type MeetingCallData } from './call.query';
import { nameOfRule } from './edit-statutes';
import { BudgetEnd, daysToPay, PayeeFields } from './spending-fields';
import { formatRuleValue } from './statutes';

/**
 * The fields to fill in for each subject. A subject has none if the motion's label says everything, as in "Admit X".
 */
export const motionFieldsBySubject = {
  ADMIT: [],
  TRANSFER: [],
  DISMISS: [],
  APPROVE_ACCOUNTS: [],
  PAY_OUT: ['payout'],
  BUDGET: ['amount', 'endsAt'],
  SPEND: ['purpose', 'payee', 'amount', 'billDueAt'],
  CALL_CAPITAL: ['amount', 'closesAt'],
  INVEST: ['assetId', 'amount'],
  AWARD: ['purchaseId', 'amount'],
  APPROVE_COSTS: ['actionId', 'amount'],
  BORROW: ['supplierId', 'amount', 'dueAt'],
  GUARANTEE: ['enterpriseId', 'supplierId', 'amount', 'part'],
  CHANGE_STATUTES: ['rules'],
  EXCLUDE: ['enterpriseId'],
  DISSOLVE: [],
} as const;
type Subject = keyof typeof motionFieldsBySubject;
export type FieldName = (typeof motionFieldsBySubject)[Subject][number];

export interface Motion {
  readonly label: string;
  /** The fixed values of the motion, which its label names. */
  readonly values: { readonly subject: Subject } & Readonly<Record<string, string>>;
  readonly fields: readonly FieldName[];
}

/** The things to choose from in each field. The `book` of an asset or a purchase is the consortium that owns it. */
export function listChoices(data: MeetingCallData): Partial<Record<FieldName, readonly Named[]>> {
  const { sharedAssets, bulkPurchases, jointActions, suppliers } = data;
  const consortium = requireConsortium(data);
  const ownedByConsortium = (actions: MeetingCallData['sharedAssets']) =>
    (actions?.nodes ?? []).filter(({ book }) => book?.id === consortium.id).map(toChoice);
  return {
    enterpriseId: compact(consortium.capTable.map(({ enterprise }) => enterprise)),
    supplierId: onlyActive(suppliers?.nodes),
    assetId: ownedByConsortium(sharedAssets),
    purchaseId: ownedByConsortium(bulkPurchases),
    actionId: (jointActions?.nodes ?? []).map(toChoice),
  };
}

const toChoice = ({ id, title }: { readonly id: string; readonly title: string }): Named => ({ id, name: title });

/** These subjects are about one signer or one officer. Each signer and each officer gets a separate motion. */
type PersonalSubject = 'ADMIT' | 'TRANSFER' | 'DISMISS';

const generalSubjects = (Object.keys(motionFieldsBySubject) as Subject[]).filter(
  (subject) => subject !== 'ADMIT' && subject !== 'TRANSFER' && subject !== 'DISMISS',
);

/**
 * Lists the motions that can be proposed at present: the admission of each signer, the dismissal of each officer, and
 * one motion for each other possible subject. A signer is an enterprise that signed the statutes in order to join. If
 * its signature has a `seller`, it takes over that member's shares.
 */
export function listMotions({ t, format }: Visit, data: MeetingCallData): Motion[] {
  const { signatures, officers, books, rules } = requireConsortium(data);
  const choices = listChoices(data);
  // A consortium has `books` from its registration on. Until then, the only general subjects are a change of the
  // statutes and the dissolution.
  const isRegistered = Boolean(books);
  const isPossible = (subject: Subject): boolean => {
    if (!isRegistered && subject !== 'CHANGE_STATUTES' && subject !== 'DISSOLVE') return false;
    if (subject === 'PAY_OUT' && !isAboveZero(books?.surplus)) return false;
    if (subject === 'GUARANTEE' && !rules.some(({ rule }) => rule === 'GUARANTEES_UP_TO')) return false;
    const hasNothingToChoose = motionFieldsBySubject[subject].some((field) => choices[field]?.length === 0);
    return !hasNothingToChoose;
  };
  const buildPersonalMotion = (subject: PersonalSubject, idField: string, party: Named | null): Motion => ({
    label: t(`meeting.subjectsAbout.${subject}`, { who: format.name(party) }),
    values: { subject, [idField]: party?.id ?? '' },
    fields: [],
  });

  const netAssets = books ? format.money(books.netAssets) : '';
  const signaturesToAdmit = isRegistered ? signatures : [];
  const admissions = signaturesToAdmit.map(({ enterprise, seller }) =>
    buildPersonalMotion(seller ? 'TRANSFER' : 'ADMIT', 'enterpriseId', enterprise),
  );
  const dismissals = officers.map(({ person }) => buildPersonalMotion('DISMISS', 'personId', person));
  const generalMotions = generalSubjects.filter(isPossible).map((subject) => ({
    label: t(`meeting.subjects.${subject}`, { amount: netAssets }),
    values: { subject },
    fields: motionFieldsBySubject[subject],
  }));
  return [...admissions, ...dismissals, ...generalMotions];
}

interface MotionFieldProps {
  readonly field: FieldName;
  /** The prefix of the fields' names, such as `motion.` or `each.agenda.3.`. */
  readonly row: string;
  readonly of: MeetingCallData;
  /** What to choose from, in place of the usual list. */
  readonly choices?: readonly Named[] | undefined;
}

export function MotionField({ field, row, of: data, choices }: MotionFieldProps) {
  const { t, format } = useVisit();
  const { currency, books } = requireConsortium(data);
  const name = `${row}${field}`;
  switch (field) {
    case 'amount':
      return <Input name={name} currency={currency} />;
    case 'payout': {
      const { surplus } = orThrow(books, 'the books of a consortium that pays out');
      const hint = t('meeting.call.payoutHelp', { amount: format.money(surplus) });
      return <Input name={`${row}amount`} currency={currency} hint={hint} />;
    }
    case 'closesAt':
    case 'dueAt':
      return <Input name={name} day="end" label={t(field === 'dueAt' ? 'meeting.call.until' : 'funding.lastDay')} />;
    case 'endsAt':
      return <BudgetEnd name={name} of={data} />;
    case 'purpose':
      return <Input name={name} label={t('meeting.call.purpose')} hint={t('meeting.call.purposeHelp')} />;
    case 'payee':
      return <PayeeFields row={row} suppliers={choices ?? listChoices(data).supplierId ?? []} />;
    case 'billDueAt':
      return <Input name={`${row}dueAt`} day="end" label={t('money.own.dueAt')} text={format.fieldInDays(daysToPay)} />;
    case 'part':
      return <Input name={name} label={t('meeting.call.guaranteedPart')} size={6} />;
    case 'rules':
      return <AmendmentFields row={row} of={data} />;
    default:
      return (
        <Input
          name={name}
          label={t(`meeting.call.about.${field}`)}
          options={choices ?? listChoices(data)[field] ?? []}
        />
      );
  }
}

type Rules = NonNullable<MeetingCallData['consortium']>['rules'];

/**
 * Adds a general spending limit of 0 for officers as the last clause, if the statutes have no such limit. A motion can
 * then introduce a limit by changing that clause.
 */
function withOfficersLimit(rules: Rules): Rules {
  const hasGeneralLimit = rules.some(({ rule, subject }) => rule === 'OFFICERS_UP_TO' && !subject);
  if (hasGeneralLimit) return rules;
  return [...rules, { rule: 'OFFICERS_UP_TO', subject: null, value: '0', clause: `art. ${rules.length + 1}` }];
}

/**
 * Asks for a clause of the statutes and for its new value. The value of each option is a query string with the other
 * fields of the rule. `splitIntoRequests` unpacks it, because the field's name ends in `with`.
 */
function AmendmentFields({ row, of: data }: Omit<MotionFieldProps, 'field'>) {
  const visit = useVisit();
  const { t } = visit;
  const options = withOfficersLimit(data.consortium?.rules ?? []).map(({ rule, subject, value, clause }) => {
    const fields = { 'rules.0.rule': rule, 'rules.0.clause': clause, ...(subject && { 'rules.0.subject': subject }) };
    const text = `${clause}, ${nameOfRule(visit, { rule, subject })}: ${formatRuleValue(visit, { rule, value })}`;
    return [new URLSearchParams(fields).toString(), text] as const;
  });
  return (
    <>
      <Field name={`${row}with`} label={t('meeting.call.clause')} options={Object.fromEntries(options)} />
      <Input
        name={`${row}rules.0.value`}
        label={t('meeting.call.newValue')}
        hint={t('meeting.call.newValueHelp')}
        size={6}
      />
    </>
  );
}
