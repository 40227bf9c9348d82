// The lines of a receipt or an invoice, of which only those that differ have to be entered.
import { Field, Row, Table, type TableColumns } from '../../../components';
import { searchRows } from '../../../components/table/state';
import { UpdateButton } from '../../../parts/lists/fields';
import { useMemberVisit } from '../../../visit';
import type { Article } from '../fields.query';

const mostListed = 250;
const mostFound = 20;

interface Props<Line> {
  readonly name: string;
  /** The fields of a line are named by its place here: `lines.3.article`. */
  readonly lines: readonly Line[];
  readonly columns: TableColumns<Line>;
  /** The lines that have to be sent, even if nobody changes them. */
  readonly isKept?: (line: Line) => boolean;
}

/** Of many lines, it shows those that the person has searched for so far. Its form needs `KeepingTyped` around it. */
export function LinesTable<Line extends { readonly article: Pick<Article, 'code' | 'name'> }>({
  lines,
  isKept,
  ...table
}: Props<Line>) {
  const visit = useMemberVisit();
  const { t, form } = visit;
  if (lines.length <= mostListed) return <Table {...table} rows={lines} pageSize={Infinity} isBare />;
  const search = form?.get('find') as string | undefined;
  const words = [{ label: '', value: ({ article }: Line) => `${article.code} ${article.name}` }];
  const found = search ? searchRows(lines, words, search, visit) : [];
  const added = found.slice(0, mostFound);
  const sent = new Set(form?.keys());
  const shown = lines.filter(
    (line, at) =>
      added.includes(line) || line.article.code === search || sent.has(`lines.${at}.article`) || isKept?.(line),
  );
  return (
    <>
      <div class="body form">
        <Field name="find" label={t('round.find.label')} hint={t('round.find.hint', { count: lines.length })} />
        <Row>
          <UpdateButton>{t('table.search')}</UpdateButton>
          {search && t('round.find.found', { count: found.length, most: mostFound })}
        </Row>
      </div>
      <Table {...table} rows={shown} pageSize={Infinity} empty={false} isBare />
    </>
  );
}
