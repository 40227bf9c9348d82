// What a proposal changes. Every page on which somebody decides shows this list whole.
import { compact } from 'es-toolkit';
import type { ResultOf } from 'gql.tada';
import { Badge, BeforeAndAfter, Checks, Facts, Notice, Table, type Column } from '../../components';
import { useVisit, type Visit } from '../../visit';
import {
  combineChanges,
  getLabel,
  groupByField,
  valueInWords,
  valuesInWords,
  type Change,
  type changeFields,
  type FieldGroup,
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
export function Changes({ of: proposal, stated = [] }: ChangesProps) {
  const visit = useVisit();
  if (!proposal.changes) return <Notice>{visit.t('change.withheld')}</Notice>;
  const groups = groupByField(combineChanges(visit, proposal.changes));
  const singleValues = groups.filter((group) => !isList(group)).flat();
  const comparison = findComparison(visit, singleValues);
  const uncompared = singleValues.filter((change) => !comparison?.shows.includes(change));
  const chooseOldLabel = (change: Change) => getOldLabel(change, singleValues);
  const replaced = uncompared.filter(
    (change) => chooseOldLabel(change) === 'change.before' && isReplaced(visit, change),
  );
  const warned = uncompared.filter((change) => hasOnlyWarnings(visit, change));
  const isInHeading = (change: Change) => stated.includes(change.field) && !isReplaced(visit, change);
  const facts = uncompared.filter(
    (change) => !replaced.includes(change) && !warned.includes(change) && !isInHeading(change),
  );
  return (
    <>
      {comparison && <BeforeAndAfter {...comparison} />}
      {replaced.map((change) => (
        <BeforeAndAfter {...describeSides(visit, change)} isSmall />
      ))}
      {warned.length > 0 && <Checks of={warned.flatMap((change) => listWarnings(visit, change))} />}
      {facts.length > 0 && (
        <Facts of={facts.map((fact) => [getLabel(visit, fact), showOldAndNew(visit, fact, chooseOldLabel(fact))])} />
      )}
      {groups.filter(isList).map((rows) => (
        <Rows rows={rows} oldLabel={chooseOldLabel(rows[0])} />
      ))}
    </>
  );
}

/** Shows the changes in a few lines, for a row of a table. `stated` are the fields that other columns have. */
export function ChangesInBrief({ of: proposal, stated = [] }: ChangesProps) {
  const visit = useVisit();
  if (!proposal.changes) return <>{visit.t('change.withheld')}</>;
  const changes = combineChanges(visit, proposal.changes);
  return changes.map((change) => {
    const warnings = listWarnings(visit, change);
    if (warnings.length > 0) return warnings.map(({ text }) => <div>{text}</div>);
    const oldLabel = getOldLabel(change, changes);
    const value = showOldAndNew(
      visit,
      oldLabel === 'change.agreed' ? withoutAgreedParts(visit, change) : change,
      oldLabel,
    );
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

/**
 * Whether a change needs no label. An officer's command is a whole sentence, which begins with a capital letter.
 * A member's command from a paper, such as "buys", continues its label.
 */
function speaksForItself(visit: Visit, change: Change): boolean {
  if (change.field === 'command') return /^\p{Lu}/u.test(inWords(visit, change));
  return change.field === 'entry' || change.after[0]?.field === 'article';
}

type Sides = Pick<Change, 'field' | 'before' | 'after'>;
/** The key of the text that introduces an old value. */
type OldLabel = 'change.before' | 'change.agreed';

/** The lines and the freight of an invoice replace nothing. They stand beside what was agreed. */
function getOldLabel({ field }: Change, changes: readonly Change[]): OldLabel {
  const isBesideAgreed = ['lines', 'freight'].includes(field) && changes.some((change) => change.field === 'agreed');
  return isBesideAgreed ? 'change.agreed' : 'change.before';
}

/** Of what was agreed, only the parts from which the line differs are worth reading. */
function withoutAgreedParts(visit: Visit, change: Change): Change {
  const isKept = (old: Value) =>
    change.after.some((value) => value.field === old.field && valueInWords(visit, value) === valueInWords(visit, old));
  return { ...change, before: change.before.filter((old) => !isKept(old)) };
}

const inWords = (visit: Visit, change: Sides, side: 'before' | 'after' = 'after'): string =>
  valuesInWords(visit, change.field, change[side]);

function isReplaced(visit: Visit, change: Sides): boolean {
  const before = inWords(visit, change, 'before');
  return before !== '' && before !== inWords(visit, change);
}

/** Whether its values are the parts of one row, such as the name and the amount of a budget line. */
const isRow = ({ field, after }: Change): boolean => after.filter((value) => value.field !== field).length > 1;

const isList = (group: FieldGroup<Change>): boolean => group.length > 1 || isRow(group[0]);

/** Lists why a proposal needs approval, with a sentence for each reason. */
function listWarnings({ t }: Visit, { field, after }: Change) {
  if (field !== 'grounds') return [];
  const texts = after.filter(({ type }) => type === 'CODE').map(({ text }) => t.optional(`change.warning.${text}`));
  return compact(texts).map((text) => ({ tone: 'bad' as const, text }));
}

/** A field whose values are all warnings is shown as a list of checks, and not among the facts. */
const hasOnlyWarnings = (visit: Visit, change: Change): boolean =>
  change.after.length > 0 && listWarnings(visit, change).length === change.after.length;

/** Returns undefined if there is nothing to read on either side. */
function showOldAndNew(visit: Visit, change: Sides, oldLabel: OldLabel) {
  const after = inWords(visit, change);
  if (!isReplaced(visit, change)) return after || undefined;
  return (
    <>
      <b>{after || visit.t('change.none')}</b> {visit.t(oldLabel, { before: inWords(visit, change, 'before') })}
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
  const findNew = (name: string) => changes.find(({ field, before }) => field === name && before.length === 0);
  const agreed = findNew('agreed');
  const invoiced = findNew('invoiced');
  const difference = findNew('difference');
  if (agreed && invoiced && difference) {
    const shows = [agreed, invoiced, difference];
    return { shows, before: labelled(agreed), after: labelled(invoiced), difference: labelled(difference) };
  }
  const replaced = changes.filter((change) => isReplaced(visit, change));
  const [replacement] = replaced;
  if (agreed || !replacement || replaced.length > 1) return undefined;
  const isSingleAmount = replacement.after.length === 1 && replacement.after.every(({ money }) => money);
  return isSingleAmount ? { shows: replaced, ...describeSides(visit, replacement) } : undefined;
}

/** A field that is a list of rows, such as the lines of an invoice. Only a very long one has pages. */
function Rows({ rows, oldLabel }: { readonly rows: FieldGroup<Change>; readonly oldLabel: OldLabel }) {
  const visit = useVisit();
  const buildColumn = (part: Value, { isFirst }: { readonly isFirst: boolean }): Column<Change> => {
    const ofPart = (values: readonly Value[]) => values.filter(({ field }) => field === part.field);
    return {
      label: getLabel(visit, part),
      cell: ({ before, after }) => {
        const sides = { field: part.field, before: ofPart(before), after: ofPart(after) };
        if (after.length > 0 || oldLabel === 'change.agreed') return showOldAndNew(visit, sides, oldLabel);
        return (
          <>
            <del>{inWords(visit, sides, 'before')}</del>{' '}
            {isFirst && <Badge tone="bad">{visit.t('round.change.REMOVED')}</Badge>}
          </>
        );
      },
    };
  };
  const cells = rows.flatMap(({ after, before }) => [...after, ...before]);
  // The cells of one name form a column, unless all of them are empty.
  const filledColumns = groupByField(cells).filter((values) => valuesInWords(visit, '', values));
  const columns = Object.fromEntries(
    filledColumns.map(([part], index) => [part.field, buildColumn(part, { isFirst: index === 0 })]),
  );
  const [firstRow] = rows;
  return (
    <Table name={getLabel(visit, firstRow)} rows={rows} columns={columns} id={firstRow.field} pageSize={200} isBare />
  );
}
