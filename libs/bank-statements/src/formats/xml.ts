import { XMLParser, type X2jOptions } from 'fast-xml-parser';

/** An element: its text, or its content by name. */
export type Element = string | { readonly [name: string]: Element | readonly Element[] };

const options: X2jOptions = {
  parseTagValue: false,
  removeNSPrefix: true,
  ignoreAttributes: false,
  attributeNamePrefix: '@',
  ignoreDeclaration: true,
  ignorePiTags: true,
  // Without this, a character that is written as its number, such as &#233;, stays as it is.
  htmlEntities: true,
};

/** Attributes are read as elements whose names begin with "@". */
export const parsedXml = (text: string): Element => new XMLParser(options).parse(text) as Element;

/** The elements at a path. There may be several on each level. */
export function elementsAt(element: Element | undefined, path: string): Element[] {
  let elements = element === undefined ? [] : [element];
  for (const name of path.split('/')) elements = elements.flatMap((parent) => childrenNamed(parent, name));
  return elements;
}

function childrenNamed(parent: Element, name: string): Element[] {
  if (typeof parent === 'string') return [];
  // The parser gives a single child as it is, and several as a list.
  return [parent[name] ?? []].flat<(Element | readonly Element[])[]>();
}

/** The text of the first element at one of these paths; empty if there is none. */
export function textAt(element: Element, ...paths: readonly string[]): string {
  const [first = ''] = paths.flatMap((path) => elementsAt(element, path));
  // An element with attributes has its own text in `#text`.
  return (typeof first === 'string' ? first : ((first['#text'] as string | undefined) ?? '')).trim();
}

/** All elements with this name, at any depth. */
export function elementsNamed(element: Element, name: string): Element[] {
  if (typeof element === 'string') return [];
  return Object.entries(element).flatMap(([key, inner]) =>
    [inner].flat().flatMap((child) => (key === name ? [child] : elementsNamed(child, name))),
  );
}

/** All texts within an element, at any depth. */
export const textsIn = (element: Element): string[] =>
  typeof element === 'string' ? [element] : Object.values(element).flat().flatMap(textsIn);
