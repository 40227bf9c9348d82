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
  return path
    .split('/')
    .reduce<Element[]>(
      (found, name) =>
        found.flatMap((one) =>
          typeof one === 'string' ? [] : [one[name] ?? []].flat<(Element | readonly Element[])[]>(),
        ),
      element === undefined ? [] : [element],
    );
}

/** The text of the first element at one of these paths; empty if there is none. */
export function textAt(element: Element, ...paths: readonly string[]): string {
  const [found = ''] = paths.flatMap((path) => elementsAt(element, path));
  // An element with attributes has its own text in `#text`.
  return (typeof found === 'string' ? found : ((found['#text'] as string | undefined) ?? '')).trim();
}

/** All elements with this name, at any depth. */
export function elementsNamed(element: Element, name: string): Element[] {
  if (typeof element === 'string') return [];
  return Object.entries(element).flatMap(([key, inner]) =>
    [inner].flat().flatMap((one) => (key === name ? [one] : elementsNamed(one, name))),
  );
}
