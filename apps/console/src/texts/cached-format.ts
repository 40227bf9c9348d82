/** Creating a format takes longer than using it a hundred times, so formats are kept. */
const formats = new Map<string, object>();

/** Returns an instance of an `Intl` class, such as `Intl.NumberFormat`. The same arguments give the same instance. */
export function cachedFormat<Format extends object, Options>(
  FormatClass: new (language: string, options: Options) => Format,
  language: string,
  options: Options,
): Format {
  const key = `${FormatClass.name} ${language} ${JSON.stringify(options)}`;
  const format = formats.get(key) ?? new FormatClass(language, options);
  formats.set(key, format);
  return format as Format;
}
