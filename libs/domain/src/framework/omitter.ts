/** Returns a function that copies an object without these fields. `omit` and `...rest` are too slow for a fold. */
export function createOmitter<const Name extends string>(names: readonly Name[]) {
  const omittedNames = new Set<string>(names);
  return <Source extends object>(source: Source): Omit<Source, Name> => {
    const copy: Record<string, unknown> = {};
    for (const name in source) if (!omittedNames.has(name)) copy[name] = source[name];
    return copy as Omit<Source, Name>;
  };
}
