// The agenda of a new meeting: the questions on which members can vote, each with its fields.
import { SelectField, DateField, Field, MoneyField, SelectByName, Checkbox } from '../../forms';
import type { Translate } from '@jointly/languages';
import { useVisit } from '../../visit';
import type { MeetingCallData } from './call.query';

/** For each kind of question, the fields to fill in: what its text does not name already. */
const fieldsOf = {
  ADMIT: [],
  TRANSFER: [],
  ELECT: ['personId'],
  DISMISS: [],
  APPROVE_ACCOUNTS: ['amount'],
  PAY_OUT: ['amount'],
  SPEND: ['amount'],
  CALL_CAPITAL: ['amount', 'closesAt'],
  INVEST: ['assetId', 'amount'],
  AWARD: ['purchaseId', 'amount'],
  BORROW: ['supplierId', 'amount', 'dueAt'],
  GUARANTEE: ['enterpriseId', 'supplierId', 'amount', 'part'],
  CHANGE_STATUTES: ['rules'],
  EXCLUDE: ['enterpriseId'],
  DISSOLVE: [],
} as const;
type Subject = keyof typeof fieldsOf;
type FieldName = (typeof fieldsOf)[Subject][number];

/** Something on which members can vote. */
interface Motion {
  readonly subject: Subject;
  /** The values that its question names already. */
  readonly moved?: Partial<typeof blank>;
  readonly values?: Readonly<Record<string, string>>;
  /** Another row of the same kind, which appears when the one above it is ticked. */
  readonly isMore?: boolean;
}

/** The offices to elect somebody to. One meeting can elect up to five members of the board. */
const offices = ['CHAIR', 'MANAGER', 'TREASURER', 'BOARD', 'BOARD', 'BOARD', 'BOARD', 'BOARD'] as const;
/** Questions about one member or person, which can be on the agenda several times. */
const repeatableSubjects = ['ADMIT', 'TRANSFER', 'ELECT', 'DISMISS'];
const otherSubjects = (Object.keys(fieldsOf) as Subject[]).filter((subject) => !repeatableSubjects.includes(subject));

/**
 * The questions about each signer, office and officer, and one for each of the other subjects. A signer joins the
 * consortium or, if there is a `seller`, takes over that member's shares.
 */
const motionsOn = ({ signatures, officers }: NonNullable<MeetingCallData['consortium']>, t: Translate): Motion[] => [
  ...signatures.map(({ enterprise, seller }) => ({
    subject: seller ? ('TRANSFER' as const) : ('ADMIT' as const),
    moved: { who: enterprise?.name ?? t('common.erasedName') },
    values: { enterpriseId: enterprise?.id ?? '' },
  })),
  ...offices.map((office, place) => ({
    subject: 'ELECT' as const,
    moved: { what: t(`consortium.offices.${office}`) },
    values: { office },
    isMore: office === offices[place - 1],
  })),
  ...officers.map(({ person }) => ({
    subject: 'DISMISS' as const,
    moved: { who: person?.name ?? t('common.erasedName') },
    values: { personId: person?.id ?? '' },
  })),
  // The form for SPEND asks for no recipient, so its question names nobody.
  ...otherSubjects.map((subject) => ({ subject, moved: subject === 'SPEND' ? { who: '' } : {} })),
];

type Things = readonly { readonly id: string; readonly name: string | null }[];

/**
 * The people and things to choose from in each field. A question is left out if one of its lists is empty. The `book`
 * of an asset or a purchase is the consortium that owns it.
 */
function choicesIn({
  consortium,
  sharedAssets,
  bulkPurchases,
  suppliers,
}: MeetingCallData): Partial<Record<FieldName, Things>> {
  const ownThings = (things: MeetingCallData['sharedAssets']) =>
    (things?.nodes ?? []).flatMap(({ id, title, book }) => (book?.id === consortium!.id ? { id, name: title } : []));
  return {
    personId: consortium!.delegates,
    enterpriseId: consortium!.capTable.flatMap(({ enterprise }) => enterprise ?? []),
    supplierId: suppliers?.nodes ?? [],
    assetId: ownThings(sharedAssets),
    purchaseId: ownThings(bulkPurchases),
  };
}

interface MotionFieldProps {
  readonly field: FieldName;
  /** The prefix of the names of its fields. */
  readonly row: string;
  readonly of: MeetingCallData;
}

function MotionField({ field, row, of }: MotionFieldProps) {
  const { t } = useVisit();
  const { currency, rules } = of.consortium!;
  const name = `${row}${field}`;
  switch (field) {
    case 'amount':
      return <MoneyField name={name} label={t('meeting.call.amount', { currency })} currency={currency} />;
    case 'closesAt':
    case 'dueAt':
      return <DateField name={name} sentMoment="end" label={t('meeting.call.until')} />;
    case 'part':
      return <Field name={name} label={t('meeting.call.guaranteedPart')} size={6} />;
    case 'rules': {
      // The person chooses a clause and types its new value. Each option contains the other fields of its rule, which
      // `requestsIn` reads from `with`.
      const options = rules.map(({ rule, subject, value, clause }) => {
        const ruleFields = {
          'rules.0.rule': rule,
          'rules.0.clause': clause,
          ...(subject && { 'rules.0.subject': subject }),
        };
        return [new URLSearchParams(ruleFields).toString(), `${clause}: ${value}`] as const;
      });
      return (
        <>
          <SelectField name={`${row}with`} label={t('meeting.call.clause')} options={Object.fromEntries(options)} />
          <Field name={`${name}.0.value`} label={t('meeting.call.newValue')} size={6} />
        </>
      );
    }
    default:
      return <SelectByName name={name} label={t(`meeting.call.about.${field}`)} of={choicesIn(of)[field]} />;
  }
}

const blank = { hasPayee: 'true', who: '…', what: '…', amount: '…' };

/** The questions on which members can vote. The ticked ones are on the agenda. */
export function Agenda({ of }: { readonly of: MeetingCallData }) {
  const { t } = useVisit();
  const choices = choicesIn(of);
  const motions = motionsOn(of.consortium!, t).filter(({ subject }) =>
    fieldsOf[subject].every((field) => choices[field]?.length !== 0),
  );
  return (
    <ul class="agenda">
      {motions.map(({ subject, moved, values, isMore }, place) => {
        // `requestsIn` makes the agenda from fields with these names. It leaves out rows that are not ticked.
        const row = `each.agenda.${place}.`;
        const question = t(`meeting.motions.${subject}`, { ...blank, ...moved });
        return (
          <li class={isMore ? 'more' : undefined}>
            <Checkbox name={row} value={new URLSearchParams({ subject, ...values }).toString()}>
              {question}
            </Checkbox>
            {fieldsOf[subject].length > 0 && (
              <div class="line" role="group" aria-label={question}>
                {fieldsOf[subject].map((field) => (
                  <MotionField field={field} row={row} of={of} />
                ))}
              </div>
            )}
          </li>
        );
      })}
    </ul>
  );
}
