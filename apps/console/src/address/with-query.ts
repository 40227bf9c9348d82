/** Adds parameters to a link, which may have `?for=` already. Parameters without a value are left out. */
export function withQuery(link: string, values: Readonly<Record<string, string | undefined>>): string {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(values)) {
    if (value) query.append(name, value);
  }
  if (query.size === 0) return link;
  const separator = link.includes('?') ? '&' : '?';
  return `${link}${separator}${query}`;
}
