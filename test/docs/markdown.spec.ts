// Markdown accepts any text, so a renderer silently hides a glued step or drops a table's extra cell.
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

const root = resolve(__dirname, '../..');
const docs = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' }).map((name) => join('docs', name));
const pages = [...readdirSync(root), ...docs].filter((name) => name.endsWith('.md'));

/** Finds steps that don't follow the step before, and steps that begin in the middle of a line. */
function findBrokenSteps(lines: readonly string[]): string[] {
  // The latest number of each open list, by its indentation.
  let numbers: number[] = [];
  return lines.filter((line) => {
    const indentation = line.search(/\S/);
    if (indentation < 0) return false;
    const expected = (numbers[indentation] ?? 0) + 1;
    const step = /^ *(\d+)\. /.exec(line);
    numbers = numbers.slice(0, indentation);
    if (step) numbers[indentation] = Number(step[1]);

    const isMisnumbered = step !== null && Number(step[1]) !== expected;
    const isGlued = /(\D[.!?]|\*\*|\)) ?\d{1,2}\. +[A-Z*[]|: 1\. /.test(line);
    return isMisnumbered || isGlued;
  });
}

/** A bar divides cells even within backticks, unless it is escaped. */
const countCells = (row: string): number => row.split(/(?<!\\)\|/).length;
const isRow = (line: string): boolean => /^ *\|.*\|$/.test(line);

function findBrokenRows(paragraph: string): string[] {
  const lines = paragraph.trim().split('\n');
  if (!lines.some(isRow)) return [];
  const [heading = '', divider = ''] = lines;
  if (!/^[ |:-]+$/.test(divider)) return [heading];
  return lines.filter((line) => !isRow(line) || countCells(line) !== countCells(heading));
}

function findFlaws(markdown: string): string[] {
  const text = markdown.replace(/```.*?```/gs, 'code');
  return [...findBrokenSteps(text.split('\n')), ...text.split('\n\n').flatMap(findBrokenRows)];
}

describe('Steps and tables', () => {
  it.each(pages)('are whole in %s', (page) => {
    expect(findFlaws(readFileSync(resolve(root, page), 'utf8'))).toEqual([]);
  });

  it.each([
    ['a glued step', '1. Open.\n2. Check. 3. Send.'],
    ['a list glued to its introduction', 'Do this: 1. Open.'],
    ['a step indented into the one before', '1. Open.\n   2. Check.'],
    ['a skipped number', '1. Open.\n3. Send.'],
    ['a list cut by a paragraph', '1. Open.\n\nWait.\n2. Send.'],
    ['a bar in a cell', '| a |\n| - |\n| `b|c` |'],
    ['a missing cell', '| a | b |\n| - | - |\n| c |'],
    ['a row cut off from its table', '| a |\n| - |\n\n| b |'],
    ['text glued to a table', '| a |\n| - |\nText'],
  ])('are reported for %s', (_flaw, markdown) => {
    expect(findFlaws(markdown)).toHaveLength(1);
  });
});
