// Shows what a proposal changes. Every page on which somebody decides shows all changes.
// A change has a field's values `before` and `after`. A list, such as the lines of an invoice, has one change for each
// row, whose values are the row's cells.
import { compact, partition } from 'es-toolkit';
import type { ResultOf } from 'gql.tada';
import { Badge, BeforeAndAfter, Checks, Facts, Notice, Table, type Column } from '../../components';
import { useVisit, type Visit } from '../../visit';
import {
  combineChanges,
  getLabel,
  groupByField,
  valueInWords,
  valuesInWords,
  withCallOffNamed,
  type Change,
  type changeFields,
  type FieldGroup,
  type Value,
} from './change-words';

export { changeFields } from './change-words';
import { withSalePrices } from './sale-prices';

interface ChangesProps {
  readonly of: ResultOf<typeof changeFields>;
  readonly stated?: readonly string[];
}

/**
 * Shows all changes: first the replaced values, then warnings, then new values, and then a table for each list.
 * `stated` names the fields whose new values already appear in the heading above.
 */
export function Changes({ of: proposal, stated = [] }: ChangesProps) {
  const visit = useVisit();
  if (!proposal.changes) return <Notice>{visit.t('change.withheld')}</Notice>;
  const groups = groupByField(combineChanges(visit, withSalePrices(proposal.changes)));
  const singleValues = groups.filter((group) => !isList(group)).flat();
  const comparison = findComparison(visit, singleValues);
  const otherChanges = singleValues.filter((change) => !comparison?.shows.includes(change));

  const chooseOldLabel = (change: Change) => getOldLabel(change, singleValues);
  const isComparedWithAgreed = (change: Change) => chooseOldLabel(change) === 'change.agreed';
  const replacements = otherChanges.filter((change) => !isComparedWithAgreed(change) && isReplaced(visit, change));
  const warningChanges = otherChanges.filter((change) => hasOnlyWarnings(visit, change));
  const isInHeading = (change: Change) => stated.includes(change.field) && !isReplaced(visit, change);
  const facts = otherChanges.filter(
    (change) => !replacements.includes(change) && !warningChanges.includes(change) && !isInHeading(change),
  );
  const labelFact = (fact: Change) => (nameCommand(visit, [fact]) ? visit.t('tasks.request') : getLabel(visit, fact));
  return (
    <>
      {comparison && <BeforeAndAfter {...comparison} />}
      {replacements.map((change) => (
        <BeforeAndAfter {...describeSides(visit, change)} isSmall />
      ))}
      {warningChanges.length > 0 && <Checks of={warningChanges.flatMap((change) => listWarnings(visit, change))} />}
      {facts.length > 0 && (
        <Facts of={facts.map((fact) => [labelFact(fact), showOldAndNew(visit, fact, chooseOldLabel(fact))])} />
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
  const changes = combineChanges(visit, withSalePrices(proposal.changes));
  return changes.map((change) => {
    const warnings = listWarnings(visit, change);
    if (warnings.length > 0) return warnings.map(({ text }) => <div>{text}</div>);
    const oldLabel = getOldLabel(change, changes);
    const shownChange = oldLabel === 'change.agreed' ? withoutAgreedParts(visit, change) : change;
    const value = showOldAndNew(visit, shownChange, oldLabel);
    if (!value) return null;
    const isInOtherColumn = stated.includes(change.field) && !isReplaced(visit, change);
    if (isInOtherColumn) return null;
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
  const capitalAtStart = /^\p{Lu}/u;
  if (change.field === 'command') return capitalAtStart.test(inWords(visit, change));
  return change.field === 'entry' || change.after[0]?.field === 'article';
}

/** The sentence that says what an officer's request does, if the changes have one. */
export function nameCommand(visit: Visit, changes: readonly Change[] | null): string | undefined {
  const command = withCallOffNamed(visit, changes ?? []).find(
    (change) => change.field === 'command' && speaksForItself(visit, change),
  );
  return command && inWords(visit, command);
}

type Sides = Pick<Change, 'field' | 'before' | 'after'>;
/** The key of the text that introduces an old value. */
type OldLabel = 'change.before' | 'change.agreed';

/** Chooses the label of a `before` value. For an invoice's lines and freight, that value is what was agreed. */
function getOldLabel({ field }: Change, changes: readonly Change[]): OldLabel {
  const isBesideAgreed = ['lines', 'freight'].includes(field) && changes.some((change) => change.field === 'agreed');
  return isBesideAgreed ? 'change.agreed' : 'change.before';
}

/** Removes the agreed values that an invoice's line matches, so that only the differences are shown. */
function withoutAgreedParts(visit: Visit, change: Change): Change {
  const isKept = (old: Value) =>
    change.after.some((value) => value.field === old.field && valueInWords(visit, value) === valueInWords(visit, old));
  return { ...change, before: change.before.filter((old) => !isKept(old)) };
}

/** Writes a change's new value, or the value on the given side. The text is empty if that side has no value. */
const inWords = (visit: Visit, change: Sides, side: 'before' | 'after' = 'after'): string =>
  valuesInWords(visit, change.field, change[side]);

/** Whether the change has an old value that reads differently from the new one. */
function isReplaced(visit: Visit, change: Sides): boolean {
  const before = inWords(visit, change, 'before');
  return before !== '' && before !== inWords(visit, change);
}

/** Whether a change's values are the cells of one row, such as the name and the amount of a budget line. */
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

/** Says what it means that a value is removed. A role without clusters, for example, holds in all of them. */
const nameEmptyValue = ({ t }: Visit, { field }: Sides): string =>
  t.optional(`change.empty.${field}`) ?? t('change.none');

/** Shows the new value, followed by the old value if that differs. Returns undefined if both are empty. */
function showOldAndNew(visit: Visit, change: Sides, oldLabel: OldLabel) {
  const after = inWords(visit, change);
  if (!isReplaced(visit, change)) return after || undefined;
  return (
    <>
      <b>{after || nameEmptyValue(visit, change)}</b> {visit.t(oldLabel, { before: inWords(visit, change, 'before') })}
    </>
  );
}

const describeSides = (visit: Visit, change: Change) =>
  ({
    before: [getLabel(visit, change), inWords(visit, change, 'before')],
    after: [visit.t('change.proposed'), inWords(visit, change) || nameEmptyValue(visit, change)],
  }) as const;

/**
 * Finds the two figures to highlight side by side, if there are any. For an invoice, these are the agreed and the
 * invoiced sum. Otherwise they are the old and the new amount, if one amount is all that the proposal replaces.
 * `shows` lists the changes that the comparison covers.
 */
function findComparison(visit: Visit, changes: readonly Change[]) {
  const toLabelAndValue = (change: Change) => [getLabel(visit, change), inWords(visit, change)] as const;
  const findNew = (name: string) => changes.find(({ field, before }) => field === name && before.length === 0);
  const agreed = findNew('agreed');
  const invoiced = findNew('invoiced');
  const difference = findNew('difference');
  if (agreed && invoiced && difference) {
    const shows = [agreed, invoiced, difference];
    return {
      shows,
      before: toLabelAndValue(agreed),
      after: toLabelAndValue(invoiced),
      difference: toLabelAndValue(difference),
    };
  }
  const replacements = changes.filter((change) => isReplaced(visit, change));
  const [replacement] = replacements;
  if (agreed || !replacement || replacements.length > 1) return undefined;
  const isSingleAmount = replacement.after.length === 1 && replacement.after.every(({ money }) => money);
  return isSingleAmount ? { shows: replacements, ...describeSides(visit, replacement) } : undefined;
}

/** A field that is a list of rows, such as the lines of an invoice. Only a very long one has pages. */
function Rows({ rows, oldLabel }: { readonly rows: FieldGroup<Change>; readonly oldLabel: OldLabel }) {
  const visit = useVisit();
  const buildColumn = (firstCell: Value, { isFirst }: { readonly isFirst: boolean }): Column<Change> => {
    const valuesInColumn = (values: readonly Value[]) => values.filter(({ field }) => field === firstCell.field);
    return {
      label: visit.t.optional(`change.column.${rows[0].field}.${firstCell.field}`) ?? getLabel(visit, firstCell),
      cell: ({ before, after }) => {
        const sides = { field: firstCell.field, before: valuesInColumn(before), after: valuesInColumn(after) };
        const isRemovedRow = after.length === 0 && oldLabel !== 'change.agreed';
        if (!isRemovedRow) return showOldAndNew(visit, sides, oldLabel);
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
  const noListField = '';
  const hasText = (values: readonly Value[]) => valuesInWords(visit, noListField, values) !== '';
  const filledColumns = groupByField(cells).filter(hasText);
  // On a phone, the first column is the row's heading and has no label. So a name goes before an amount.
  const beginsWithAmount = Boolean(filledColumns[0]?.[0].money);
  const orderedColumns = partition(
    filledColumns,
    ([{ field }]) => beginsWithAmount && ['name', 'line'].includes(field),
  ).flat();
  const columns = Object.fromEntries(
    orderedColumns.map(([firstCell], index) => [firstCell.field, buildColumn(firstCell, { isFirst: index === 0 })]),
  );
  const [firstRow] = rows;
  return (
    <Table name={getLabel(visit, firstRow)} rows={rows} columns={columns} id={firstRow.field} pageSize={200} isBare />
  );
}
