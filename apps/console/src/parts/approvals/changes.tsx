// What a proposal changes. Every page on which somebody decides shows this list whole.
import type { ResultOf } from 'gql.tada';
import { groupBy } from '@jointly/kernel';
import { Badge, BeforeAndAfter, Checks, Facts, Notice, Table, type Column } from '../../components';
import { useVisit, type Visit } from '../../visit';
import {
  getLabel,
  combineChanges,
  valueInWords,
  valuesInWords,
  type Change,
  type changeFields,
  type Value,
} from './change-words';

export { changeFields } from './change-words';

interface ChangesProps {
  readonly of: ResultOf<typeof changeFields>;
  readonly stated?: readonly string[];
}

/**
 * Each field that takes effect: first what is replaced, then warnings, then what is new. Lists of rows are tables.
 * `stated` are the fields whose new values the heading above has already.
 */
export function Changes({ of, stated = [] }: ChangesProps) {
  const visit = useVisit();
  if (!of.changes) return <Notice>{visit.t('change.withheld')}</Notice>;
  const fields = [...groupBy(combineChanges(visit, of.changes), ({ field }) => field).values()];
  const isList = (rows: readonly Change[]) => rows.length > 1 || isRow(rows[0]!);
  const single = fields.flatMap((rows) => (isList(rows) ? [] : rows));
  const comparison = findComparison(visit, single);
  const rest = single.filter((one) => !comparison?.shows.includes(one));
  const oldLabel = (change: Change) => getOldLabel(change, single);
  const replaced = rest.filter((one) => oldLabel(one) === 'change.before' && isReplaced(visit, one));
  // A field whose values are all warnings is shown as a list of checks, and not among the facts.
  const warned = rest.filter((one) => listWarnings(visit, one).length === one.after.length && one.after.length > 0);
  const isShownElsewhere = (one: Change) =>
    [...replaced, ...warned].includes(one) || (stated.includes(one.field) && !isReplaced(visit, one));
  const facts = rest.filter((one) => !isShownElsewhere(one));
  return (
    <>
      {comparison && <BeforeAndAfter {...comparison} />}
      {replaced.map((one) => (
        <BeforeAndAfter {...describeSides(visit, one)} isSmall />
      ))}
      {warned.length > 0 && <Checks of={warned.flatMap((one) => listWarnings(visit, one))} />}
      {facts.length > 0 && (
        <Facts of={facts.map((fact) => [getLabel(visit, fact), oldAndNew(visit, fact, oldLabel(fact))])} />
      )}
      {fields.map((rows) => isList(rows) && <Rows rows={rows} earlier={oldLabel(rows[0]!)} />)}
    </>
  );
}

/** The same in a few lines, for a row of a table. `stated` are the fields that other columns have. */
export function ChangesInBrief({ of, stated = [] }: ChangesProps) {
  const visit = useVisit();
  if (!of.changes) return <>{visit.t('change.withheld')}</>;
  return combineChanges(visit, of.changes).map((change, _place, all) => {
    const warnings = listWarnings(visit, change);
    if (warnings.length > 0) return warnings.map(({ text }) => <div>{text}</div>);
    const earlier = getOldLabel(change, all);
    const value = oldAndNew(visit, earlier === 'change.agreed' ? withoutAgreedParts(visit, change) : change, earlier);
    if (!value || (stated.includes(change.field) && !isReplaced(visit, change))) return null;
    return (
      <div>
        {speaksForItself(visit, change)
          ? value
          : visit.t.rich('change.line', { label: getLabel(visit, change), value })}
      </div>
    );
  });
}

/** An officer's step is named by a whole sentence. What a member said on paper goes on from its label: "buys". */
function speaksForItself(visit: Visit, change: Change): boolean {
  if (change.field === 'command') return /^\p{Lu}/u.test(inWords(visit, change));
  return change.field === 'entry' || change.after[0]?.field === 'article';
}

type Sides = Pick<Change, 'field' | 'before' | 'after'>;
type Earlier = 'change.before' | 'change.agreed';

/** The lines and the freight of an invoice replace nothing. They stand beside what was agreed. */
const getOldLabel = ({ field }: Change, all: readonly Change[]): Earlier =>
  ['lines', 'freight'].includes(field) && all.some((one) => one.field === 'agreed') ? 'change.agreed' : 'change.before';

/** Of what was agreed, only the parts from which the line differs are worth reading. */
function withoutAgreedParts(visit: Visit, change: Change): Change {
  const isKept = (old: Value) =>
    change.after.some((one) => one.field === old.field && valueInWords(visit, one) === valueInWords(visit, old));
  return { ...change, before: change.before.filter((old) => !isKept(old)) };
}

const inWords = (visit: Visit, change: Sides, side: 'before' | 'after' = 'after'): string =>
  valuesInWords(visit, change.field, change[side]);

function isReplaced(visit: Visit, change: Sides): boolean {
  const before = inWords(visit, change, 'before');
  return before !== '' && before !== inWords(visit, change);
}

/** Whether its values are the parts of one row, such as the name and the amount of a budget line. */
const isRow = ({ field, after }: Change): boolean => after.filter((one) => one.field !== field).length > 1;

/** Why a proposal needs approval, a sentence for each reason. */
const listWarnings = ({ t }: Visit, { field, after }: Change) =>
  after.flatMap((one) => {
    const text = field === 'grounds' && one.type === 'CODE' && t.optional(`change.warning.${one.text}`);
    return text ? { tone: 'bad' as const, text } : [];
  });

/** Undefined if there is nothing to read on either side. */
function oldAndNew(visit: Visit, change: Sides, earlier: Earlier) {
  const after = inWords(visit, change);
  if (!isReplaced(visit, change)) return after || undefined;
  return (
    <>
      <b>{after || visit.t('change.none')}</b> {visit.t(earlier, { before: inWords(visit, change, 'before') })}
    </>
  );
}

const describeSides = (visit: Visit, change: Change) =>
  ({
    before: [getLabel(visit, change), inWords(visit, change, 'before')],
    after: [visit.t('change.proposed'), inWords(visit, change) || visit.t('change.none')],
  }) as const;

/** The figure that the decision is about: a sum beside what was agreed, or the only amount that is replaced. */
function findComparison(visit: Visit, changes: readonly Change[]) {
  const labelled = (change: Change) => [getLabel(visit, change), inWords(visit, change)] as const;
  const find = (name: string) => changes.find(({ field, before }) => field === name && before.length === 0);
  const [agreed, invoiced, difference] = ['agreed', 'invoiced', 'difference'].map(find);
  if (agreed && invoiced && difference) {
    const shows = [agreed, invoiced, difference];
    return { shows, before: labelled(agreed), after: labelled(invoiced), difference: labelled(difference) };
  }
  const replaced = changes.filter((change) => isReplaced(visit, change));
  const [only] = replaced;
  if (agreed || !only || replaced.length > 1 || only.after.length !== 1 || !only.after[0]!.money) return undefined;
  return { shows: replaced, ...describeSides(visit, only) };
}

/** A field that is a list of rows, such as the lines of an invoice. Only a very long one has pages. */
function Rows({ rows, earlier }: { readonly rows: readonly Change[]; readonly earlier: Earlier }) {
  const visit = useVisit();
  const parts = groupBy(
    rows.flatMap(({ after, before }) => [...after, ...before]),
    ({ field }) => field,
  );
  const columnOf = (part: Value, isFirst: boolean): Column<Change> => {
    const ofPart = (values: readonly Value[]) => values.filter(({ field }) => field === part.field);
    return {
      label: getLabel(visit, part),
      cell: ({ before, after }) => {
        const sides = { field: part.field, before: ofPart(before), after: ofPart(after) };
        if (after.length > 0 || earlier === 'change.agreed') return oldAndNew(visit, sides, earlier);
        return (
          <>
            <del>{inWords(visit, sides, 'before')}</del>{' '}
            {isFirst && <Badge tone="bad">{visit.t('round.change.REMOVED')}</Badge>}
          </>
        );
      },
    };
  };
  const filledParts = [...parts].filter(([, values]) => valuesInWords(visit, '', values));
  const columns = Object.fromEntries(
    filledParts.map(([field, [part]], index) => [field, columnOf(part!, index === 0)]),
  );
  return (
    <Table name={getLabel(visit, rows[0]!)} rows={rows} columns={columns} id={rows[0]!.field} pageSize={200} isBare />
  );
}
