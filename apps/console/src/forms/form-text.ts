/** The text in a field of a form that was sent. Empty if the field is missing or is a file. */
export function readText(form: FormData, name: string): string {
  const value = form.get(name);
  return typeof value === 'string' ? value : '';
}

/** Builds the error for a form that no page of the console can have sent. The server answers with the status 400. */
export const brokenForm = (): Error => Object.assign(new Error('This is no form.'), { statusCode: 400 });

/** Reads a hidden field that a page filled with JSON. @throws if it was cut off or changed */
export function parsedField(json: unknown): object {
  try {
    return Object(JSON.parse(json as string)) as object;
  } catch {
    throw brokenForm();
  }
}
