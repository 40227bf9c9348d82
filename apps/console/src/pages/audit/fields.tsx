// Shows the fields of an event or of a past state, and what one event changed in them.
// The API sends a list as several fields of the same name, one for each row. Their values are the cells of that row.
import { groupName } from '@jointly/languages';
import type { ResultOf } from 'gql.tada';
import type { ComponentChildren } from 'preact';
import { graphql } from '../../api/graphql';
import { Card, Facts, Table, type Column } from '../../components';
import { useVisit, type Visit } from '../../visit';
import {
  getLabel,
  groupByField,
  valueFields,
  valuesInWords,
  type FieldGroup,
  type Value,
} from '../../parts/approvals/change-words';
import { uniqBy } from 'es-toolkit';

export const recordedFields = graphql(
  `
    fragment RecordedFields on RecordedField {
      field
      label
      before {
        ...ChangeValueFields
      }
      after {
        ...ChangeValueFields
      }
    }
  `,
  [valueFields],
);

/** `after` has the field's values. In a list of changes, `before` has the values that it had before the event. */
type Field = ResultOf<typeof recordedFields>;

/** Returns a field's heading. It is the text `audit.field.<name>` if that exists, or else the label in approvals. */
const getHeading = (visit: Visit, labelled: Pick<Field, 'field' | 'label'>): string =>
  visit.t.optional(`audit.field.${labelled.field.replaceAll('.', '_')}`) ?? getLabel(visit, labelled);

function describeCell(visit: Visit, fieldName: string, values: readonly Value[]): string {
  const labelledValues = values.map((value) => ({ ...value, label: getHeading(visit, value) }));
  return valuesInWords(visit, fieldName, labelledValues) || '–';
}

/** Gives accounts the names that they have in the journal. Other fields stay as they are. */
function withAccountNames({ t }: Visit, field: Field): Field {
  if (field.field !== 'accounts') return field;
  const nameAccount = (value: Field['after'][number]): typeof value => {
    if (!value.text || value.money || value.type === 'REFERENCE') return value;
    return { ...value, type: 'TEXT', text: groupName(t, value.text) };
  };
  return { ...field, before: field.before.map(nameAccount), after: field.after.map(nameAccount) };
}

/**
 * Whether the fields of one name are the rows of a list. A list with only one row is recognised by its cells, whose
 * names differ from the name of the list.
 */
function isList(group: FieldGroup<Field>): boolean {
  const [firstRow] = group;
  return group.length > 1 || firstRow.after.some((cell) => cell.field !== firstRow.field);
}

interface FieldsProps {
  readonly title: string;
  readonly of: readonly Field[];
  /** The lists that were shortened, each with its full number of rows. */
  readonly cut?: readonly { readonly field: string; readonly count: number }[];
  /** What stands between the single values and the lists. */
  readonly children?: ComponentChildren;
}

/** Whether the field is among the terms, the rules or the law. These are long and rarely change, so they come last. */
const isTerm = ({ field }: Field): boolean => /^(terms|rules|law)\./.test(field);

/** Turns "Terms payment days" into "Payment days". */
const dropFirstWord = (label: string): string =>
  label.replace(/^\w+ (.)/, (_, nextLetter: string) => nextLetter.toUpperCase());

/** Shows single values in a card, and each list in a table. */
export function Fields({ title, of: fields, cut = [], children }: FieldsProps) {
  const visit = useVisit();
  const groups = groupByField(fields.map((field) => withAccountNames(visit, field)));
  const singleValues = groups.filter((group) => !isList(group)).flat();
  const terms = singleValues.filter(isTerm).map((term) => ({ ...term, label: dropFirstWord(term.label) }));
  const otherValues = singleValues.filter((field) => !isTerm(field));
  const findFullRowCount = ([firstRow]: FieldGroup<Field>) => cut.find(({ field }) => field === firstRow.field)?.count;
  return (
    <>
      <Values title={title} of={otherValues} />
      {children}
      {groups.filter(isList).map((rows) => (
        <ListTable rows={rows} total={findFullRowCount(rows)} />
      ))}
      <Values title={visit.t('audit.field.terms')} of={terms} />
    </>
  );
}

function Values({ title, of: fields }: FieldsProps) {
  const visit = useVisit();
  if (fields.length === 0) return null;
  return (
    <Card title={title}>
      <Facts of={fields.map((field) => [getHeading(visit, field), valuesInWords(visit, field.field, field.after)])} />
    </Card>
  );
}

/** With more columns, a table would not fit on a laptop. The remaining cells of a row share the last column. */
const mostColumns = 6;

/** A column for the cells of one name. An amount is returned as money, so that the table formats it. */
const buildColumn = (visit: Visit, sample: Value): Column<Field> => ({
  label: getHeading(visit, sample),
  value: ({ after }) => {
    const cells = after.filter(({ field }) => field === sample.field);
    const onlyAmount = cells.length === 1 ? cells[0]?.money : null;
    return onlyAmount ?? describeCell(visit, sample.field, cells);
  },
});

/** The last column, for all cells that have no column of their own. */
const buildSharedColumn = (visit: Visit, samples: readonly Value[]): Column<Field> => ({
  label: visit.t('common.details'),
  value: ({ after }) => {
    const cells = after.filter(({ field }) => samples.some((sample) => sample.field === field));
    const noCommonName = '';
    return describeCell(visit, noCommonName, cells);
  },
});

/** Shows one list as a table. `total` is the full number of rows, and is set only if the list was shortened. */
function ListTable({ rows, total }: { readonly rows: FieldGroup<Field>; readonly total: number | undefined }) {
  const visit = useVisit();
  const { t } = visit;
  const [firstRow] = rows;
  const cells = rows.flatMap(({ after }) => after);
  // One cell of each name stands for its column.
  const samples = uniqBy(cells, ({ field }) => field);
  const ownColumnCount = samples.length > mostColumns ? mostColumns - 1 : samples.length;
  const ownColumns = samples
    .slice(0, ownColumnCount)
    .map((sample) => [sample.field, buildColumn(visit, sample)] as const);
  const remainingSamples = samples.slice(ownColumnCount);
  const columns = {
    ...Object.fromEntries(ownColumns),
    rest: remainingSamples.length > 0 && buildSharedColumn(visit, remainingSamples),
  };
  const note = total && t('audit.replay.lastRows', { count: rows.length, total });
  return (
    <Table
      id={firstRow.field}
      title={getHeading(visit, firstRow)}
      note={note}
      rows={rows}
      columns={columns}
      pageSize={10}
      hasSearch={rows.length > 10}
    />
  );
}

/** The name of the account, if the row is one of the books' accounts. */
function getAccountName({ field, before, after }: Field) {
  if (field !== 'accounts') return null;
  const firstCell = after[0] ?? before[0];
  return firstCell?.text;
}

function describeChangedField(visit: Visit, field: Field): string {
  return [getHeading(visit, field), getAccountName(field)].filter(Boolean).join(', ');
}

/** Describes the value of a field before or after an event. For an account, that is only its balance. */
function describeSide(visit: Visit, field: Field, side: 'before' | 'after'): string {
  const values = field[side];
  const isAccount = Boolean(getAccountName(field));
  const balance = isAccount ? values.find(({ money }) => money)?.money : undefined;
  return balance ? visit.format.money(balance) : describeCell(visit, field.field, values);
}

/** Shows each field that an event changed, as it was before and after. */
export function Differences({ of: fields }: { readonly of: readonly Field[] }) {
  const visit = useVisit();
  const { t } = visit;
  return (
    <Table
      id="changes"
      name={t('audit.replay.changes')}
      rows={fields.map((field) => withAccountNames(visit, field))}
      pageSize={20}
      isBare
      columns={{
        field: { label: t('audit.replay.changes'), value: (field) => describeChangedField(visit, field) },
        before: {
          label: t('audit.replay.before'),
          value: (field) => describeSide(visit, field, 'before'),
          place: 'full',
        },
        after: { label: t('audit.replay.after'), value: (field) => describeSide(visit, field, 'after'), place: 'full' },
      }}
    />
  );
}
