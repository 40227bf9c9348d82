/** The supplier's code of an article. Undefined if the price list had none, and the import made one from the name. */
export function findOwnCode({ code, name }: { readonly code: string; readonly name: string }): string | undefined {
  // A code that was made from the name begins with the name, or with its first 30 characters.
  const start = `${name} `.slice(0, 30);
  return `${code} `.startsWith(start) ? undefined : code;
}

/** "Flour (F1)", or "Flour" for an article without a code of its own. */
export const nameWithCode = (article: Parameters<typeof findOwnCode>[0]): string =>
  findOwnCode(article) ? `${article.name} (${article.code})` : article.name;
