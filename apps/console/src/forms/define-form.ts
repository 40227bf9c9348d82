// Declares which mutations browsers may send, and what is done with each form before it is sent.
import type { Refusal } from '@jointly/console-contract';
import type { introspection_types } from '../api/schema';
import type { MemberVisit } from '../visit';
import type { Ask } from './questions';

export type { Ask };

type MutationName = keyof introspection_types['Mutation']['fields'];

/** Gives the form to send, or a refusal. */
export type Check = (form: FormData, visit: MemberVisit) => FormData | Refusal | Promise<FormData | Refusal>;

/**
 * Checks and questions run in their order on every form for the mutation, so they must pass a form that lacks their
 * fields. The server chooses them, and not a field of the form, so they also run on a page from before an update.
 */
interface FormRules {
  readonly checks: readonly Check[];
  readonly questions: readonly Ask[];
  /** The form begins with a record's present values, and saves them as a whole. What others changed since is kept. */
  readonly replacesRecord: boolean;
}

export interface FormDeclaration extends FormRules {
  readonly mutation: MutationName;
}

/** After declaring a form, run `npm run generated`, which writes its fields. */
export const defineForm = (mutation: MutationName, rules: Partial<FormRules> = {}): FormDeclaration => ({
  mutation,
  checks: [],
  questions: [],
  replacesRecord: false,
  ...rules,
});

export type DeclaredForms = ReadonlyMap<string, FormDeclaration>;

/** @throws if a mutation is declared twice, since one declaration would lose its checks */
export function collectForms(declarations: readonly FormDeclaration[]): DeclaredForms {
  const forms = new Map<string, FormDeclaration>();
  for (const declaration of declarations) {
    if (forms.has(declaration.mutation)) throw new Error(`The form ${declaration.mutation} is declared twice.`);
    forms.set(declaration.mutation, declaration);
  }
  return forms;
}
