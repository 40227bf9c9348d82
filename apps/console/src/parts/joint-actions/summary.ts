// The figures and lists of a joint action, in the words of its own page. A replay shows them and compares two moments.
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
  /** The first one names the row. */
  readonly columns: TableColumns<Row>;
}

export interface Summary {
  readonly stage: string;
  readonly figures: Some<SummaryFigure>;
  readonly lists: readonly SummaryList[];
  readonly saving?: { readonly label: string; readonly of: ActionSaving };
}

/**
 * The visit's `query` answers as of the moment `asOf`, but only about the joint action, its funding and its results.
 * Returns undefined if the joint action did not exist yet.
 */
export type LoadSummary = (visit: MemberVisit, id: string, asOf: string) => Promise<Summary | undefined>;

/** By the beginning of the joint actions' ids. */
export type SummaryLoaders = Readonly<Record<string, LoadSummary>>;

/** Checks that the columns fit the rows, and lets lists of different rows stand together. */
export const defineSummaryList = <Row>(
  title: string,
  rows: readonly Row[] | null | undefined,
  columns: TableColumns<NoInfer<Row>>,
): SummaryList => ({ title, rows: rows ?? [], columns }) as unknown as SummaryList;

export const stageName = ({ t }: MemberVisit, { stages, current }: StageProgress): string =>
  stages[current] ?? t(current < 0 ? 'audit.replay.endedEarly' : 'audit.replay.ended');
