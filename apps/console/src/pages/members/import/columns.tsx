// The columns of the preview of an imported list of members. They show each row as it will be stored, what it changes
// in the register, and a question if the row resembles an existing member or an officer.
import type { Translate } from '@jointly/languages';
import type { TableColumns } from '../../../components';
import { ListField } from '../../../parts/lists/fields';
import type { TakenRow } from '../../../parts/lists/load-list';
import { joinWithCommas } from '../../../texts/join';
import type { Compared } from './changes';

type Row = TakenRow<Compared>;

/** The tone of each outcome. LEFT means that the row names a former member, whom an import does not admit again. */
const tones = { NEW: 'good', CHANGED: 'wait', UNCLEAR: 'bad', LEFT: undefined, UNCHANGED: undefined } as const;

export const memberColumns = (t: Translate): TableColumns<Row> => ({
  name: {
    label: t('list.meanings.members.name'),
    value: ({ value }) => value.input.name,
    note: ({ value }) => describeDetails(t, value),
  },
  outcome: {
    label: t('common.status'),
    value: ({ value }) => t(`people.import.outcomes.${value.outcome}`),
    tone: ({ value }) => tones[value.outcome],
    place: 'key',
  },
  changes: {
    label: t('people.import.changes'),
    place: 'full',
    cell: (row) => [
      row.value.answer && askWhichMember(t, row),
      !mayBeOfficer(row.value) && askWhetherOfficer(t, row),
      listDifferences(t, row.value),
    ],
  },
});

/** Whether the row's person resembles an officer, and neither the list nor an answer says who it is. */
export const mayBeOfficer = ({ likeOfficers, officer, officerAnswer }: Compared): boolean =>
  likeOfficers.length > 0 && !officer && !officerAnswer;

/** A row's questions stand at the top of the preview until they are answered. */
export function listOpenQuestions(t: Translate, row: Row) {
  const { answer, input } = row.value;
  const hint = t('list.open.row', { row: row.place, text: joinWithCommas(input.name, describeDetails(t, row.value)) });
  return [!answer && askWhichMember(t, row, hint), mayBeOfficer(row.value) && askWhetherOfficer(t, row, hint)].filter(
    Boolean,
  );
}

const translateValue = (t: Translate, field: string, value: string | undefined) =>
  t.optional(`people.import.values.${field}.${value}`) ?? value;

/**
 * Returns the line below a member's name. Sex and year of birth appear only if the row has a person's name or contact,
 * since no person is entered otherwise.
 */
function describeDetails(t: Translate, { input }: Compared): string {
  const person = joinWithCommas(input.person, ...input.phones, input.email);
  const details = person && joinWithCommas(translateValue(t, 'sex', input.sex), input.yearOfBirth);
  return joinWithCommas(input.memberNumber, input.registrationNumber, input.village, person, details);
}

/** Asks which member the row is, if it resembles existing members (`like`). `place` is the row's number in the file. */
function askWhichMember(t: Translate, { place, value: { like, answer } }: Row, hint?: string) {
  if (!like) return null;
  const similarMembers = like.map(({ id, name, village, memberNumber }) => ({
    id,
    name: t('people.import.isSame', { member: joinWithCommas(name, village, memberNumber) }),
  }));
  const options = [...similarMembers, { id: 'new', name: t('people.import.isNew') }];
  return (
    <ListField
      name={`match.${place}`}
      type="radio"
      hint={hint}
      label={t('people.import.isItTheSame')}
      options={options}
      value={answer}
    />
  );
}

/**
 * Asks whether the row's person is an officer with the same name or contact. No answer is chosen in advance, since it
 * would still be sent after the row's contacts were corrected.
 */
function askWhetherOfficer(t: Translate, { place, value: { likeOfficers, officerAnswer } }: Row, hint?: string) {
  if (likeOfficers.length === 0) return null;
  const officers = likeOfficers.map(({ id, name, phone, email }) => ({
    id,
    name: t('people.import.isSame', { member: joinWithCommas(name, phone, email) }),
  }));
  return (
    <ListField
      name={`person.${place}`}
      type="radio"
      hint={hint}
      label={t('people.import.isItTheOfficer')}
      options={[...officers, { id: 'new', name: t('people.import.isNewPerson') }]}
      value={officerAnswer}
    />
  );
}

const listDifferences = (t: Translate, { differences }: Compared) =>
  differences.map(({ field, before, after }) => (
    <div>
      <small>{t.optional(`people.import.fields.${field}`) ?? t.optional(`list.meanings.members.${field}`)}</small>
      {before && field !== 'membership' && <del>{translateValue(t, field, before)}</del>}{' '}
      <ins>{translateValue(t, field, after)}</ins>
    </div>
  ));
