// Finds the refusals that a mutation can give, by following its code to every rule that it can call.
import { allRefusals } from '@jointly/domain';
import { Closures } from './closures';
import { valuesUsedBy } from './uses';

const codes = new Set(Object.values(allRefusals).flatMap(Object.keys));

/**
 * These properties of a command, an aggregate or a query only list things, and don't run them. The search skips them.
 */
const onlyListed = ['steps', 'commands', 'input', 'waitsFor', 'aggregates'];

export class RefusalFinder {
  private readonly closures = new Closures();
  private readonly uses = new Map<unknown, unknown[]>();

  /**
   * Follows every value that `starts` use, then every value that those use, and so on. Returns the refusal codes among
   * them.
   * @param services the classes whose methods the code may call
   */
  reachedFrom(starts: readonly unknown[], services: readonly { readonly prototype: object }[] = []): string[] {
    const methods = new Map(services.flatMap(methodsOf));
    const reached = new Set(starts);
    // A set also visits what is added to it meanwhile.
    for (const value of reached) for (const next of this.usedBy(value)) reached.add(methods.get(next) ?? next);
    return [...codes].filter((code) => reached.has(code)).sort();
  }

  close(): void {
    this.closures.close();
  }

  private usedBy(value: unknown): unknown[] {
    if (!this.uses.has(value))
      this.uses.set(value, typeof value === 'function' ? this.read(value) : listContents(value));
    return this.uses.get(value)!;
  }

  private read(code: object): unknown[] {
    // The rule about an officer's own firm tries what follows from a command, and passes on none of its refusals.
    if ((code as { readonly name: string }).name === 'tryOut') return [];
    const outside = this.closures.around(code);
    return [...(outside ? valuesUsedBy(code, outside) : []), ...listContents({ ...code })];
  }
}

/** The methods of a class by ".name", which is how `valuesUsedBy` reports a call of one. */
const methodsOf = ({ prototype }: { readonly prototype: object }): [unknown, unknown][] =>
  Object.entries(Object.getOwnPropertyDescriptors(prototype)).map(([name, { value }]) => [`.${name}`, value]);

/**
 * The values in an array or a plain object. Strings in an array are left out: code looks for these refusals, and gives
 * none.
 */
function listContents(value: unknown): unknown[] {
  if (Array.isArray(value)) return value.filter((entry) => typeof entry !== 'string');
  if (!value || Object.getPrototypeOf(value) !== Object.prototype) return [];
  return Object.entries(value).flatMap(([name, part]) => (onlyListed.includes(name) ? [] : [part]));
}
