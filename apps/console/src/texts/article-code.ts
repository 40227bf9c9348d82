/**
 * Returns the code that the supplier gave an article. If a price list has no codes, its import makes them from the
 * articles' names. The result is undefined for such a code, since it tells a reader nothing new.
 */
export function findOwnCode({ code, name }: { readonly code: string; readonly name: string }): string | undefined {
  // A code that was made from the name begins with the name, or with its first 30 characters. The added spaces
  // keep the name "Oil" from matching the code "Oil5".
  const startOfName = `${name} `.slice(0, 30);
  return `${code} `.startsWith(startOfName) ? undefined : code;
}

/** "Flour (F1)", or "Flour" for an article without a code of its own. */
export const nameWithCode = (article: Parameters<typeof findOwnCode>[0]): string =>
  findOwnCode(article) ? `${article.name} (${article.code})` : article.name;
