// Finds the sheets and rows that a workbook hides. Whoever brings it does not see them, so they are not read.
import { memoize, range } from 'es-toolkit';
import type { Merged } from './cell';
import { columnIndex } from './choices';
import { findFadedCells, findFadedStyles, type Faded } from './faded';
import { attribute, findXmlTags } from './xml';

/** The XML files of a workbook, by their paths. */
export type Parts = ReadonlyMap<string, string>;

interface Hiding {
  readonly isHidden: boolean;
  /** Their numbers, from 1. */
  readonly hiddenRows: readonly number[];
}

/** A sheet as a library has read it. A sheet that is a chart has no `data`. */
export interface SheetValues extends Partial<Hiding> {
  readonly sheet: string;
  readonly merged?: Merged;
  readonly faded?: Faded;
  readonly data: readonly (readonly unknown[])[] | undefined;
}

function findHiddenRows(xml: string | undefined): number[] {
  let row = 0;
  return findXmlTags(xml, 'row').flatMap((tag) => {
    // A row without a number follows the one before it.
    row = Number(attribute(tag, 'r')) || row + 1;
    return /^(1|true)$/.test(attribute(tag, 'hidden')) ? [row] : [];
  });
}

function findMergedCells(xml: string | undefined): Merged {
  const merged = new Map<string, number>();
  for (const tag of findXmlTags(xml, 'mergeCell')) {
    // `ref` is a range such as "A2:A5".
    const [, letters = '', firstRow, lastRow] = /^([A-Z]{1,3})(\d+):[A-Z]+(\d+)$/.exec(attribute(tag, 'ref')) ?? [];
    if (Number(lastRow) > Number(firstRow)) merged.set(`${firstRow} ${columnIndex(letters)}`, Number(lastRow));
  }
  return merged;
}

/** What each sheet of an .xlsx workbook hides, merges and fades, in their order. */
export function findHiddenInXlsx(parts: Parts): (Hiding & Pick<SheetValues, 'merged' | 'faded'>)[] {
  const relations = findXmlTags(parts.get('xl/_rels/workbook.xml.rels'), 'Relationship');
  const targets = new Map(relations.map((tag) => [attribute(tag, 'Id'), attribute(tag, 'Target')]));
  const fadedStyles = findFadedStyles(parts.get('xl/styles.xml'));
  // Several sheets can point to the same file, which is searched once.
  const inspectSheet = memoize((path: string) => ({
    hiddenRows: findHiddenRows(parts.get(path)),
    merged: findMergedCells(parts.get(path)),
    faded: findFadedCells(parts.get(path), fadedStyles),
  }));
  return findXmlTags(parts.get('xl/workbook.xml'), 'sheet').map((tag) => {
    const path = `xl/${targets.get(attribute(tag, 'id'))?.replace(/^\/?xl\//, '')}`;
    return { isHidden: /hidden/i.test(attribute(tag, 'state')), ...inspectSheet(path) };
  });
}

/** What the sheets in the content of an .ods workbook hide. */
export function findHiddenInOds(xml: string): Hiding[] {
  const styles = xml.split('<style:style ').filter((style) => /^[^>]*>\s*<[^>]*table:display="false"/.test(style));
  const hidingStyles = new Set(styles.map((style) => attribute(` ${style}`, 'name')));
  const [, ...sheets] = xml.split(/(?=<table:table\s)/);
  return sheets.map((sheet) => {
    let nextRow = 1;
    const hiddenRows = findXmlTags(sheet, 'table-row').flatMap((tag) => {
      const firstRow = nextRow;
      const count = Number(attribute(tag, 'number-rows-repeated')) || 1;
      nextRow += count;
      // No list is read beyond this row.
      const isHidden = /collapse|filter/.test(attribute(tag, 'visibility')) && firstRow < 100_000;
      return isHidden ? range(firstRow, Math.min(nextRow, 100_000)) : [];
    });
    // The text of a sheet begins with its own tag.
    const [sheetTag = ''] = findXmlTags(sheet, 'table');
    return { isHidden: hidingStyles.has(attribute(sheetTag, 'style-name')), hiddenRows };
  });
}
