// Measures how much a page asks of its reader before anything is unfolded. The navigation is left out.
import type { Page } from 'playwright-core';

/** Runs in the browser. */
function measureMain() {
  const main = document.querySelector('main')!;
  const isShown = (element: Element) => element.checkVisibility() && !element.closest('.hide');
  const count = (selector: string) => [...main.querySelectorAll(selector)].filter(isShown).length;
  const fields = 'input:not([type=hidden], [readonly]), select, textarea';
  const texts = document.createTreeWalker(main, NodeFilter.SHOW_TEXT);
  let words = 0;
  while (texts.nextNode()) {
    const { parentElement, textContent } = texts.currentNode;
    const isFolded = parentElement!.matches('details:not([open]), option');
    if (isShown(parentElement!) && !isFolded) words += textContent!.match(/\S*[\p{L}\d]\S*/gu)?.length ?? 0;
  }
  const { scrollHeight: height, scrollWidth: width } = document.documentElement;
  return { height, width, words, fields: count(fields), controls: count(`${fields}, a[href], button, summary`) };
}

export const measurePage = (page: Page) => page.evaluate(measureMain);
