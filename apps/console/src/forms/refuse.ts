import type { Refusal } from '@jointly/console-contract';
import { unclear } from '../texts/typed';

/** Builds the console's refusal of the field with this path. Its text is `formError.<code>`. */
export const refuse = (code: Parameters<typeof unclear>[0], path: string | null, values = {}): Refusal => ({
  ...unclear(code, values),
  path,
});
