// Shows a joint action as it was at a past moment, with the summary that its own page has. To show what one event
// changed, it compares the summaries before and after that event.
import type { ComponentChildren } from 'preact';
import { uniq } from 'es-toolkit';
import { kindOfId } from '@jointly/kernel';
import { Card, Facts, present, Table } from '../../components';
import { getReader, writeValue } from '../../components/table/columns';
import type { Summary, SummaryList } from '../../parts/joint-actions/summary';
import { savingFigures } from '../../parts/results/action-savings';
import { useVisit, type Visit } from '../../visit';
import type { AuditVisit } from './frame';

interface Change {
  readonly label: string;
  readonly before: string;
  readonly after: string;
}

export interface PastAction {
  readonly summary: Summary;
  readonly changes: readonly Change[];
}

interface Moment {
  readonly asOf: string;
  /** The sequence number of the last event that counts. */
  readonly upTo: number;
  readonly lastEntry: { readonly sequence: number; readonly recordedAt: string } | null;
  readonly state: readonly unknown[];
}

/**
 * Loads the summary of a joint action at a past moment, and what the last event before that moment changed in it.
 * Returns undefined if the id is not that of a joint action, or if the joint action did not exist yet.
 */
export async function loadPastAction(
  visit: AuditVisit,
  actionId: string,
  { asOf, upTo, lastEntry, state }: Moment,
): Promise<PastAction | undefined> {
  const kind = actionId.startsWith('mark_') ? 'qualityMark' : kindOfId(actionId);
  const loadSummary = kind && visit.summaries[kind];
  const existedThen = state.length > 0;
  if (!loadSummary || !existedThen) return undefined;
  const loadSummaryAfter = (sequence: number, moment: string) => {
    // This `query` answers as if the log ended with the given event, so the usual loader returns the past summary.
    const query = visit.queryAt({ actionId, upTo: sequence, asOf: moment });
    return loadSummary({ ...visit, query }, actionId, moment);
  };
  const summary = await loadSummaryAfter(upTo, asOf);
  if (!summary) return undefined;
  if (!lastEntry) return { summary, changes: [] };
  // Time and later payments change figures too. So both summaries are loaded for the moment of the event.
  const { sequence, recordedAt } = lastEntry;
  const isSameMoment = sequence === upTo && recordedAt === asOf;
  const after = isSameMoment ? summary : await loadSummaryAfter(sequence, recordedAt);
  const before = await loadSummaryAfter(sequence - 1, recordedAt);
  return { summary, changes: listChanges(visit, before, after) };
}

/** A figure of a summary, or a cell in one of its lists. */
interface ShownValue {
  /** Identifies the same value in the summary of another moment. */
  readonly key: string;
  readonly label: string;
  readonly text: string;
}

/** Lists the columns that are switched on, each with a function that reads its value from a row. */
const listColumns = ({ columns }: SummaryList) =>
  Object.entries(columns).flatMap(([name, column]) =>
    column ? [{ name, label: column.label, read: getReader(column) }] : [],
  );

/** Lists a list's cells. The first column only names the rows. A row is identified by its id, or else its position. */
function listCells({ format }: Visit, list: SummaryList): ShownValue[] {
  const [nameColumn, ...valueColumns] = listColumns(list);
  return list.rows.flatMap((row, index) => {
    const { id = index } = row as { readonly id?: string };
    const rowName = writeValue(nameColumn?.read?.(row), format);
    return valueColumns.map(({ name, label, read }) => ({
      key: `${list.title} ${id} ${name}`,
      label: `${list.title}, ${rowName}: ${label}`,
      text: writeValue(read?.(row), format),
    }));
  });
}

const listFigures = ({ t, format }: Visit, { stage, figures }: Summary): (readonly [label: string, text: string])[] => [
  [t('common.status'), stage],
  ...present(figures).map(([label, value]) => [label, writeValue(value, format)] as const),
];

function indexShownValues(visit: Visit, summary: Summary | undefined): Map<string, ShownValue> {
  if (!summary) return new Map();
  const figures = listFigures(visit, summary).map(([label, text]) => ({ key: label, label, text }));
  const cells = summary.lists.flatMap((list) => listCells(visit, list));
  return new Map([...figures, ...cells].map((value) => [value.key, value]));
}

function listChanges(visit: Visit, earlier: Summary | undefined, later: Summary | undefined): Change[] {
  const before = indexShownValues(visit, earlier);
  const after = indexShownValues(visit, later);
  return uniq([...after.keys(), ...before.keys()])
    .map((key) => ({
      label: (after.get(key) ?? before.get(key))?.label ?? '',
      before: before.get(key)?.text || '–',
      after: after.get(key)?.text || '–',
    }))
    .filter((change) => change.before !== change.after);
}

export function ActionChanges({ of: changes }: { readonly of: readonly Change[] }) {
  const { t } = useVisit();
  return (
    <Table
      id="changes"
      name={t('audit.replay.changes')}
      rows={changes}
      pageSize={20}
      isBare
      columns={{
        field: { label: t('audit.replay.changes'), value: 'label' },
        before: { label: t('audit.replay.before'), value: 'before', place: 'brief' },
        after: { label: t('audit.replay.after'), value: 'after', place: 'brief' },
      }}
    />
  );
}

/** Shows one list of a summary as a table. Columns that are still empty are left out. */
function List({ list, id }: { readonly list: SummaryList; readonly id: string }) {
  const { format } = useVisit();
  const { title, rows } = list;
  const filledColumns = listColumns(list).filter(({ read }) => rows.some((row) => writeValue(read?.(row), format)));
  const columns = Object.fromEntries(filledColumns.map(({ name }) => [name, list.columns[name]]));
  return <Table id={id} title={title} rows={rows} columns={columns} empty={false} hasSearch={rows.length > 10} />;
}

interface SummaryProps {
  readonly title: string;
  readonly of: Summary;
  /** What stands between the figures and the lists. */
  readonly children: ComponentChildren;
}

export function ActionSummary({ title, of: summary, children }: SummaryProps) {
  const visit = useVisit();
  const savings = summary.saving ? savingFigures(visit, summary.saving) : [];
  return (
    <>
      <Card title={title}>
        <Facts of={[...listFigures(visit, summary), ...savings.map(({ label, value }) => [label, value] as const)]} />
      </Card>
      {children}
      {summary.lists.map((list, index) => list.rows.length > 0 && <List list={list} id={`list${index}`} />)}
    </>
  );
}
