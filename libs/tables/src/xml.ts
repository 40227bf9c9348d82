// Looks at the tags in the XML files of a workbook.

export const findXmlTags = (xml: string | undefined, name: string): string[] =>
  xml?.match(new RegExp(`<(?:[\\w.-]+:)?${name}(?=[\\s/>])[^<>]*`, 'g')) ?? [];

export const attribute = (tag: string, name: string): string =>
  new RegExp(`[\\s:]${name}\\s*=\\s*["']([^"']*)`).exec(tag)?.[1] ?? '';
