import { createRequire } from 'node:module';

/** What the driver uses of jsdom's elements: one type for all of them, so that it needs no casts. */
export interface Element {
  readonly nodeType: number;
  readonly localName: string;
  readonly textContent: string;
  readonly outerHTML: string;
  readonly childNodes: Iterable<Element>;
  readonly children: Iterable<Element>;
  readonly parentElement: Element | null;
  readonly previousSibling: Element | null;
  readonly nextElementSibling: Element | null;
  readonly ownerDocument: { getElementById(id: string): Element | null };
  querySelectorAll(selector: string): Iterable<Element>;
  closest(selector: string): Element | null;
  matches(selector: string): boolean;
  contains(other: Element): boolean;
  getAttribute(name: string): string | null;
  hasAttribute(name: string): boolean;
  toggleAttribute(name: string): void;

  // Of forms and their fields.
  readonly type: string;
  readonly name: string;
  readonly form: Element | null;
  readonly elements: Iterable<Element>;
  readonly labels?: Iterable<Element> | null;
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

export const newCookieJar = (): CookieJar => new jsdom.CookieJar();
