// What a browser sends when a form is submitted.
import { fieldsIn, type Element } from './dom';
import type { Upload } from './page';

/** The files that a test has chosen for each file input. */
export const chosenFiles = new WeakMap<Element, Upload[]>();

export const isSubmitButton = ({ type }: Element): boolean => type === 'submit';

const isValid = (field: Element): boolean => !field.willValidate || chosenFiles.has(field) || field.validity.valid;

function listSentValues(field: Element, pressed: Element | undefined): (string | File)[] {
  if (!field.name || field.matches(':disabled')) return [];
  if (field.localName === 'button' || isSubmitButton(field)) return field === pressed ? [field.value] : [];
  if (field.type === 'checkbox' || field.type === 'radio') return field.checked ? [field.value] : [];
  if (field.localName === 'select')
    return [...field.options].filter((option) => option.selected).map((option) => option.value);
  if (field.type !== 'file') return [field.value.replace(/\r?\n/g, '\r\n')];
  const files = chosenFiles.get(field) ?? [{ name: '', mimeType: 'application/octet-stream', buffer: '' }];
  return files.map(({ name, mimeType, buffer }) => new File([Buffer.from(buffer)], name, { type: mimeType }));
}

/**
 * Builds the request that a browser sends for a form. Only a POST has a body.
 * @throws if a browser would not send the form, since a field is missing or invalid
 */
export function submission(form: Element, pressed: Element | undefined, pageUrl: string) {
  // A button can override an attribute of its form: `formaction` wins over `action`.
  const setting = (name: string) => pressed?.getAttribute(`form${name}`) ?? form.getAttribute(name);
  const fields = fieldsIn(form);
  const invalid = setting('novalidate') === null && fields.find((field) => !isValid(field));
  if (invalid) throw new Error(`A browser would not send this form, because of ${invalid.outerHTML}`);

  const multipart = new FormData();
  const encoded = new URLSearchParams();
  for (const field of fields)
    for (const value of listSentValues(field, pressed)) {
      multipart.append(field.name, value);
      encoded.append(field.name, typeof value === 'string' ? value : value.name);
    }
  const url = new URL(setting('action') ?? '', pageUrl);
  if (setting('method') === 'post')
    return { url, body: setting('enctype') === 'multipart/form-data' ? multipart : encoded };
  url.search = encoded.toString();
  return { url };
}
