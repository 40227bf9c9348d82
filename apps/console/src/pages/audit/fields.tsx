// The fields of an event or of a past state, and what one event changed in them.
import type { ResultOf } from 'gql.tada';
import type { ComponentChildren } from 'preact';
import { groupBy } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { Card, Facts, Table, type Column } from '../../components';
import { useVisit, type Visit } from '../../visit';
import { groupName } from '../../parts/money/group-name';
import { getLabel, valueFields, valuesInWords, type Value } from '../../parts/approvals/change-words';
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

type Field = ResultOf<typeof recordedFields>;

/** Approvals have labels for most fields. Those of states and books are added here. */
const getHeading = (visit: Visit, one: Pick<Field, 'field' | 'label'>): string =>
  visit.t.optional(`audit.field.${one.field.replaceAll('.', '_')}`) ?? getLabel(visit, one);

const cellInWords = (visit: Visit, field: string, values: readonly Value[]): string =>
  valuesInWords(
    visit,
    field,
    values.map((value) => ({ ...value, label: getHeading(visit, value) })),
  ) || '–';

/** Accounts have the names that they have in the journal. */
function withAccountNames({ t }: Visit, one: Field): Field {
  if (one.field !== 'accounts') return one;
  const named = (value: Field['after'][number]): typeof value =>
    value.text && value.type !== 'REFERENCE' ? { ...value, type: 'TEXT', text: groupName(t, value.text) } : value;
  return { ...one, before: one.before.map(named), after: one.after.map(named) };
}

const isList = (rows: readonly Field[]): boolean =>
  rows.length > 1 || rows[0]!.after.some(({ field }) => field !== rows[0]!.field);

interface FieldsProps {
  readonly title: string;
  readonly of: readonly Field[];
  /** The lists of which only some rows are given. */
  readonly cut?: readonly { readonly field: string; readonly count: number }[];
  /** What stands between the single values and the lists. */
  readonly children?: ComponentChildren;
}

/** What was agreed at the beginning is long and rarely changes, so it comes last. */
const isTerm = ({ field }: Field): boolean => /^(terms|rules|law)\./.test(field);

/** Single values in a card, and a table for each list. */
export function Fields({ title, of, cut = [], children }: FieldsProps) {
  const visit = useVisit();
  const fields = [
    ...groupBy(
      of.map((one) => withAccountNames(visit, one)),
      ({ field }) => field,
    ).values(),
  ];
  const single = fields.flatMap((rows) => (isList(rows) ? [] : rows));
  const terms = single
    .filter(isTerm)
    .map((one) => ({ ...one, label: one.label.replace(/^\w+ (.)/, (_, first: string) => first.toUpperCase()) }));
  return (
    <>
      <Values title={title} of={single.filter((one) => !isTerm(one))} />
      {children}
      {fields.filter(isList).map((rows) => (
        <Rows rows={rows} total={cut.find(({ field }) => field === rows[0]!.field)?.count} />
      ))}
      <Values title={visit.t('audit.field.terms')} of={terms} />
    </>
  );
}

function Values({ title, of }: FieldsProps) {
  const visit = useVisit();
  if (of.length === 0) return null;
  return (
    <Card title={title}>
      <Facts of={of.map((one) => [getHeading(visit, one), valuesInWords(visit, one.field, one.after)])} />
    </Card>
  );
}

/** With more columns, a table would not fit on a laptop. The other values share the last one. */
const mostColumns = 6;

function Rows({ rows, total }: { readonly rows: readonly Field[]; readonly total: number | undefined }) {
  const visit = useVisit();
  const { t } = visit;
  const parts = uniqBy(
    rows.flatMap(({ after }) => after),
    ({ field }) => field,
  );
  const [ownColumns, rest] =
    parts.length > mostColumns ? [parts.slice(0, mostColumns - 1), parts.slice(mostColumns - 1)] : [parts, []];
  const columnOf = (label: string, shown: readonly Value[]): Column<Field> => ({
    label,
    value: ({ after }) => {
      const values = after.filter(({ field }) => shown.some((part) => part.field === field));
      if (values.length === 1 && shown.length === 1 && values[0]!.money) return values[0]!.money;
      return cellInWords(visit, shown.length === 1 ? shown[0]!.field : '', values);
    },
  });
  const columns = {
    ...Object.fromEntries(ownColumns.map((part) => [part.field, columnOf(getHeading(visit, part), [part])])),
    rest: rest.length > 0 && columnOf(t('common.details'), rest),
  };
  const note = total && t('audit.replay.lastRows', { count: rows.length, total });
  return (
    <Table
      id={rows[0]!.field}
      title={getHeading(visit, rows[0]!)}
      note={note}
      rows={rows}
      columns={columns}
      pageSize={10}
      hasSearch={rows.length > 10}
    />
  );
}

/** The name of the account, if the row is one of the books' accounts. */
const getAccountName = ({ field, before, after }: Field) =>
  field === 'accounts' ? (after[0] ?? before[0])?.text : null;

/** Each field that an event changed, as it was before and after. */
export function Differences({ of }: { readonly of: readonly Field[] }) {
  const visit = useVisit();
  const { t } = visit;
  const labelOf = (one: Field) => [getHeading(visit, one), getAccountName(one)].filter(Boolean).join(', ');
  const side = (name: 'before' | 'after') => (one: Field) => {
    const balance = getAccountName(one) && one[name].find(({ money }) => money)?.money;
    if (balance) return visit.format.money(balance);
    return cellInWords(visit, one.field, one[name]);
  };
  return (
    <Table
      id="changes"
      name={t('audit.replay.changes')}
      rows={of.map((one) => withAccountNames(visit, one))}
      pageSize={20}
      isBare
      columns={{
        field: { label: t('audit.replay.changes'), value: labelOf },
        before: { label: t('audit.replay.before'), value: side('before'), place: 'full' },
        after: { label: t('audit.replay.after'), value: side('after'), place: 'full' },
      }}
    />
  );
}
