import { unclear } from '../texts/typed';
import type { FormDeclaration } from './define-form';

/** Gives `INVALID_INPUT` a translated text, by the path of its field. */
export const rewordByField =
  (errors: Readonly<Record<string, Parameters<typeof unclear>[0]>>): NonNullable<FormDeclaration['reword']> =>
  (refusal) => {
    const error = refusal.code === 'INVALID_INPUT' && errors[refusal.path ?? ''];
    return error ? { ...refusal, ...unclear(error, {}) } : refusal;
  };
