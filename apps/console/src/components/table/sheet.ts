// Fills the columns that a download declares with the rows of a table.
import { orThrow } from '@jointly/kernel';
import { mapBatches } from '../../api/all';
import type { Sheet } from '../../downloads/sheet';
import { downloadColumns, writeHeading, type DownloadName } from '../../downloads/columns';
import type { MemberVisit } from '../../visit';
import { findCommonCurrency, toSheetCell } from './columns';
import type { List, TableProps } from './list';

/**
 * Returns a function that builds the downloadable sheet of a table. Each column of the file takes its values from
 * `fileCells`, or else from the table's column of the same name. A column that the table hides is empty in the file.
 * @throws at once if the table has no value for a column, so that the specs of the page notice it
 */
export function prepareSheet<Row>(download: DownloadName, props: TableProps<Row>, list: List<Row>, visit: MemberVisit) {
  const { columns, fileCells, fileNotes = [], fileUnit: unit = '' } = props;
  const declaredColumns = downloadColumns[download].map((name) => {
    const value = fileCells?.[name] ?? list.columns.find((column) => column.name === name)?.value;
    const isHidden = name in columns && !columns[name];
    if (!value && !isHidden) throw new Error(`The download ${download} lacks ${name}.`);
    return { name, value };
  });
  return (): Sheet => {
    const fileColumns = declaredColumns.map(({ name, value }) => {
      const commonCurrency = findCommonCurrency(list.loadedRows.map((row) => value?.(row)));
      return { name, value, currency: commonCurrency || orThrow(visit.who.association, 'the association').currency };
    });
    const toCells = (rows: readonly Row[]) =>
      rows.map((row) => fileColumns.map(({ value, currency }) => toSheetCell(value?.(row), visit.format, currency)));
    // A long list has further rows, which are loaded while the file is sent.
    const laterBatches = list.connection?.later;
    return {
      name: list.name,
      head: fileColumns.map(({ name, currency }) => writeHeading(visit.t, download, name, { currency, unit })),
      rows: [...toCells(list.matching), ...fileNotes],
      later: laterBatches && mapBatches(laterBatches, toCells),
    };
  };
}
