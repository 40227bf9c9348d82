// Declares which mutations browsers may send, and what is done with each form before it is sent.
import type { Refusal } from '@jointly/console-contract';
import type { introspection_types } from '../api/schema';
import type { MemberVisit } from '../visit';
import type { Compared } from './changed-meanwhile';
import type { Unguarded } from './guard';
import type { FormPlace } from './place';
import type { Ask } from './questions';

export type { Ask };

type MutationName = keyof introspection_types['Mutation']['fields'];

/** Checks a form before it is sent to the API. Returns the form, which it may have changed, or a refusal. */
export type Check = (form: FormData, visit: MemberVisit) => FormData | Refusal | Promise<FormData | Refusal>;

/**
 * What the server does with a form before it calls the mutation. A check can change or refuse the form. A question
 * asks the person to confirm something, such as an unusual figure.
 *
 * Checks and questions run in their order on every form for the mutation, so they must accept a form that lacks their
 * fields. They are declared on the server and not in the form, so they also run for a page from before an update.
 */
interface FormRules extends FormPlace {
  readonly checks: readonly Check[];
  readonly questions: readonly Ask[];
  /** A last check, once all questions are answered. It may save what the mutation needs, such as a new supplier. */
  readonly prepare?: Check;
  /** Rewords a refusal of the API for this form. The details of `INVALID_INPUT` exist only in English. */
  readonly reword?: (refusal: Refusal, form: FormData) => Refusal;
  /**
   * By default, the server merges in what other people have changed since the form was opened. This option turns the
   * merge off, and its value says why the form needs none.
   */
  readonly unguarded?: Unguarded;
  /** Whether the form adds to a total without creating an id. Sending the same again then needs a confirmation too. */
  readonly addsToTotal?: (form: FormData) => boolean;
  /** Replaces the general merge, for a form that shows other rows with each search. */
  readonly merge?: (form: FormData, visit: MemberVisit) => Promise<Compared>;
  /**
   * Set if the form leaves its page only when the API would refuse it, as after a deadline. A form that is gone is then
   * still sent, so that the API says why it is too late.
   */
  readonly isOfferedWhileAllowed?: boolean;
}

export interface FormDeclaration extends FormRules {
  readonly mutation: MutationName;
}

/**
 * Gives a form its rules, and allows browsers to send it. A form without rules needs this only if no page has the
 * attribute `mutation="<name>"`, by which `npm run generated` finds it.
 */
export const defineForm = (mutation: MutationName, rules: Partial<FormRules> = {}): FormDeclaration => ({
  mutation,
  checks: [],
  questions: [],
  ...rules,
});

export type DeclaredForms = ReadonlyMap<string, FormDeclaration>;

/**
 * Indexes the declarations by their mutation. Those of `mutations` that have none get the default rules.
 * @throws if a mutation is declared twice, since one declaration would lose its checks
 */
export function collectForms(
  declarations: readonly FormDeclaration[],
  mutations: readonly MutationName[] = [],
): DeclaredForms {
  const forms = new Map<string, FormDeclaration>();
  for (const declaration of declarations) {
    if (forms.has(declaration.mutation)) throw new Error(`The form ${declaration.mutation} is declared twice.`);
    forms.set(declaration.mutation, declaration);
  }
  for (const mutation of mutations) {
    if (!forms.has(mutation)) forms.set(mutation, defineForm(mutation));
  }
  return forms;
}
