// The table of the lines of a receipt or an invoice. Only the lines that differ from the order have to be entered.
import { Field, Row, Table, type TableColumns } from '../../../components';
import { searchRows } from '../../../components/table/state';
import { UpdateButton } from '../../../parts/lists/fields';
import { useMemberVisit } from '../../../visit';
import type { Article } from '../fields.query';

/** Up to this many lines are all shown. A longer list has to be searched. */
const mostLinesWithoutSearch = 250;

/** One search adds at most this many lines. */
const mostLinesPerSearch = 20;

interface Props<Line> {
  readonly name: string;
  /** The fields of a line are named by its index in this list, such as `lines.3.article`. */
  readonly lines: readonly Line[];
  readonly columns: TableColumns<Line>;
  /** Whether a line has to be shown and sent, even if nobody searches for it. */
  readonly isKept?: (line: Line) => boolean;
}

/**
 * Shows the lines as a table. Of a long list, only the lines that the person has searched for so far are shown. A
 * search sends the whole form back to the page, so put `KeepingTyped` around the form to keep what was typed.
 */
export function LinesTable<Line extends { readonly article: Pick<Article, 'code' | 'name'> }>({
  lines,
  isKept,
  ...table
}: Props<Line>) {
  const visit = useMemberVisit();
  const { t, form } = visit;
  if (lines.length <= mostLinesWithoutSearch) return <Table {...table} rows={lines} pageSize={Infinity} isBare />;
  const search = form?.get('find') as string | undefined;
  const searchedColumns = [{ label: '', value: ({ article }: Line) => `${article.code} ${article.name}` }];
  const matches = search ? searchRows(lines, searchedColumns, search, visit) : [];
  const addedLines = matches.slice(0, mostLinesPerSearch);
  const sentFields = new Set(form?.keys());
  const shownLines = lines.filter((line, index) => {
    const isFound = addedLines.includes(line) || line.article.code === search;
    const wasShown = sentFields.has(`lines.${index}.article`);
    return isFound || wasShown || isKept?.(line);
  });
  return (
    <>
      <div class="body form">
        <Field name="find" label={t('round.find.label')} hint={t('round.find.hint', { count: lines.length })} />
        <Row>
          <UpdateButton>{t('table.search')}</UpdateButton>
          {search && t('round.find.found', { count: matches.length, most: mostLinesPerSearch })}
        </Row>
      </div>
      <Table {...table} rows={shownLines} pageSize={Infinity} empty={false} isBare />
    </>
  );
}
