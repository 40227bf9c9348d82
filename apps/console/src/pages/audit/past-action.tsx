// A joint action as it was, in the figures and words of its own page, and what one event changed in them.
import type { ComponentChildren } from 'preact';
import { uniq } from 'es-toolkit';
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
  readonly upTo: number;
  readonly lastEntry: { readonly sequence: number; readonly recordedAt: string } | null;
  readonly state: readonly unknown[];
}

export async function loadPastAction(
  visit: AuditVisit,
  actionId: string,
  { asOf, upTo, lastEntry, state }: Moment,
): Promise<PastAction | undefined> {
  const loadSummary = visit.summaries[actionId.slice(0, actionId.indexOf('_'))];
  if (!loadSummary || state.length === 0) return undefined;
  const summaryAfter = (sequence: number, at: string) =>
    loadSummary({ ...visit, query: visit.queryAt({ actionId, upTo: sequence, asOf: at }) }, actionId, at);
  const summary = await summaryAfter(upTo, asOf);
  if (!summary || !lastEntry) return summary && { summary, changes: [] };
  // Time and later payments change figures too, so the event is compared at its own moment.
  const { sequence, recordedAt } = lastEntry;
  const after = sequence === upTo && recordedAt === asOf ? summary : await summaryAfter(sequence, recordedAt);
  return { summary, changes: compare(visit, await summaryAfter(sequence - 1, recordedAt), after) };
}

type Shown = [key: string, shown: { readonly label: string; readonly text: string }];

const readersOf = ({ columns }: SummaryList) =>
  Object.entries(columns).flatMap(([name, column]) =>
    column ? [{ name, label: column.label, read: getReader(column) }] : [],
  );

/** A row is told from the others by its id, or else by its place. */
function listCells({ format }: Visit, list: SummaryList): Shown[] {
  const [naming, ...others] = readersOf(list);
  return list.rows.flatMap((row, place) => {
    const { id = place } = row as { readonly id?: string };
    const rowName = writeValue(naming?.read?.(row), format);
    return others.map(({ name, label, read }): Shown => [
      `${list.title} ${id} ${name}`,
      { label: `${list.title}, ${rowName}: ${label}`, text: writeValue(read?.(row), format) },
    ]);
  });
}

function listShown(visit: Visit, summary: Summary | undefined): Map<string, Shown[1]> {
  if (!summary) return new Map();
  const figures = listFigures(visit, summary).map(([label, text]): Shown => [label, { label, text }]);
  return new Map([...figures, ...summary.lists.flatMap((list) => listCells(visit, list))]);
}

const listFigures = ({ t, format }: Visit, { stage, figures }: Summary): (readonly [string, string])[] => [
  [t('common.status'), stage],
  ...present(figures).map(([label, value]) => [label, writeValue(value, format)] as const),
];

function compare(visit: Visit, earlier: Summary | undefined, later: Summary | undefined): Change[] {
  const before = listShown(visit, earlier);
  const after = listShown(visit, later);
  return uniq([...after.keys(), ...before.keys()])
    .map((key) => ({
      label: (after.get(key) ?? before.get(key))?.label ?? '',
      before: before.get(key)?.text || '–',
      after: after.get(key)?.text || '–',
    }))
    .filter((change) => change.before !== change.after);
}

export function ActionChanges({ of }: { readonly of: readonly Change[] }) {
  const { t } = useVisit();
  return (
    <Table
      id="changes"
      name={t('audit.replay.changes')}
      rows={of}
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

/** Columns that are still empty are left out. */
function List({ list, id }: { readonly list: SummaryList; readonly id: string }) {
  const { format } = useVisit();
  const { title, rows } = list;
  const filled = readersOf(list).filter(({ read }) => rows.some((row) => writeValue(read?.(row), format)));
  const columns = Object.fromEntries(filled.map(({ name }) => [name, list.columns[name]]));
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
      {summary.lists.map((list, place) => list.rows.length > 0 && <List list={list} id={`list${place}`} />)}
    </>
  );
}
