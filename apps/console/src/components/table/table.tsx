import { orThrow } from '@jointly/kernel';
import { useVisit, type MemberVisit } from '../../visit';
import { Checkbox } from '../choices';
import { MutationForm } from '../form';
import { classes, Icon } from '../icon';
import { Card, FinishedStage } from '../layout';
import { EmptyState } from '../status';
import { Cell, Content, MenuCell } from './cells';
import { sumValues, writeValue } from './columns';
import { Pages, Toolbar } from './controls';
import { buildList, type List, type Listed, type ShownColumn, type TableProps } from './list';
import { prepareSheet } from './sheet';
import { sendIfAsked } from '../download';

/** Rows that people can search, filter, order, tick and download. All of that is in the address, and needs no script. */
export function Table<Row>(props: TableProps<Row>) {
  const visit = useVisit();
  const { id, title, note, action, empty, isBare, download, outcome } = props;
  const list = buildList(props, visit);
  // If the address asks for a download, the file is sent in place of the page, and nothing needs to be rendered.
  const buildSheet = download && prepareSheet(download, props, list, visit as MemberVisit);
  const sendsFile = buildSheet && sendIfAsked(visit, buildSheet, list.state.nameOf('download'));
  if (sendsFile) return null;
  if (list.isEmpty && empty === false) return null;
  const content = list.isEmpty ? (
    (empty ?? <EmptyState title={visit.t('table.empty')} />)
  ) : (
    <RowsWithControls {...props} list={list} />
  );
  if (isBare) return content;
  // `outcome` says in a few words how a stage ended. The table is then folded into that line.
  return outcome ? (
    <FinishedStage {...{ id, title, outcome }} isOpen={list.state.isInUse} isFlush>
      {(note || action) && (
        <header>
          <small>{note}</small>
          {action}
        </header>
      )}
      {content}
    </FinishedStage>
  ) : (
    <Card {...{ id, title, note, action }} isFlush>
      {content}
    </Card>
  );
}

function RowsWithControls<Row>(props: Listed<Row>) {
  const { t } = useVisit();
  return (
    <>
      <Toolbar {...props} />
      {props.list.shown.length > 0 ? <InForm {...props} /> : <EmptyState icon="search" title={t('table.noMatch')} />}
      <Pages {...props} />
    </>
  );
}

/** Shows the rows, inside a form if the table has tick boxes, fields or buttons. */
function InForm<Row>(props: Listed<Row>) {
  const { t } = useVisit();
  const { form, select, buttons } = props;
  if (!form && !select && !buttons) return <Rows {...props} />;
  const content = (
    <>
      <Rows {...props} />
      {/* The style sheet writes the number of ticks before `some`. */}
      <div class="bulk">
        {select && <b class="some">{t('table.selected')}</b>}
        {buttons}
      </div>
    </>
  );
  const formProps = select ? { class: 'select' } : {};
  return form ? (
    <MutationForm {...form} {...formProps}>
      {content}
    </MutationForm>
  ) : (
    <form method="post" {...formProps}>
      {content}
    </form>
  );
}

function Rows<Row>({ select, rowId, menu, list }: Listed<Row>) {
  const { t, format } = useVisit();
  const { name, columns, shown, matching } = list;
  const calculateTotal = ({ total, value }: ShownColumn<Row>) => {
    if (total !== true) return total;
    // One page from the API is not enough to add up the whole list.
    return list.connection ? undefined : sumValues(matching.map((row) => value?.(row)));
  };
  const writeTotal = (column: ShownColumn<Row>) => writeValue(calculateTotal(column), format, column.currency);
  const hasTotals = columns.some(({ total }) => total !== undefined);
  const nameRow = (row: Row) => {
    const firstColumn = orThrow(columns[0], 'the first column of a table');
    return writeValue(firstColumn.value?.(row), format);
  };
  return (
    <table class="table" aria-label={name}>
      <thead class={select && !select.isTicked ? 'selects-all' : undefined}>
        <tr>
          {/* A table that ticks rows by itself has no "Select all". */}
          {select && (select.isTicked ? <td /> : <SelectAll list={list} select={select} />)}
          {columns.map((column) => (
            <Heading column={column} list={list} />
          ))}
          {menu && <td class="has-menu" />}
        </tr>
      </thead>
      <tbody>
        {shown.map((row) => (
          <tr id={rowId?.(row)}>
            {select && (
              <td class="pick">
                <Checkbox
                  name={select.name}
                  value={select.value(row)}
                  checked={
                    typeof select.isTicked === 'function'
                      ? select.isTicked(row)
                      : select.isTicked || list.state.isAllSelected
                  }
                >
                  <span class="hide">{t('table.select', { name: nameRow(row) })}</span>
                </Checkbox>
              </td>
            )}
            {columns.map((column, index) => (
              <Cell column={column} isFirst={index === 0}>
                <Content column={column} row={row} />
              </Cell>
            ))}
            {menu && <MenuCell {...{ menu, list, row }} />}
          </tr>
        ))}
      </tbody>
      {hasTotals && (
        <tfoot>
          <tr>
            {select && <td class="pick" />}
            {columns.map((column, index) => (
              <Cell column={column} isFirst={index === 0}>
                {writeTotal(column) || (index === 0 && t('table.total'))}
              </Cell>
            ))}
            {menu && <td class="has-menu" />}
          </tr>
        </tfoot>
      )}
    </table>
  );
}

/**
 * "Select all" leads to all matching rows on one page, each with its own tick. While all rows are ticked, the style
 * sheet shows "Select none" in its place.
 */
function SelectAll<Row>({ list: { state, shown, matching }, select }: Pick<Listed<Row>, 'list' | 'select'>) {
  const { t } = useVisit();
  const hasOtherPages = shown.length < matching.length;
  const renderLink = (ticks: 'all' | 'none', label: string) => (
    <a
      class={`select-${ticks}`}
      href={state.link({ select: ticks })}
      aria-label={label}
      title={label}
      data-ticks={hasOtherPages ? undefined : ticks}
    >
      <span class="narrow-only">{label}</span>
    </a>
  );
  return (
    <th scope="col" class={state.isAllSelected ? 'pick all-ticked' : 'pick'}>
      {renderLink('all', select?.allLabel || t('table.selectAll'))}
      {renderLink('none', t('table.selectNone'))}
    </th>
  );
}

function findOrder(sort: string, columnName: string): 'ascending' | 'descending' | undefined {
  if (sort === columnName) return 'ascending';
  return sort === `-${columnName}` ? 'descending' : undefined;
}

function Heading<Row>({ column, list: { sort, state } }: { column: ShownColumn<Row>; list: List<Row> }) {
  const { name, heading, isFigure, isSortable, place } = column;
  const order = findOrder(sort, name);
  // The first click shows the largest figures first, and names from the start of the alphabet.
  const isNextDescending = order ? order === 'ascending' : isFigure;
  const nextSort = isNextDescending ? `-${name}` : name;
  return (
    <th scope="col" class={classes(isFigure && 'num')} aria-sort={order}>
      {isSortable ? (
        <a href={state.link({ sort: nextSort })}>
          {heading}
          {order && <Icon name={order === 'ascending' ? 'up' : 'down'} />}
        </a>
      ) : (
        <span class={place === 'end' ? 'hide' : undefined}>{heading}</span>
      )}
    </th>
  );
}
