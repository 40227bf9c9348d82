// Finds the sheets and rows that a workbook hides. Whoever brings it does not see them, so they are not read.

/** The XML files of a workbook, by their paths. */
export type Parts = ReadonlyMap<string, string>;

const tagsIn = (xml: string | undefined, name: string): string[] =>
  xml?.match(new RegExp(`<(?:[\\w.-]+:)?${name}(?=[\\s/>])[^<>]*`, 'g')) ?? [];

const attribute = (tag: string, name: string): string =>
  new RegExp(`[\\s:]${name}\\s*=\\s*["']([^"']*)`).exec(tag)?.[1] ?? '';

function hiddenRowsIn(xml: string | undefined): number[] {
  let row = 0;
  return tagsIn(xml, 'row').flatMap((tag) => {
    // A row without a number follows the one before it.
    row = Number(attribute(tag, 'r')) || row + 1;
    return /^(1|true)$/.test(attribute(tag, 'hidden')) ? [row] : [];
  });
}

/** For each sheet, in their order: whether it is hidden, and the numbers of its hidden rows. */
export function hiddenIn(parts: Parts): { readonly isHidden: boolean; readonly rows: readonly number[] }[] {
  const relations = tagsIn(parts.get('xl/_rels/workbook.xml.rels'), 'Relationship');
  const targets = new Map(relations.map((tag) => [attribute(tag, 'Id'), attribute(tag, 'Target')]));
  // Several sheets can point to the same file, which is searched once.
  const rows = new Map<string, number[]>();
  return tagsIn(parts.get('xl/workbook.xml'), 'sheet').map((tag) => {
    const path = `xl/${targets.get(attribute(tag, 'id'))?.replace(/^\/?xl\//, '')}`;
    if (!rows.has(path)) rows.set(path, hiddenRowsIn(parts.get(path)));
    return { isHidden: /hidden/i.test(attribute(tag, 'state')), rows: rows.get(path)! };
  });
}
