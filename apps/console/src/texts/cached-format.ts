/** Creating a format takes longer than using it a hundred times, so formats are kept. */
const formats = new Map<string, object>();

export function cachedFormat<Format extends object, Options>(
  Kind: new (language: string, options: Options) => Format,
  language: string,
  options: Options,
): Format {
  const key = `${Kind.name} ${language} ${JSON.stringify(options)}`;
  const format = formats.get(key) ?? new Kind(language, options);
  formats.set(key, format);
  return format as Format;
}
