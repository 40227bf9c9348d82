/**
 * The fields that are neither undefined nor null, in their order. Spread it to fill optional fields, which events and
 * states leave out: `{ amount, ...ifSet({ dueAt }) }`. 0, '' and false are kept.
 */
export function ifSet<Fields extends object>(fields: Fields): { [Name in keyof Fields]?: NonNullable<Fields[Name]> } {
  const presentFields: ReturnType<typeof ifSet<Fields>> = {};
  for (const name in fields) {
    const value = fields[name];
    if (value !== undefined && value !== null) presentFields[name] = value;
  }
  return presentFields;
}
