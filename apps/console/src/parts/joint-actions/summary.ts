// A summary has the main figures and lists of a joint action, labelled as on the joint action's own page. The auditor's
// replay shows the summary as it was at a past moment, and compares the summaries of two moments.
import type { ActionKind } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import type { Some } from '../../components';
import type { TableColumns, Value } from '../../components/table/columns';
import type { MemberVisit } from '../../visit';
import type { ActionSaving } from '../results/action-savings';
import type { StageProgress } from './progress';

export const moneyFields = graphql(`
  fragment MoneyFields on Money {
    amount
    currency
  }
`);

export const quantityFields = graphql(`
  fragment QuantityFields on Quantity {
    value
    unit
  }
`);

export type SummaryFigure = readonly [label: string, value: Value];

export interface SummaryList<Row = never> {
  readonly title: string;
  readonly rows: readonly Row[];
  /** The first column names the row. */
  readonly columns: TableColumns<Row>;
}

export interface Summary {
  readonly stage: string;
  readonly figures: Some<SummaryFigure>;
  readonly lists: readonly SummaryList[];
  readonly saving?: { readonly label: string; readonly of: ActionSaving; readonly isTotal?: boolean };
}

/**
 * Loads a joint action's summary at the moment `asOf`, or undefined if the joint action did not exist yet. The visit's
 * `query` answers as of that moment, but only about the joint action, its funding and its results.
 */
export type LoadSummary = (visit: MemberVisit, id: string, asOf: string) => Promise<Summary | undefined>;

/** The loader for each kind of joint action, and for quality marks. */
export type SummaryLoaders = Readonly<Record<ActionKind | 'qualityMark', LoadSummary>>;

/** Builds a list whose columns are type-checked against its rows. The cast lets one array hold lists of any rows. */
export const defineSummaryList = <Row>(
  title: string,
  rows: readonly Row[] | null | undefined,
  columns: TableColumns<NoInfer<Row>>,
): SummaryList => ({ title, rows: rows ?? [], columns }) as unknown as SummaryList;

export const stageName = ({ t }: MemberVisit, { stages, current }: StageProgress): string =>
  stages[current] ?? t(current < 0 ? 'audit.replay.endedEarly' : 'audit.replay.ended');
