// Finds the "faded" cells of an .xlsx workbook: those that are struck through or grey. People use these styles to mark
// entries that do not count any more.
import { columnIndex } from './choices';
import { attribute, findXmlTags } from './xml';

/** The column indexes of the faded cells, by the number of their row. */
export type Faded = ReadonlyMap<number, readonly number[]>;

/** Returns the XML between the opening and the closing tag of the first element with this name. */
const innerXml = (xml: string, name: string): string =>
  xml.split(new RegExp(`</?(?:[\\w.-]+:)?${name}(?=[\\s>])`), 2)[1] ?? '';

/**
 * Whether the tag of a colour describes a middle grey. The light grey of striped tables does not count. Colour 0 of a
 * theme is white, and colour 1 is black. A negative tint darkens the colour, and a positive tint lightens it.
 */
function isGrey(color: string): boolean {
  const theme = attribute(color, 'theme');
  const tint = Number(attribute(color, 'tint'));
  const isDarkenedWhite = theme === '0' && tint < -0.2;
  const isLightenedBlack = theme === '1' && tint > 0.4;
  if (theme) return isDarkenedWhite || isLightenedBlack;
  // A middle grey has equal parts of red, green and blue, as in "FF808080", or is one of three colours of the palette.
  const isRgbGrey = /^(?:..)?([7-9a-c].)\1\1$/i.test(attribute(color, 'rgb'));
  const isPaletteGrey = /^(22|23|55)$/.test(attribute(color, 'indexed'));
  return isRgbGrey || isPaletteGrey;
}

const isFaded = (font: string): boolean =>
  findXmlTags(font, 'strike').some((tag) => !/^(0|false)$/.test(attribute(tag, 'val'))) ||
  findXmlTags(font, 'color').some(isGrey);

/** Returns the XML of each item in a list element. For the name "font", these are the fonts within `<fonts>`. */
const listChildren = (xml: string, name: string): string[] =>
  innerXml(xml, `${name}s`)
    .split(new RegExp(`<(?:[\\w.-]+:)?${name}(?=[\\s/>])`))
    .slice(1);

/** Returns the numbers of the cell styles that have a struck-through or grey font, or a grey background. */
export function findFadedStyles(styles = ''): Set<string> {
  const isFontFaded = listChildren(styles, 'font').map(isFaded);
  const isFillGrey = listChildren(styles, 'fill').map(
    (fill) => /["']solid["']/.test(fill) && findXmlTags(fill, 'fgColor').some(isGrey),
  );
  const fades = (tag: string) =>
    isFontFaded[Number(attribute(tag, 'fontId'))] || isFillGrey[Number(attribute(tag, 'fillId'))];
  const cellStyles = findXmlTags(innerXml(styles, 'cellXfs'), 'xf');
  return new Set(cellStyles.flatMap((tag, index) => (fades(tag) ? `${index}` : [])));
}

export function findFadedCells(sheet: string | undefined, styles: ReadonlySet<string>): Faded {
  const faded = new Map<number, number[]>();
  if (styles.size === 0) return faded;
  for (const tag of findXmlTags(sheet, 'c')) {
    // A cell has the number of its style in `s`, and its address, such as "C6", in `r`.
    if (!styles.has(attribute(tag, 's'))) continue;
    const [, letters, row] = /^([A-Z]{1,2})(\d+)$/.exec(attribute(tag, 'r')) ?? [];
    if (!letters) continue;
    const columns = faded.get(Number(row)) ?? [];
    columns.push(columnIndex(letters));
    faded.set(Number(row), columns);
  }
  return faded;
}
