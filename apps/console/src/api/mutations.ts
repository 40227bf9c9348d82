import { forms } from './forms.generated';
import type { InputField } from './input-field';

/** A mutation that has a form. After adding a form to a page, run `npm run generated`. */
export type Mutation = keyof typeof forms;

export const mutationsWithForm = Object.keys(forms) as Mutation[];

export const hasForm = (name: string): name is Mutation => Object.hasOwn(forms, name);

/** A joint action, with the mutations that concern it. `refusal` is why the viewer can't send one now. */
export interface WithActions {
  readonly viewerActions: readonly { readonly command: string; readonly refusal: object | null }[];
}

/** Whether the viewer may send this mutation now. */
export const maySend = ({ viewerActions }: WithActions, mutation: Mutation): boolean =>
  viewerActions.some(({ command, refusal }) => command === mutation && refusal === null);

/**
 * Finds the field of a mutation's input at a path such as `payments.0.amount`. The result counts as required only if
 * all objects around it are required too. A field in a list never counts as required, since people may leave rows
 * empty.
 */
export function findField(mutation: Mutation, path: string): InputField | undefined {
  let current: InputField = { name: mutation, type: '', isRequired: true, fields: forms[mutation] };
  for (const name of path.split('.').filter((part) => !/^\d+$/.test(part))) {
    const field = current.fields?.find((candidate) => candidate.name === name);
    if (!field) return undefined;
    current = { ...field, isRequired: Boolean(current.isRequired && field.isRequired && !field.isList) };
  }
  return current;
}
