import type { Check } from '../../forms/define-form';
import { unclear } from '../../texts/typed';

/** Refuses a form in which none of the tick boxes whose names begin with this text is ticked. */
export const requireTicked =
  (prefix: string): Check =>
  (form) =>
    [...form.keys()].some((name) => name.startsWith(prefix)) ? form : unclear('NOTHING_TICKED', {});
