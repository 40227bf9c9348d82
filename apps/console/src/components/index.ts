// What pages are composed of. See docs/writing-a-page.md.
export * from './approval';
export { BarChart, LineChart } from './chart';
export * from './choices';
export { Download, DownloadMenu } from './download';
export { Expected, type GivenFigure } from './expected';
export * from './fields';
export * from './figures';
export * from './form';
export * from './hidden';
export * from './icon';
export * from './input';
export * from './layout';
export * from './print-sheet';
export * from './status';
export type { Column, FileCells, TableColumns } from './table/columns';
export { loadLongList, loadPage, rowsPerForm } from './table/state';
export { Table } from './table/table';
export * from './saving-bar';
