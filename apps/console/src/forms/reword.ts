import { unclear } from '../texts/typed';
import type { FormDeclaration } from './define-form';

/**
 * Replaces the API's general refusal `INVALID_INPUT` with a text that fits the refused field. `errors` maps the path of
 * a field to a code, whose text is `formError.<code>`.
 */
export const rewordByField =
  (errors: Readonly<Record<string, Parameters<typeof unclear>[0]>>): NonNullable<FormDeclaration['reword']> =>
  (refusal) => {
    const error =
      refusal.code === 'INVALID_INPUT' &&
      (errors[refusal.path ?? ''] ?? errors[refusal.path?.replace(/\.\d+\./, '.') ?? '']);
    return error ? { ...refusal, ...unclear(error, {}) } : refusal;
  };
