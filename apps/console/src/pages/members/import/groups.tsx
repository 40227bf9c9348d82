// The rows of a list of members, grouped by what becomes of them.
import { Card, Field, Table } from '../../../components';
import { UpdateButton } from '../../../parts/lists/preview';
import { joinWithCommas } from '../../../texts/join';
import { useVisit } from '../../../visit';
import { answerField, type Compared } from './changes';
import type { ListedMember } from './member-list';

interface Props {
  readonly rows: readonly Compared[];
}

const describeMember = ({ person, phones, email, village, registrationNumber }: ListedMember): string =>
  joinWithCommas(registrationNumber, village, person, ...phones, email);

/** Asks about each row that is like a member in the register. It belongs into a `PreviewForm`. */
export function Questions({ rows }: Props) {
  const { t } = useVisit();
  const unclear = rows.filter(({ like }) => like);
  if (unclear.length === 0) return null;
  const optionsOf = ({ like = [] }: Compared) => ({
    ...Object.fromEntries(
      like.map(({ id, name, village, memberNumber }) => [
        id,
        t('people.import.isSame', { member: joinWithCommas(name, village, memberNumber) }),
      ]),
    ),
    new: t('people.import.isNew'),
    '': t('people.import.leaveOut'),
  });
  return (
    <Card
      title={t('people.import.groups.UNCLEAR')}
      count={unclear.length}
      note={t('people.import.unclearHelp')}
      footer={<UpdateButton />}
    >
      {unclear.map((one) => (
        <Field
          name={answerField(one.member)}
          type="radio"
          label={t('people.import.row', { row: one.member.row, name: one.member.name })}
          hint={describeMember(one.member)}
          options={optionsOf(one)}
          value={one.answer}
        />
      ))}
    </Card>
  );
}

function Differences({ of }: { readonly of: Compared['differences'] }) {
  const { t } = useVisit();
  const shown = (field: string, value: string) => t.optional(`people.import.values.${field}.${value}`) ?? value;
  return of.map(({ field, before, after }) => (
    <div>
      <small>{t.optional(`people.import.fields.${field}`) ?? t.optional(`people.import.meanings.${field}`)}</small>
      {before && field !== 'membership' && <del>{shown(field, before)}</del>} <ins>{shown(field, after)}</ins>
    </div>
  ));
}

export function Group({ rows, outcome }: Props & { readonly outcome: Exclude<Compared['outcome'], 'UNCLEAR'> }) {
  const { t } = useVisit();
  const groupRows = rows.filter((one) => one.outcome === outcome);
  if (groupRows.length === 0) return null;
  const title = t(`people.import.groups.${outcome}`);
  const table = (
    <Table
      isBare
      name={title}
      rows={groupRows}
      pageSize={Infinity}
      columns={{
        name: { label: t('people.import.meanings.name'), value: (one) => one.enterprises[0]?.name ?? one.member.name },
        details: {
          label: t(outcome === 'CHANGED' ? 'people.import.changes' : 'common.details'),
          place: 'full',
          cell: (one) => (outcome === 'CHANGED' ? <Differences of={one.differences} /> : describeMember(one.member)),
        },
      }}
    />
  );
  const isFolded = outcome === 'UNCHANGED';
  return (
    <Card
      title={title}
      count={groupRows.length}
      note={outcome === 'LEFT' && t('people.import.leftHelp')}
      isFlush={!isFolded}
    >
      {isFolded ? (
        <details>
          <summary>{t('people.import.show')}</summary>
          {table}
        </details>
      ) : (
        table
      )}
    </Card>
  );
}
