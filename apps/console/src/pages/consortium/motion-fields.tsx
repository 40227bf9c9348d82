// The fields of a motion, for an agenda and for a decision of officers.
import { Field, Input } from '../../components';
import { isAboveZero } from '../../parts/money/amounts';
import { onlyActive, type Named } from '../../parts/pickers/parties';
import { useVisit, type Visit } from '../../visit';
import type { MeetingCallData } from './call.query';
import { nameOfRule } from './edit-statutes';
import { BudgetEnd, daysToPay, PayeeFields } from './spending-fields';
import { ruleValue } from './statutes';

/** For each kind of motion, the fields to fill in: what its question does not name already. */
export const fieldsOf = {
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
type Subject = keyof typeof fieldsOf;
export type FieldName = (typeof fieldsOf)[Subject][number];

export interface Motion {
  readonly label: string;
  /** What the label says already. */
  readonly values: { readonly subject: Subject } & Readonly<Record<string, string>>;
  readonly fields: readonly FieldName[];
}

/** The things to choose from in each field. The `book` of an asset or a purchase is the consortium that owns it. */
export function listChoices({
  consortium,
  sharedAssets,
  bulkPurchases,
  jointActions,
  suppliers,
}: MeetingCallData): Partial<Record<FieldName, readonly Named[]>> {
  const ownThings = (things: MeetingCallData['sharedAssets']) =>
    (things?.nodes ?? []).flatMap(({ id, title, book }) => (book?.id === consortium!.id ? { id, name: title } : []));
  return {
    enterpriseId: consortium!.capTable.flatMap(({ enterprise }) => enterprise ?? []),
    supplierId: onlyActive(suppliers?.nodes),
    assetId: ownThings(sharedAssets),
    purchaseId: ownThings(bulkPurchases),
    actionId: (jointActions?.nodes ?? []).map(({ id, title }) => ({ id, name: title })),
  };
}

/** The first three kinds are about somebody in particular. */
const general = Object.keys(fieldsOf).slice(3) as Exclude<Subject, Personal>[];
type Personal = 'ADMIT' | 'TRANSFER' | 'DISMISS';

/**
 * A motion about each signer and each officer, and one of each other kind, unless it is not possible now. A signer
 * joins the consortium or, if there is a `seller`, takes over that member's shares.
 */
export function listMotions({ t, format }: Visit, data: MeetingCallData): Motion[] {
  const { signatures, officers, books, rules } = data.consortium!;
  const choices = listChoices(data);
  const about = (subject: Personal, field: string, one: Named | null): Motion => ({
    label: t(`meeting.subjectsAbout.${subject}`, { who: format.name(one) }),
    values: { subject, [field]: one?.id ?? '' },
    fields: [],
  });
  // A consortium has `books` from its registration on. Until then, nothing may change what anybody gets.
  const isPossible = (subject: Subject): boolean =>
    (Boolean(books) || subject === 'CHANGE_STATUTES' || subject === 'DISSOLVE') &&
    (subject !== 'PAY_OUT' || isAboveZero(books?.surplus)) &&
    (subject !== 'GUARANTEE' || rules.some(({ rule }) => rule === 'GUARANTEES_UP_TO')) &&
    fieldsOf[subject].every((field) => choices[field]?.length !== 0);
  const amount = books ? format.money(books.netAssets) : '';
  return [
    ...(books ? signatures : []).map(({ enterprise, seller }) =>
      about(seller ? 'TRANSFER' : 'ADMIT', 'enterpriseId', enterprise),
    ),
    ...officers.map(({ person }) => about('DISMISS', 'personId', person)),
    ...general.filter(isPossible).map((subject) => ({
      label: t(`meeting.subjects.${subject}`, { amount }),
      values: { subject },
      fields: fieldsOf[subject],
    })),
  ];
}

interface MotionFieldProps {
  readonly field: FieldName;
  /** The prefix of the names of its fields. */
  readonly row: string;
  readonly of: MeetingCallData;
  /** What to choose from, in place of the usual list. */
  readonly choices?: readonly Named[] | undefined;
}

export function MotionField({ field, row, of, choices }: MotionFieldProps) {
  const { t, format } = useVisit();
  const { currency, books } = of.consortium!;
  const name = `${row}${field}`;
  switch (field) {
    case 'amount':
      return <Input name={name} currency={currency} />;
    case 'payout':
      return (
        <Input
          name={`${row}amount`}
          currency={currency}
          hint={t('meeting.call.payoutHelp', { amount: format.money(books!.surplus) })}
        />
      );
    case 'closesAt':
    case 'dueAt':
      return <Input name={name} day="end" label={t(field === 'dueAt' ? 'meeting.call.until' : 'funding.lastDay')} />;
    case 'endsAt':
      return <BudgetEnd name={name} of={of} />;
    case 'purpose':
      return <Input name={name} label={t('meeting.call.purpose')} hint={t('meeting.call.purposeHelp')} />;
    case 'payee':
      return <PayeeFields row={row} suppliers={choices ?? listChoices(of).supplierId ?? []} />;
    case 'billDueAt':
      return <Input name={`${row}dueAt`} day="end" label={t('money.own.dueAt')} text={format.fieldInDays(daysToPay)} />;
    case 'part':
      return <Input name={name} label={t('meeting.call.guaranteedPart')} size={6} />;
    case 'rules':
      return <AmendmentFields row={row} of={of} />;
    default:
      return (
        <Input name={name} label={t(`meeting.call.about.${field}`)} options={choices ?? listChoices(of)[field] ?? []} />
      );
  }
}

type Rules = NonNullable<MeetingCallData['consortium']>['rules'];

/** Statutes without a limit for officers can get one, as their last clause. */
const withOfficersLimit = (rules: Rules): Rules =>
  rules.some(({ rule, subject }) => rule === 'OFFICERS_UP_TO' && !subject)
    ? rules
    : [...rules, { rule: 'OFFICERS_UP_TO', subject: null, value: '0', clause: `art. ${rules.length + 1}` }];

/** A clause and its new value. Each option contains the other fields of its rule, which `splitIntoRequests` reads from `with`. */
function AmendmentFields({ row, of }: Omit<MotionFieldProps, 'field'>) {
  const visit = useVisit();
  const { t } = visit;
  const options = withOfficersLimit(of.consortium?.rules ?? []).map(({ rule, subject, value, clause }) => {
    const fields = { 'rules.0.rule': rule, 'rules.0.clause': clause, ...(subject && { 'rules.0.subject': subject }) };
    const text = `${clause}, ${nameOfRule(visit, { rule, subject })}: ${ruleValue(visit, { rule, value })}`;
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
