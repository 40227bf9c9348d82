// How a person, or a screen reader, reads the HTML. Style sheets play no part.
import { labelsFor, type Element } from './dom';
import type { Role, Text } from './page';

const elementNode = 1;
const textNode = 3;

const selectorsByRole: Partial<Record<Role, string>> = {
  button: 'button, input[type=submit], input[type=file]',
  cell: 'td',
  checkbox: 'input[type=checkbox]',
  combobox: 'select, input[list]',
  dialog: 'dialog',
  group: 'fieldset, details',
  heading: 'h1, h2, h3, h4, h5, h6',
  img: 'img',
  link: 'a[href]',
  listitem: 'li',
  main: 'main',
  navigation: 'nav',
  radio: 'input[type=radio]',
  row: 'tr',
  status: 'output',
  table: 'table',
  textbox: 'textarea, input:not([type]):not([list]), input[type=text]:not([list]), input[type=tel], input[type=email]',
};

/** Finds the elements with this ARIA role. A `role` attribute overrides the role that a tag has by itself. */
export function ofRole(root: Element, role: Role): Element[] {
  const implicit = selectorsByRole[role];
  const selector = implicit ? `[role=${role}],${implicit}` : `[role=${role}]`;
  return [...root.querySelectorAll(selector)].filter((element) => (element.getAttribute('role') ?? role) === role);
}

const neverShown = new Set(['head', 'script', 'style', 'template', 'datalist']);
const inline = new Set('a abbr b bdi code em i label mark small span strong sub sup time'.split(' '));

const isFoldedAway = ({ parentElement: parent, localName }: Element): boolean =>
  parent?.localName === 'details' && !parent.hasAttribute('open') && localName !== 'summary';

const hidesItself = (element: Element): boolean =>
  neverShown.has(element.localName) ||
  element.hasAttribute('hidden') ||
  element.getAttribute('type') === 'hidden' ||
  (element.localName === 'dialog' && !element.hasAttribute('open'));

export const isVisible = (element: Element): boolean =>
  !hidesItself(element) && !isFoldedAway(element) && (!element.parentElement || isVisible(element.parentElement));

export const oneLine = (text: string): string => text.replace(/\s+/g, ' ').trim();

/** The text of a node without the elements that are left out. A block has lines of its own. */
function textOf(node: Element, isLeftOut: (child: Element) => boolean): string {
  if (node.nodeType === textNode) return node.textContent;
  const children = [...node.childNodes].filter(
    (child) => child.nodeType === textNode || (child.nodeType === elementNode && !hidesItself(child)),
  );
  const text = children.flatMap((child) => (isLeftOut(child) ? [] : textOf(child, isLeftOut))).join('');
  if (!inline.has(node.localName)) return `\n${text}\n`;
  // If an inline element directly follows a word, the style sheet puts space between them. A line break stands for it.
  return /[\p{L}\d.)]$/u.test(node.previousSibling?.textContent ?? '') ? `\n${text}` : text;
}

export const shownText = (element: Element): string =>
  textOf(element, (child) => isFoldedAway(child) || child.localName === 'textarea')
    .replace(/ *\n[ \n]*/g, '\n')
    .trim();

const isNoPartOfName = (node: Element): boolean =>
  ['select', 'textarea'].includes(node.localName) ||
  (node.nodeType === elementNode && node.getAttribute('aria-hidden') === 'true');

const spokenText = (element: Element): string => oneLine(textOf(element, isNoPartOfName));

export function labelsOf(element: Element): string[] {
  const ids = element.getAttribute('aria-labelledby')?.split(' ');
  if (ids) {
    const labelling = ids.flatMap((id) => element.ownerDocument.getElementById(id) ?? []);
    return [labelling.map(spokenText).join(' ')];
  }
  const label = element.getAttribute('aria-label');
  return label ? [label] : labelsFor(element).map(spokenText);
}

/** The accessible name: what a screen reader says for the element. */
export function nameOf(element: Element): string {
  const labels = labelsOf(element);
  if (labels.length > 0) return labels.join(' ');
  if (!element.matches('fieldset, details')) return element.getAttribute('alt') ?? spokenText(element);
  const legend = [...element.children].find(({ localName }) => localName === 'legend');
  return legend ? spokenText(legend) : '';
}

export function matches(text: string, wanted: Text, exact = false): boolean {
  if (typeof wanted !== 'string') return wanted.test(text);
  return exact
    ? oneLine(text) === oneLine(wanted)
    : oneLine(text).toLowerCase().includes(oneLine(wanted).toLowerCase());
}

/** The innermost elements whose text matches. */
export function withText(root: Element, wanted: Text, exact?: boolean): Element[] {
  if (neverShown.has(root.localName)) return [];
  const inner = [...root.children].flatMap((child) => withText(child, wanted, exact));
  return inner.length === 0 && root.localName !== 'html' && matches(root.textContent, wanted, exact) ? [root] : inner;
}
