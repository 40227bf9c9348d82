import type { ComponentChildren } from 'preact';
import { useVisit } from '../../visit';
import { Facts } from '../figures';
import { classes } from '../icon';
import { RowMenu } from '../menu/menu';
import { Badge } from '../status';
import { writeValue } from './columns';
import type { Listed, ShownColumn } from './list';

export function Cell<Row>({
  column,
  isFirst,
  children,
}: {
  column: ShownColumn<Row>;
  isFirst: boolean;
  children: ComponentChildren;
}) {
  const { place, isFigure, label, isSelfExplanatory } = column;
  const holdsButtons = place === 'end';
  const isTextBesideFirstColumn = place === 'key' && !isFigure;
  // A phone shows no headings, so the style sheet writes `data-label` into the cell.
  const hidesLabel = isSelfExplanatory || holdsButtons || isTextBesideFirstColumn;
  const alignsLikeNumber = isFigure || holdsButtons;
  return isFirst ? (
    <th scope="row" class="lead">
      {children}
    </th>
  ) : (
    <td class={classes(alignsLikeNumber && 'num', place)} data-label={hidesLabel ? undefined : label}>
      {children}
    </td>
  );
}

export function Content<Row>({
  column: { cell, value, tone, href, note, currency },
  row,
}: {
  column: ShownColumn<Row>;
  row: Row;
}) {
  const { format } = useVisit();
  const content = cell ? cell(row) : writeValue(value?.(row), format, currency);
  const styledContent = tone ? <Badge tone={tone(row)}>{content}</Badge> : content;
  const link = href?.(row);
  const secondLine = note?.(row);
  return (
    <>
      {link ? <a href={link}>{styledContent}</a> : styledContent}
      {secondLine && <small>{secondLine}</small>}
    </>
  );
}

/** The last cell of a row, with its menu. The first value of the row names it, and its forms repeat the others. */
export function MenuCell<Row>({ menu, list, row }: Pick<Listed<Row>, 'menu' | 'list'> & { readonly row: Row }) {
  const { format } = useVisit();
  const cells = list.columns.map(({ label, value }) => [label, writeValue(value?.(row), format)] as const);
  const [[, name] = [], ...facts] = cells.filter(([, text]) => text);
  return (
    <td class="has-menu">
      <RowMenu about={name ?? list.name} facts={facts.length > 0 && <Facts of={facts} />}>
        {menu && menu(row)}
      </RowMenu>
    </td>
  );
}
