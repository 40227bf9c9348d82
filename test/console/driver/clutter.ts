// A page shows where things stand and the one next step. These are the counts that keep it so.
import { parse, type Element } from './dom';
import { isVisible, nameOf } from './reading';

const mostOtherButtons = 8;
const mostTabs = 4;

/** The height in pixels that the first page of a joint action may have at a width of 1,280, with eight members. */
export const greatestHeight = 1_800;

/** Whether this is the first page of a joint action or a consortium. */
export const isFirstPage = (place: string): boolean =>
  /^\/\w+\/(purchases|rounds|sales|equipment|campaigns|recorded|marks|consortia)\/[a-z]+_\w+(\?for=\w+)?$/.test(place);

/** The + and − of a quantity, the currencies and Copy belong to a value, and a hidden button only answers the Enter key. */
const isCounted = (button: Element): boolean => isVisible(button) && !button.closest('.stepper, .as, .to-copy, .hide');

const isRareStep = (control: Element): boolean => /^(Correct|Withdraw|Edit|Call off|Remove)$/.test(nameOf(control));

/** Lists what keeps a page from being calm. */
export function clutterIn(place: string, page: Element): string[] {
  const [main] = page.querySelectorAll('main');
  const find = (selector: string) => [...(main?.querySelectorAll(selector) ?? [])];
  const limit = (most: number, what: string, found: readonly Element[]) =>
    found.length > most ? [`${place} has ${found.length} ${what}: ${found.slice(0, 12).map(nameOf).join(', ')}`] : [];
  const foldedForms = find('details:not(.stage, .reject) > summary').filter(
    ({ parentElement }) => [...parentElement!.querySelectorAll('form[method=post]')].length > 0,
  );
  const rareSteps = find('a, td button, li button').filter(
    (control) => !control.closest('.more') && isRareStep(control),
  );
  return [
    ...limit(1, 'primary buttons', find('.primary')),
    ...limit(mostOtherButtons, 'other buttons', find('button:not(.primary), .btn:not(.primary)').filter(isCounted)),
    ...limit(0, 'folded forms', foldedForms),
    ...limit(0, 'rare steps outside a menu', rareSteps),
    // An older browser hides these too, although it runs none of the pages' scripts.
    ...limit(0, 'parts with noscript in place of the class without-script', find('noscript')),
    ...limit(isFirstPage(place) ? mostTabs : Infinity, 'tabs', find('.tabs a')),
  ];
}

/** Pictures have no buttons, and take long to parse. */
export const clutterOf = (place: string, html: string): string[] =>
  clutterIn(place, parse(html.slice(html.indexOf('<main')).replace(/<svg .*?<\/svg>/gs, '')));

/** Runs in the browser. Measures the page with at most eight rows in each table. */
export function heightWithEightRows(): number {
  const laterRows = document.querySelectorAll<HTMLElement>('.table > tbody > :nth-child(n + 9)');
  for (const row of laterRows) row.hidden = true;
  const height = document.documentElement.scrollHeight;
  for (const row of laterRows) row.hidden = false;
  return height;
}
