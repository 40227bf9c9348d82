// Writes names beside the marks, where they cover no mark and no other name.
import { clamp } from 'es-toolkit';
import { canvas, type PlacedMark } from './layout';

/** `x` and `y` are the centre. */
type Box = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>;
type Label = Box & { readonly text: string };

const mostLetters = 20;
const lineHeight = 13;

function shorten(name: string): string {
  const letters = Array.from(name);
  return letters.length > mostLetters ? `${letters.slice(0, mostLetters - 1).join('')}…` : name;
}

/** The server does not know the reader's font. Capitals and the letters of other scripts count as wide. */
const estimateWidth = (text: string): number => 6 * text.length + 3 * text.replaceAll(/[a-zà-ÿ\d ]/g, '').length;

const overlap = (first: Box, second: Box): boolean =>
  2 * Math.abs(first.x - second.x) < first.width + second.width &&
  2 * Math.abs(first.y - second.y) < first.height + second.height;

/** Lists the places below, above and beside a mark, the best first. */
function listPlaces({ x, y, radius }: PlacedMark, text: string): Label[] {
  const width = estimateWidth(text);
  const across = radius + width / 2 + 3;
  const down = radius + lineHeight / 2 + 2;
  const at = (right: number, below: number): Label => {
    const centre = clamp(x + right, width / 2, canvas.width - width / 2);
    return { text, width, height: lineHeight, x: centre, y: y + below };
  };
  const corners = [width / 3, -width / 3].flatMap((right) => [at(right, down), at(right, -down)]);
  const places = [at(0, down), at(0, -down), at(across, 0), at(-across, 0), ...corners];
  return places.filter((place) => place.y > lineHeight / 2 && place.y < canvas.height - lineHeight / 2);
}

/**
 * Places the names that have room.
 * @param marks all marks, the most important first
 * @param nameOf returns nothing for a mark that needs no name
 */
export function placeLabels(marks: readonly PlacedMark[], nameOf: (mark: PlacedMark) => string | undefined) {
  const taken: Box[] = marks.map(({ x, y, radius }) => ({ x, y, width: 2 * radius, height: 2 * radius }));
  return marks.flatMap((mark) => {
    const name = nameOf(mark);
    const label = name && listPlaces(mark, shorten(name)).find((place) => !taken.some((box) => overlap(box, place)));
    if (!label) return [];
    taken.push(label);
    return [{ ...label, mark }];
  });
}
