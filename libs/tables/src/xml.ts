// Looks at the tags in the XML files of a workbook.

/** Returns the opening tags with this name, with their attributes. A namespace before the name is ignored. */
export const findXmlTags = (xml: string | undefined, name: string): string[] =>
  xml?.match(new RegExp(`<(?:[\\w.-]+:)?${name}(?=[\\s/>])[^<>]*`, 'g')) ?? [];

/** Returns the value of a tag's attribute, or '' if the tag has no such attribute. */
export const attribute = (tag: string, name: string): string =>
  new RegExp(`[\\s:]${name}\\s*=\\s*["']([^"']*)`).exec(tag)?.[1] ?? '';
