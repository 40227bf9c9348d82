// The fields of a motion that is on an agenda already, filled in: to correct it, or to put it to a new vote.
import { uniqBy } from 'es-toolkit';
import { Hidden, Input } from '../../components';
import type { GivenFigure } from '../../components/expected';
import type { Named } from '../../parts/pickers/parties';
import { useVisit, VisitContext } from '../../visit';
import { offices } from './agenda';
import type { MeetingCallData } from './call.query';
import { nameOfRule } from './edit-statutes';
import { fieldsOf, listChoices, MotionField, type FieldName } from './motion-fields';
import type { Item } from './query';

type Motion = Item['motion'];

interface FilledProps {
  readonly motion: Motion;
  /** The prefix of the names of its fields. */
  readonly row: string;
  readonly of: MeetingCallData;
}

/** What the motion names stays a choice, even if the usual list no longer has it. */
const including = (named: Named | null | undefined, others: readonly (Named | null)[] = []): Named[] =>
  uniqBy(
    [named, ...others].flatMap((one) => one ?? []),
    ({ id }) => id,
  );

function namedIn({ enterprise, supplier, asset, purchase, action }: Motion): Partial<Record<FieldName, Named | null>> {
  const byTitle = (thing: Motion['action']) => thing && { id: thing.id, name: thing.title };
  const spentOn = { assetId: byTitle(asset), purchaseId: byTitle(purchase), actionId: byTitle(action) };
  return { enterpriseId: enterprise, supplierId: supplier, ...spentOn };
}

function valuesOf(motion: Motion, row: string): Map<string, GivenFigure> {
  const { amount, part, purpose, payee, dueAt, closesAt, endsAt } = motion;
  const ids = Object.entries(namedIn(motion)).map(([field, named]) => [field, named?.id] as const);
  const values = [...Object.entries({ amount, part, purpose, payee, dueAt, closesAt, endsAt }), ...ids];
  return new Map(values.map(([field, value]) => [`${row}${field}`, value]));
}

export function FilledMotion(props: FilledProps) {
  const visit = useVisit();
  const { motion, row } = props;
  return (
    <VisitContext.Provider value={{ ...visit, draft: { mutation: '', values: valuesOf(motion, row) } }}>
      <Hidden values={{ [`${row}subject`]: motion.subject }} />
      <FieldsOfSubject {...props} />
    </VisitContext.Provider>
  );
}

function FieldsOfSubject(props: FilledProps) {
  const { t } = useVisit();
  const { motion, row, of } = props;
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
      return <MotionField field="amount" row={row} of={of} />;
    default:
      return <UsualFields {...props} fields={fieldsOf[motion.subject]} />;
  }
}

function UsualFields({ motion, row, of, fields }: FilledProps & { readonly fields: readonly FieldName[] }) {
  const choicesFor = (field: FieldName) => including(namedIn(motion)[field], listChoices(of)[field]);
  // A bill that is due at once stays so.
  return fields
    .filter((field) => field !== 'billDueAt' || motion.dueAt)
    .map((field) => (
      <MotionField field={field} row={row} of={of} choices={choicesFor(field === 'payee' ? 'supplierId' : field)} />
    ));
}

function Signer({ motion, row, of }: FilledProps) {
  const { t } = useVisit();
  const signers = (of.consortium?.signatures ?? [])
    .filter(({ seller }) => Boolean(seller) === (motion.subject === 'TRANSFER'))
    .map(({ enterprise }) => enterprise);
  const options = including(motion.enterprise, signers);
  return <Input name={`${row}enterpriseId`} label={t('meeting.call.about.enterpriseId')} options={options} />;
}

function Person({ motion: { person, office }, row, of: { consortium } }: FilledProps) {
  const { t } = useVisit();
  const people = office ? consortium?.delegates : consortium?.officers.map((officer) => officer.person);
  return (
    <>
      <Input name={`${row}personId`} options={including(person, people)} value={person?.id} />
      {office && <Input name={`${row}office`} options={t.labels('consortium.offices', offices)} value={office} />}
    </>
  );
}

function ChangedRules({ motion, row }: FilledProps) {
  const visit = useVisit();
  return (motion.rules ?? []).map(({ rule, subject, clause, value }, place) => {
    const path = `${row}rules.${place}`;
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
