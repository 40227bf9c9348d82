// What makes a page hard to use, as a browser shows it.
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';

const axe = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8');

interface Axe {
  run(options: object): Promise<{ violations: { id: string; nodes: { html: string }[] }[] }>;
}

export async function axeFaultsOf(page: Page, rules: object = {}): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axe);
  const run = async (options: object) => (await (globalThis as unknown as { axe: Axe }).axe.run(options)).violations;
  const violations = await page.evaluate(run, {
    resultTypes: ['violations'],
    selectors: false,
    preload: false,
    ...rules,
  });
  return violations.map(({ id, nodes }) => `${id} ${nodes[0]!.html}`);
}

interface Line {
  readonly text: string;
  /** The index of its text node in the page. The lines of a wrapped text share it. */
  readonly node: number;
  readonly box: { left: number; right: number; top: number; bottom: number };
  /** The sides of the card in which it stands, or of the window. */
  readonly room: { left: number; right: number };
}

/** Runs in the browser. Each line of text that people can see. */
function visibleLines(): Line[] {
  const isShown = (element: Element | null): boolean =>
    !element || (getComputedStyle(element).clipPath === 'none' && isShown(element.parentElement));
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const lines: Line[] = [];
  for (let node = 0; walker.nextNode(); node++) {
    const text = walker.currentNode.textContent!.trim();
    const parent = walker.currentNode.parentElement!;
    if (!text || !parent.checkVisibility({ visibilityProperty: true }) || !isShown(parent)) continue;
    const range = document.createRange();
    range.selectNodeContents(walker.currentNode);
    const room = (parent.closest('.card, .print') ?? document.documentElement).getBoundingClientRect();
    for (const { left, right, top, bottom, height } of range.getClientRects())
      // Letters do not fill the top and the bottom of their line.
      lines.push({
        text,
        node,
        box: { left, right, top: top + height / 5, bottom: bottom - height / 5 },
        room: { left: room.left, right: room.right },
      });
  }
  return lines;
}

const overlap = ({ box: a }: Line, { box: b }: Line): boolean =>
  Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2 && Math.min(a.bottom, b.bottom) > Math.max(a.top, b.top);

/** Goes down the page, and compares each line with those that reach its top. */
function findOverlaps(lines: readonly Line[]): string[] {
  const faults: string[] = [];
  let nearby: Line[] = [];
  for (const line of lines.toSorted((left, right) => left.box.top - right.box.top)) {
    nearby = nearby.filter(({ box }) => box.bottom > line.box.top);
    for (const above of nearby)
      if (above.node !== line.node && overlap(above, line)) faults.push(`"${above.text}" overlaps "${line.text}"`);
    nearby.push(line);
  }
  return faults;
}

/** Finds overflow and overlapping text. The window is as tall as the page, so that a sticky footer covers nothing. */
export async function layoutFaultsOf(page: Page, width: number): Promise<string[]> {
  await page.setViewportSize({ width, height: 800 });
  const [pageWidth, height] = await page.evaluate(
    () => [document.documentElement.scrollWidth, document.documentElement.scrollHeight] as const,
  );
  await page.setViewportSize({ width, height });
  const lines = await page.evaluate(visibleLines);
  const outside = lines.find(({ box, room }) => box.left < room.left - 1 || box.right > room.right + 1);
  const faults: string[] = [];
  if (pageWidth > width) faults.push(`the page is ${pageWidth} px wide`);
  if (outside) faults.push(`"${outside.text}" sticks out`);
  return [...faults, ...findOverlaps(lines).slice(0, 3)];
}
