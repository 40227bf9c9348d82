// What a proposal changes. Every page on which somebody decides shows this list whole.
import type { ResultOf } from 'gql.tada';
import { groupBy } from '@jointly/kernel';
import { BeforeAndAfter, Facts, Notice, Table, type Column } from '../components';
import { useVisit, type Visit } from '../visit';
import { labelOf, valuesInWords, type Change, type changeFields, type Value } from './change-words';

export { changeFields } from './change-words';

interface ChangesProps {
  readonly of: ResultOf<typeof changeFields>;
}

/** Each field that takes effect, with its new value and the one that it replaces. Lists of rows are tables. */
export function Changes({ of: { changes } }: ChangesProps) {
  const visit = useVisit();
  if (!changes) return <Notice>{visit.t('change.withheld')}</Notice>;
  const fields = [...groupBy(changes, ({ field }) => field).values()];
  const single = fields.flatMap((rows) => (rows.length === 1 ? rows : []));
  const comparison = comparisonIn(visit, single);
  const rest = single.filter((one) => !comparison?.shows.includes(one));
  return (
    <>
      {comparison && <BeforeAndAfter {...comparison} />}
      {rest.length > 0 && (
        <Facts of={rest.map((change) => [labelOf(visit, change), oldAndNew(visit, change.field, change)])} />
      )}
      {fields.map((rows) => rows.length > 1 && <Rows rows={rows} />)}
    </>
  );
}

/** The same in a few lines, for a row of a table. */
export function ChangesInBrief({ of: { changes } }: ChangesProps) {
  const visit = useVisit();
  if (!changes) return <>{visit.t('change.withheld')}</>;
  return changes.map((change) => {
    const values = oldAndNew(visit, change.field, change);
    return values && <div>{visit.t.rich('change.line', { label: labelOf(visit, change), value: values })}</div>;
  });
}

type Sides = Pick<Change, 'before' | 'after'>;

/** Undefined if there is nothing to read on either side. */
function oldAndNew(visit: Visit, field: string, sides: Sides) {
  const [before, after] = [sides.before, sides.after].map((side) => valuesInWords(visit, field, side));
  if (!before || before === after) return after || undefined;
  return (
    <>
      <b>{after || visit.t('change.none')}</b> {visit.t('change.before', { before })}
    </>
  );
}

/** The figure that the decision is about: a sum beside what was agreed, or the only amount that is replaced. */
function comparisonIn(visit: Visit, changes: readonly Change[]) {
  const { t } = visit;
  const inWords = (change: Change, side: keyof Sides = 'after') => valuesInWords(visit, change.field, change[side]);
  const labelled = (change: Change) => [labelOf(visit, change), inWords(change)] as const;
  const find = (name: string) => changes.find(({ field, before }) => field === name && before.length === 0);
  const [agreed, invoiced, difference] = ['agreed', 'invoiced', 'difference'].map(find);
  if (agreed && invoiced && difference) {
    const shows = [agreed, invoiced, difference];
    return { shows, before: labelled(agreed), after: labelled(invoiced), difference: labelled(difference) };
  }
  const replaced = changes.filter((one) => one.before.length > 0 && inWords(one, 'before') !== inWords(one));
  const [only] = replaced;
  if (!only || replaced.length > 1 || only.after.length !== 1 || !only.after[0]!.money) return undefined;
  return { shows: replaced, before: [t('change.now'), inWords(only, 'before')] as const, after: labelled(only) };
}

/** A field that is a list of rows, such as the lines of an invoice. The approver has to see all, so it has no pages. */
function Rows({ rows }: { readonly rows: readonly Change[] }) {
  const visit = useVisit();
  const parts = groupBy(
    rows.flatMap(({ after, before }) => [...after, ...before]),
    ({ field }) => field,
  );
  const columnOf = (part: Value): Column<Change> => {
    const own = (values: readonly Value[]) => values.filter(({ field }) => field === part.field);
    return {
      label: labelOf(visit, part),
      cell: ({ before, after }) => oldAndNew(visit, part.field, { before: own(before), after: own(after) }),
    };
  };
  const columns = Object.fromEntries([...parts].map(([field, [part]]) => [field, columnOf(part!)]));
  return <Table name={labelOf(visit, rows[0]!)} rows={rows} columns={columns} pageSize={Infinity} isBare />;
}
