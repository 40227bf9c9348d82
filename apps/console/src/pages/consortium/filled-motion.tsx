// The fields of a motion that is already on an agenda, filled in with its values. They serve to correct the motion, or
// to put it to a new vote.
import { compact, uniqBy } from 'es-toolkit';
import { Hidden, Input } from '../../components';
import type { GivenFigure } from '../../components/expected';
import type { Named } from '../../parts/pickers/parties';
import { useVisit, VisitContext } from '../../visit';
import { offices } from './agenda';
import type { MeetingCallData } from './call.query';
import { nameOfRule } from './edit-statutes';
import { motionFieldsBySubject, listChoices, MotionField, type FieldName } from './motion-fields';
import type { Item } from './query';

type Motion = Item['motion'];

interface FilledProps {
  readonly motion: Motion;
  /** The prefix of the fields' names, such as `motion.` or `agenda.0.`. */
  readonly row: string;
  readonly of: MeetingCallData;
}

/** Returns the options of a field. The motion's current choice comes first, even if the usual list lacks it. */
const withCurrentChoice = (current: Named | null | undefined, usualChoices: readonly (Named | null)[] = []): Named[] =>
  uniqBy(compact([current, ...usualChoices]), ({ id }) => id);

/** Collects the parties and joint actions that a motion names, by the form field in which each is chosen. */
function collectReferences({
  enterprise,
  supplier,
  asset,
  purchase,
  action,
}: Motion): Partial<Record<FieldName, Named | null>> {
  const toChoice = (jointAction: Motion['action']) => jointAction && { id: jointAction.id, name: jointAction.title };
  const jointActionsByField = { assetId: toChoice(asset), purchaseId: toChoice(purchase), actionId: toChoice(action) };
  return { enterpriseId: enterprise, supplierId: supplier, ...jointActionsByField };
}

/** Returns the motion's values by the names of their form fields. `part` is the guaranteed fraction of a debt. */
function collectFieldValues(motion: Motion, row: string): Map<string, GivenFigure> {
  const { amount, part, purpose, payee, dueAt, closesAt, endsAt } = motion;
  const ids = Object.entries(collectReferences(motion)).map(([field, named]) => [field, named?.id] as const);
  const values = [...Object.entries({ amount, part, purpose, payee, dueAt, closesAt, endsAt }), ...ids];
  return new Map(values.map(([field, value]) => [`${row}${field}`, value]));
}

/**
 * Shows a motion's fields, filled in. The components below it get a copy of the visit whose `draft` has the motion's
 * values by field name. Each `Input` looks up its first value in that draft.
 */
export function FilledMotion(props: FilledProps) {
  const visit = useVisit();
  const { motion, row } = props;
  const draft = { mutation: '', values: collectFieldValues(motion, row) };
  return (
    <VisitContext.Provider value={{ ...visit, draft }}>
      <Hidden values={{ [`${row}subject`]: motion.subject }} />
      <FieldsOfSubject {...props} />
    </VisitContext.Provider>
  );
}

function FieldsOfSubject(props: FilledProps) {
  const { t } = useVisit();
  const { motion, row, of: data } = props;
  switch (motion.subject) {
    case 'RESOLUTION':
      return <Input name={`${row}text`} label={t('edit.labels.QUESTION')} value={motion.text} required />;
    case 'ADMIT':
    case 'TRANSFER':
      return <Signer {...props} />;
    case 'ELECT':
    case 'DISMISS':
      return <Person {...props} />;
    case 'CHANGE_STATUTES':
      return <ChangedRules {...props} />;
    case 'APPROVE_ACCOUNTS':
    case 'APPROVE_EXCESS':
      return <MotionField field="amount" row={row} of={data} />;
    default:
      return <UsualFields {...props} fields={motionFieldsBySubject[motion.subject]} />;
  }
}

function UsualFields({ motion, row, of: data, fields }: FilledProps & { readonly fields: readonly FieldName[] }) {
  const choicesFor = (field: FieldName) => {
    const idField = field === 'payee' ? 'supplierId' : field;
    return withCurrentChoice(collectReferences(motion)[idField], listChoices(data)[idField]);
  };
  // A bill without a due date is due at once. The field for the date is then left out, since it would propose a date.
  return fields
    .filter((field) => field !== 'billDueAt' || motion.dueAt)
    .map((field) => <MotionField field={field} row={row} of={data} choices={choicesFor(field)} />);
}

function Signer({ motion, row, of: data }: FilledProps) {
  const { t } = useVisit();
  // A signer with a `seller` takes over that member's shares. The others ask to be admitted with new shares.
  const isTransfer = motion.subject === 'TRANSFER';
  const signers = (data.consortium?.signatures ?? [])
    .filter(({ seller }) => (isTransfer ? seller : !seller))
    .map(({ enterprise }) => enterprise);
  const options = withCurrentChoice(motion.enterprise, signers);
  return <Input name={`${row}enterpriseId`} label={t('meeting.call.about.enterpriseId')} options={options} />;
}

function Person({ motion: { person, office }, row, of: { consortium } }: FilledProps) {
  const { t } = useVisit();
  // An election names an office, and chooses among the delegates. A dismissal chooses among the officers.
  const isElection = Boolean(office);
  const people = isElection ? consortium?.delegates : consortium?.officers.map((officer) => officer.person);
  return (
    <>
      <Input name={`${row}personId`} options={withCurrentChoice(person, people)} value={person?.id} />
      {office && <Input name={`${row}office`} options={t.labels('consortium.offices', offices)} value={office} />}
    </>
  );
}

function ChangedRules({ motion, row }: FilledProps) {
  const visit = useVisit();
  return (motion.rules ?? []).map(({ rule, subject, clause, value }, index) => {
    const path = `${row}rules.${index}`;
    const label = `${clause}, ${nameOfRule(visit, { rule, subject })}`;
    return (
      <>
        <Hidden
          values={{ [`${path}.rule`]: rule, [`${path}.clause`]: clause, [`${path}.subject`]: subject ?? undefined }}
        />
        <Input
          name={`${path}.value`}
          label={label}
          hint={visit.t('meeting.call.newValueHelp')}
          value={value}
          size={6}
        />
      </>
    );
  });
}
