import { createRequire } from 'node:module';

/** What the driver uses of jsdom's elements: one type for all of them, so that it needs no casts. */
export interface Element {
  readonly nodeType: number;
  readonly localName: string;
  readonly textContent: string;
  readonly innerHTML: string;
  readonly outerHTML: string;
  readonly childNodes: Iterable<Element>;
  readonly children: Iterable<Element>;
  readonly parentElement: Element | null;
  readonly previousSibling: Element | null;
  readonly nextElementSibling: Element | null;
  readonly ownerDocument: { readonly documentElement: Element; getElementById(id: string): Element | null };
  querySelectorAll(selector: string): Iterable<Element>;
  closest(selector: string): Element | null;
  matches(selector: string): boolean;
  contains(descendant: Element): boolean;
  getAttribute(name: string): string | null;
  hasAttribute(name: string): boolean;
  toggleAttribute(name: string): void;

  // Of forms and their fields.
  readonly type: string;
  readonly name: string;
  readonly form: Element | null;

  readonly control: Element | null;
  readonly options: Iterable<Element>;
  readonly willValidate: boolean;
  readonly validity: { readonly valid: boolean };
  value: string;
  checked: boolean;
  selected: boolean;
}

interface Cookie {
  readonly key: string;
  readonly value: string;
  readonly path: string;
  readonly httpOnly: boolean;
}

export interface CookieJar {
  setCookieSync(cookie: string, url: string): void;
  getCookieStringSync(url: string): string;
  getCookiesSync(url: string, options: { allPaths: true }): Cookie[];
}

interface Jsdom {
  CookieJar: new () => CookieJar;
  JSDOM: new () => {
    window: { DOMParser: new () => { parseFromString(html: string, type: string): { documentElement: Element } } };
  };
}

const jsdom = createRequire(__filename)('jsdom') as Jsdom;
const parser = new new jsdom.JSDOM().window.DOMParser();

export const parse = (html: string): Element => parser.parseFromString(html, 'text/html').documentElement;

/** The fields and buttons of a form. jsdom's own list searches the whole page again for each of them. */
export const fieldsIn = (form: Element): Element[] =>
  [...form.ownerDocument.documentElement.querySelectorAll('input, select, textarea, button')].filter(
    (field) => field.form === form,
  );

const labelsByPage = new WeakMap<Element, Map<Element | null, Element[]>>();

function indexLabels(page: Element): Map<Element | null, Element[]> {
  const byField = new Map<Element | null, Element[]>();
  for (const label of page.querySelectorAll('label')) {
    const id = label.getAttribute('for');
    const field = id ? page.ownerDocument.getElementById(id) : label.control;
    byField.set(field, [...(byField.get(field) ?? []), label]);
  }
  labelsByPage.set(page, byField);
  return byField;
}

/** The labels of a field. jsdom's own list searches the whole page again for each field and each label. */
export function labelsFor(field: Element): Element[] {
  const page = field.ownerDocument.documentElement;
  return (labelsByPage.get(page) ?? indexLabels(page)).get(field) ?? [];
}

export const newCookieJar = (): CookieJar => new jsdom.CookieJar();
